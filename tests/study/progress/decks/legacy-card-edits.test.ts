import { expect, test } from 'vitest';
import type { EventOf, WritingEdit } from '#study/progress/log/event.ts';
import { buildConflictResolutionEdit, buildWritingEdit } from '#study/progress/writing/writing-edits.ts';
import { applyTextsWritten } from '#study/progress/projections/writing-projection.ts';
import {
  createEmptyWriting,
  hasWritingConflict,
  getFieldText,
  type WritingRow,
} from '#study/progress/writing/writing.ts';

const FORMATTED = `A **lock** ![](image:${'a'.repeat(32)})`;
let versions = 0;
const after = (row: WritingRow, ...edits: (WritingEdit | null)[]) =>
  applyTextsWritten(row, {
    of: 'ownCard',
    edits,
    version: `v${++versions}`,
    at: 1,
  } as unknown as EventOf<'textsWritten'>);
const card = after(
  createEmptyWriting('key'),
  buildWritingEdit('key', undefined, { markup: 'markdown', prompt: 'Q', answer: FORMATTED }),
);
/** Release 3c1a735d names no markup. */
const older = (answer: string): WritingEdit => buildConflictResolutionEdit(card, { answer });
const outcome = (row: WritingRow) => [getFieldText(row, 'answer'), hasWritingConflict(row)];

test('an edit on the last release counts if it keeps the formatting', () => {
  expect(outcome(after(card, older(`${FORMATTED}!`)))).toEqual([`${FORMATTED}!`, false]);
});

test('its repeated import does not strip a card', () => {
  expect(outcome(after(card, older('A lock'), { key: 'other' }))).toEqual([FORMATTED, false]);
});

test.each(['A lock', 'A **lock**'])('a single change to %j may have been typed, so it waits for a choice', (text) => {
  const disputed = after(card, older(text));
  expect(outcome(disputed)).toEqual([FORMATTED, true]);
  expect(outcome(after(disputed, buildConflictResolutionEdit(disputed, { answer: text })))).toEqual([text, false]);
});

test('this version can remove all formatting', () => {
  expect(outcome(after(card, buildWritingEdit('key', card, { answer: 'A lock' }), { key: 'other' }))).toEqual([
    'A lock',
    false,
  ]);
});
