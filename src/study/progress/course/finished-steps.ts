/** Which sections and checks a learner finished on a given day. */
import type { ModuleSummary, SectionSummary } from '#content/compiled.ts';
import { toStudyDay, type Instant } from '#study/scheduling/study-day.ts';
import type { CheckRow } from '#study/progress/projections/rows.ts';
import { compareByTurn, type Standing } from './standing.ts';

export type FinishedStep = { readonly module: ModuleSummary; readonly turn: number } & (
  | { readonly kind: 'section'; readonly section: SectionSummary }
  | { readonly kind: 'check'; readonly result: NonNullable<CheckRow['result']> }
);

/**
 * Oldest first, with only the latest attempt at each check. A section's row only records its last visit, so a finished
 * section that was merely reopened today is listed too.
 */
export function listStepsFinishedOn(now: Instant, { modules, sections, checks }: Standing): readonly FinishedStep[] {
  const isToday = (at: number): boolean => toStudyDay({ ...now, at }) === toStudyDay(now);
  const read = sections.filter(({ isRead, isSkipped, lastAt }) => isRead && !isSkipped && isToday(lastAt));
  return modules
    .flatMap((module): FinishedStep[] => {
      const steps = [...module.sections, ...module.deeper].flatMap((section): FinishedStep[] => {
        const row = read.find((each) => each.section === section.id);
        return row ? [{ kind: 'section', module, section, turn: row.turn }] : [];
      });
      const last = checks.findLast((row) => row.module === module.id && row.result && isToday(row.result.at));
      return last?.result ? [...steps, { kind: 'check', module, result: last.result, turn: last.turn }] : steps;
    })
    .sort(compareByTurn);
}
