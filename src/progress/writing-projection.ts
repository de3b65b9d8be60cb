import type { EventOf } from './event.ts';
import type { Projection } from './projection.ts';
import { applyWholeDeletion, applyWholeSave } from './whole-saves.ts';
import { applyEdit } from './writing-edits.ts';
import { blankWriting, type WritingKind, type WritingRow } from './writing.ts';

export function afterTextsWritten(row: WritingRow, { edits, version, at }: EventOf<'textsWritten'>): WritingRow {
  const edit = edits.find(({ key }) => key === row.key);
  return edit ? applyEdit(row, edit, version, at) : row;
}

export function afterCardReworded(row: WritingRow, event: EventOf<'cardReworded'>): WritingRow {
  const { prompt, answer } = event;
  if (prompt === '' && answer === '') return applyWholeDeletion(row, event);
  return applyWholeSave(row, event, { prompt, answer }, false);
}

/** All kinds of writing are computed alike. */
export const writingProjection: Pick<Projection<WritingKind>, 'initial' | 'on'> = {
  initial: blankWriting,
  on: {
    textsWritten: afterTextsWritten,
    cardReworded: afterCardReworded,
    designReviewSaved: (row, event) => applyWholeSave(row, event, { ...event.answers, system: event.system }, true),
    designReviewDeleted: applyWholeDeletion,
  },
};
