import type { EventOf } from '#study/progress/log/event.ts';
import { applyCardEdit } from '#study/progress/decks/legacy-card-edits.ts';
import type { Projection } from './projection.ts';
import { applyLegacyDeletion, applyLegacySave } from '#study/progress/writing/legacy-saves.ts';
import { applyWritingEdit } from '#study/progress/writing/writing-edits.ts';
import { createEmptyWriting, type WritingKind, type WritingRow } from '#study/progress/writing/writing.ts';

export function applyTextsWritten(row: WritingRow, event: EventOf<'textsWritten'>): WritingRow {
  const edit = event.edits.find(({ key }) => key === row.key);
  if (!edit) return row;
  return event.of === 'ownCard'
    ? applyCardEdit(row, edit, event)
    : applyWritingEdit(row, edit, event.version, event.at);
}

/** Applies a rewording from an older app version. Empty strings delete the wording. */
export function applyCardReworded(row: WritingRow, event: EventOf<'cardReworded'>): WritingRow {
  const { prompt, answer } = event;
  if (prompt === '' && answer === '') return applyLegacyDeletion(row, event);
  return applyLegacySave(row, event, { prompt, answer }, false);
}

/** The same projection is used for every kind of writing. */
export const writingProjection: Pick<Projection<WritingKind>, 'initial' | 'on'> = {
  initial: createEmptyWriting,
  on: {
    textsWritten: applyTextsWritten,
    cardReworded: applyCardReworded,
    designReviewSaved: (row, event) => applyLegacySave(row, event, { ...event.answers, system: event.system }, true),
    designReviewDeleted: applyLegacyDeletion,
  },
};
