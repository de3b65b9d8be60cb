import type { EventOf } from '#study/progress/log/event.ts';
import { applyCardEdit } from '#study/progress/decks/legacy-card-edits.ts';
import type { Projection } from './projection.ts';
import { applyWholeDeletion, applyWholeSave } from '#study/progress/writing/legacy-saves.ts';
import { applyEdit } from '#study/progress/writing/writing-edits.ts';
import { blankWriting, type WritingKind, type WritingRow } from '#study/progress/writing/writing.ts';

export function afterTextsWritten(row: WritingRow, event: EventOf<'textsWritten'>): WritingRow {
  const edit = event.edits.find(({ key }) => key === row.key);
  if (!edit) return row;
  return event.of === 'ownCard' ? applyCardEdit(row, edit, event) : applyEdit(row, edit, event.version, event.at);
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
