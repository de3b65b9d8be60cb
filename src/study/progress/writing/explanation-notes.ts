/** What a learner types at an own-words prompt is a note, whose key is the prompt's ID and the day it was begun. */
import type { StudyDay } from '#study/scheduling/study-day.ts';
import { createEmptyWriting, hasWritingContent, type WritingRow } from './writing.ts';

export interface DatedNote {
  readonly note: WritingRow;
  /** The day on which it was begun. */
  readonly day: StudyDay;
}

/**
 * Returns the note for the prompt's next answer. That's the latest one begun since the prompt was last marked, on
 * `markedDay`, so an unfinished answer carries over and a prompt that comes back starts with an empty field.
 */
export function chooseExplanationNote(
  notes: ReadonlyMap<string, WritingRow>,
  promptId: string,
  markedDay: StudyDay | null,
  today: StudyDay,
): WritingRow {
  const unmarked = listNotes(notes, promptId).findLast(({ day }) => day > (markedDay ?? 0) && day <= today);
  const todaysKey = `${promptId}:${today}`;
  return unmarked?.note ?? notes.get(todaysKey) ?? createEmptyWriting(todaysKey);
}

/** Returns the latest answer that was typed and then marked. `markedDay` is when the prompt was last marked. */
export const findLastExplanation = (
  notes: ReadonlyMap<string, WritingRow>,
  promptId: string,
  markedDay: StudyDay | null,
): DatedNote | undefined => listNotes(notes, promptId).findLast(({ day }) => day <= (markedDay ?? 0));

/** Lists the prompt's notes that have any text, oldest first. */
function listNotes(notes: ReadonlyMap<string, WritingRow>, promptId: string): readonly DatedNote[] {
  const prefix = `${promptId}:`;
  return [...notes.values()]
    .filter((note) => note.key.startsWith(prefix) && hasWritingContent(note))
    .map((note) => ({ note, day: Number(note.key.slice(prefix.length)) }))
    .sort((a, b) => a.day - b.day);
}
