/** What a learner types at an own-words prompt is a note, whose key is the prompt's ID and the day it was begun. */
import type { StudyDay } from '#study/scheduling/study-day.ts';
import { createEmptyWriting, hasWritingContent, type WritingRow } from './writing.ts';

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
  const prefix = `${promptId}:`;
  const getDay = ({ key }: WritingRow): StudyDay => Number(key.slice(prefix.length));
  const unmarked = [...notes.values()]
    .filter((note) => note.key.startsWith(prefix) && hasWritingContent(note))
    .filter((note) => getDay(note) > (markedDay ?? 0) && getDay(note) <= today)
    .sort((a, b) => getDay(a) - getDay(b));
  const todaysKey = `${prefix}${today}`;
  return unmarked.at(-1) ?? notes.get(todaysKey) ?? createEmptyWriting(todaysKey);
}
