import { expect, test } from 'vitest';
import type { EventBody } from '#study/progress/log/event.ts';
import { checkEventLimits } from '#study/progress/log/log-limits.ts';
import { isKnownEvent } from '#study/progress/projections/subjects.ts';
import {
  buildDeleteEdit,
  buildWritingEdit,
  buildUndeleteEdit,
  buildTextsWrittenEvents,
} from '#study/progress/writing/writing-edits.ts';
import {
  hasDeletionConflict,
  hasWritingContent,
  hasWritingConflict,
  getFieldTexts,
} from '#study/progress/writing/writing.ts';
import { buildNextEvent } from '#tests/support/histories.ts';
import { createWritingDevices, START_MS } from '#tests/support/writing-devices.ts';

function sharedNote() {
  const devices = createWritingDevices('note');
  devices.write(0, buildWritingEdit('key', undefined, { title: 'Title', text: 'Text' }));
  const shared = devices.exchange();
  if (shared === undefined) throw new Error('the note was not written');
  return { ...devices, shared };
}

test('edits of different fields, and equal edits of one field, need no choice', () => {
  const { write, exchange, shared } = sharedNote();
  write(0, buildWritingEdit('key', shared, { title: 'New title' }));
  write(1, buildWritingEdit('key', shared, { text: 'New text' }));
  write(2, buildWritingEdit('key', shared, { text: 'New text' }));
  const row = exchange();
  expect([getFieldTexts(row), row && hasWritingConflict(row)]).toEqual([
    { title: 'New title', text: 'New text' },
    false,
  ]);
});

test('an edit keeps the whole writing against a deletion on another device, until the learner decides', () => {
  const { write, exchange, shared } = sharedNote();
  write(0, buildWritingEdit('key', shared, { text: 'New text' }));
  write(1, buildDeleteEdit(shared));
  const disputed = exchange() ?? shared;
  expect([getFieldTexts(disputed), hasDeletionConflict(disputed)]).toEqual([
    { title: 'Title', text: 'New text' },
    true,
  ]);
  write(2, buildUndeleteEdit(disputed));
  const kept = exchange() ?? shared;
  expect(hasWritingConflict(kept)).toBe(false);
  write(0, buildDeleteEdit(kept));
  expect(hasWritingContent(exchange())).toBe(false);
});

test('editing a writing whose deletion is disputed decides to keep it', () => {
  const { write, exchange, shared } = sharedNote();
  write(0, buildWritingEdit('key', shared, { text: 'New text' }));
  write(1, buildDeleteEdit(shared));
  write(2, buildWritingEdit('key', exchange(), { title: 'New title' }));
  const row = exchange() ?? shared;
  expect([getFieldTexts(row), hasWritingConflict(row)]).toEqual([{ title: 'New title', text: 'New text' }, false]);
});

test('a kind of writing that only a newer app knows is kept and ignored', () => {
  const body = { kind: 'textsWritten', of: 'poem', version: 'v', edits: [] } as unknown as EventBody;
  expect(isKnownEvent(buildNextEvent([], 'a', body, START_MS))).toBe(false);
});

test('a key that no backup could hold never enters the log', () => {
  const bodies = buildTextsWrittenEvents('note', [buildWritingEdit('k'.repeat(201), undefined, { text: 'Text' })], 'v');
  expect(bodies.map(checkEventLimits)).toEqual([expect.stringContaining('longer than 200')]);
});
