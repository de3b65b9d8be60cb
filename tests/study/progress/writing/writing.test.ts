import { expect, test } from 'vitest';
import type { EventBody } from '#study/progress/log/event.ts';
import { unfitReason } from '#study/progress/log/log-limits.ts';
import { isKnown } from '#study/progress/projections/subjects.ts';
import { deletionOf, editOf, revivalOf, textsWritten } from '#study/progress/writing/writing-edits.ts';
import { isDeletionDisputed, isPresent, needsChoice, textsOf } from '#study/progress/writing/writing.ts';
import { eventAfter } from '#tests/support/histories.ts';
import { devicesWith, START_MS } from '#tests/support/writing-devices.ts';

function sharedNote() {
  const devices = devicesWith('note');
  devices.write(0, editOf('key', undefined, { title: 'Title', text: 'Text' }));
  const shared = devices.exchange();
  if (shared === undefined) throw new Error('the note was not written');
  return { ...devices, shared };
}

test('edits of different fields, and equal edits of one field, need no choice', () => {
  const { write, exchange, shared } = sharedNote();
  write(0, editOf('key', shared, { title: 'New title' }));
  write(1, editOf('key', shared, { text: 'New text' }));
  write(2, editOf('key', shared, { text: 'New text' }));
  const row = exchange();
  expect([textsOf(row), row && needsChoice(row)]).toEqual([{ title: 'New title', text: 'New text' }, false]);
});

test('an edit keeps the whole writing against a deletion on another device, until the learner decides', () => {
  const { write, exchange, shared } = sharedNote();
  write(0, editOf('key', shared, { text: 'New text' }));
  write(1, deletionOf(shared));
  const disputed = exchange() ?? shared;
  expect([textsOf(disputed), isDeletionDisputed(disputed)]).toEqual([{ title: 'Title', text: 'New text' }, true]);
  write(2, revivalOf(disputed));
  const kept = exchange() ?? shared;
  expect(needsChoice(kept)).toBe(false);
  write(0, deletionOf(kept));
  expect(isPresent(exchange())).toBe(false);
});

test('editing a writing whose deletion is disputed decides to keep it', () => {
  const { write, exchange, shared } = sharedNote();
  write(0, editOf('key', shared, { text: 'New text' }));
  write(1, deletionOf(shared));
  write(2, editOf('key', exchange(), { title: 'New title' }));
  const row = exchange() ?? shared;
  expect([textsOf(row), needsChoice(row)]).toEqual([{ title: 'New title', text: 'New text' }, false]);
});

test('a kind of writing that only a newer app knows is kept and ignored', () => {
  const body = { kind: 'textsWritten', of: 'poem', version: 'v', edits: [] } as unknown as EventBody;
  expect(isKnown(eventAfter([], 'a', body, START_MS))).toBe(false);
});

test('a key that no backup could hold never enters the log', () => {
  const bodies = textsWritten('note', [editOf('k'.repeat(201), undefined, { text: 'Text' })], 'v');
  expect(bodies.map(unfitReason)).toEqual([expect.stringContaining('longer than 200')]);
});
