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

/** Creates three devices that have all synced the same note. `shared` is that note's row. */
function createDevicesWithNote() {
  const devices = createWritingDevices('note');
  devices.write(0, buildWritingEdit('key', undefined, { title: 'Title', text: 'Text' }));
  const shared = devices.exchange();
  if (shared === undefined) throw new Error('the note was not written');
  return { ...devices, shared };
}

test('edits to different fields, and identical edits to the same field, don’t conflict', () => {
  const { write, exchange, shared } = createDevicesWithNote();
  write(0, buildWritingEdit('key', shared, { title: 'New title' }));
  write(1, buildWritingEdit('key', shared, { text: 'New text' }));
  write(2, buildWritingEdit('key', shared, { text: 'New text' }));
  const row = exchange();
  expect([getFieldTexts(row), row && hasWritingConflict(row)]).toEqual([
    { title: 'New title', text: 'New text' },
    false,
  ]);
});

test('if one device edits a writing and another deletes it, the whole writing is kept until the learner decides', () => {
  const { write, exchange, shared } = createDevicesWithNote();
  write(0, buildWritingEdit('key', shared, { text: 'New text' }));
  write(1, buildDeleteEdit(shared));
  const conflictedRow = exchange() ?? shared;
  expect([getFieldTexts(conflictedRow), hasDeletionConflict(conflictedRow)]).toEqual([
    { title: 'Title', text: 'New text' },
    true,
  ]);
  write(2, buildUndeleteEdit(conflictedRow));
  const restoredRow = exchange() ?? shared;
  expect(hasWritingConflict(restoredRow)).toBe(false);
  write(0, buildDeleteEdit(restoredRow));
  expect(hasWritingContent(exchange())).toBe(false);
});

test('editing a writing that has a deletion conflict resolves it by keeping the writing', () => {
  const { write, exchange, shared } = createDevicesWithNote();
  write(0, buildWritingEdit('key', shared, { text: 'New text' }));
  write(1, buildDeleteEdit(shared));
  write(2, buildWritingEdit('key', exchange(), { title: 'New title' }));
  const row = exchange() ?? shared;
  expect([getFieldTexts(row), hasWritingConflict(row)]).toEqual([{ title: 'New title', text: 'New text' }, false]);
});

test('a kind of writing that only a newer app version knows about is kept but ignored', () => {
  const body = { kind: 'textsWritten', of: 'poem', version: 'v', edits: [] } as unknown as EventBody;
  expect(isKnownEvent(buildNextEvent([], 'a', body, START_MS))).toBe(false);
});

test('a key that’s too long for a backup never enters the log', () => {
  const bodies = buildTextsWrittenEvents('note', [buildWritingEdit('k'.repeat(201), undefined, { text: 'Text' })], 'v');
  expect(bodies.map(checkEventLimits)).toEqual([expect.stringContaining('longer than 200')]);
});
