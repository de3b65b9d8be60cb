import { toStudyDay } from '#study/scheduling/study-day.ts';
import type { JournalEntry } from '#device/services/journal/journal.ts';
import type { GradePreview } from './grading.ts';

/** Returns today's answer to a prompt, whether it's in the log or among the entries that couldn't be written. */
export function findTodaysExplanation(
  { card, row, today }: GradePreview,
  unwrittenEntries: readonly JournalEntry[],
): { readonly missedPoints: readonly string[] } | undefined {
  if (row?.lastDay === today) return { missedPoints: row.missedPoints ?? [] };
  return unwrittenEntries
    .flatMap((entry) => (toStudyDay(entry) === today ? entry.events : []))
    .filter((event) => event.kind === 'explanationGraded')
    .find((event) => event.card === card);
}
