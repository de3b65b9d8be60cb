/** Finds the sections and checks that a learner finished on a given day. */
import type { ModuleSummary, SectionSummary } from '#content/compiled.ts';
import { toStudyDay, type Instant } from '#study/scheduling/study-day.ts';
import type { CheckRow } from '#study/progress/projections/rows.ts';
import { compareByTurn, type Standing } from './standing.ts';

/** `turn` ranks steps by how recently the learner worked on them. Higher is more recent. */
export type FinishedStep = { readonly module: ModuleSummary; readonly turn: number } & (
  | { readonly kind: 'section'; readonly section: SectionSummary }
  | { readonly kind: 'check'; readonly result: NonNullable<CheckRow['result']> }
);

/**
 * Returns the steps finished on the study day of `now`, oldest first, with only the latest attempt at each check. A
 * section's row only records its last visit, so a finished section that was merely reopened on that day is listed too.
 */
export function listStepsFinishedOn(now: Instant, { modules, sections, checks }: Standing): readonly FinishedStep[] {
  const isOnThatDay = (time: number): boolean => toStudyDay({ ...now, at: time }) === toStudyDay(now);
  const rowsReadThatDay = sections.filter(
    ({ isRead, isSkipped, lastAt }) => isRead && !isSkipped && isOnThatDay(lastAt),
  );
  return modules
    .flatMap((module): FinishedStep[] => {
      const steps = [...module.sections, ...module.deeper].flatMap((section): FinishedStep[] => {
        const row = rowsReadThatDay.find((candidate) => candidate.section === section.id);
        return row ? [{ kind: 'section', module, section, turn: row.turn }] : [];
      });
      const lastAttempt = checks.findLast(
        (row) => row.module === module.id && row.result && isOnThatDay(row.result.at),
      );
      return lastAttempt?.result
        ? [...steps, { kind: 'check', module, result: lastAttempt.result, turn: lastAttempt.turn }]
        : steps;
    })
    .sort(compareByTurn);
}
