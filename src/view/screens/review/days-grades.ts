import { groupBy } from '#base/group-by.ts';
import type { CardRow } from '#study/progress/projections/rows.ts';
import type { GradedStep } from '#study/scheduling/session.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';

/**
 * Lists the grades of the day's review, which has every card that was reviewed that day, in any kind of review and on
 * any device. A row doesn't count a card's retries, so its grades come from `knownGrades` if they're there.
 */
export function listDaysGrades(
  rows: readonly CardRow[],
  day: StudyDay,
  knownGrades: readonly GradedStep[],
): readonly GradedStep[] {
  const gradesByCard = groupBy(knownGrades, ({ card }) => card);
  return rows
    .filter(({ reviewDay }) => reviewDay === day)
    .sort((a, b) => (a.firstReview?.tick ?? 0) - (b.firstReview?.tick ?? 0))
    .flatMap(
      ({ card, isMissedOnLastDay }) =>
        gradesByCard.get(card) ?? { kind: 'graded', card, grade: isMissedOnLastDay ? 'again' : 'good' },
    );
}
