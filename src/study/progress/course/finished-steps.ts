/** Finds the sections and checks that a learner finished on a given day. */
import type { ModuleSummary, SectionSummary } from '#content/compiled.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';
import type { CheckRow } from '#study/progress/projections/rows.ts';
import { compareByRecency, type Standing } from './standing.ts';

/** The step that the learner worked on last has the highest `recency`. */
export type FinishedStep = { readonly module: ModuleSummary; readonly recency: number } & (
  | { readonly kind: 'section'; readonly section: SectionSummary }
  | { readonly kind: 'check'; readonly result: NonNullable<CheckRow['result']> }
);

/**
 * Returns the steps finished on a study day, oldest first, with one attempt at each check: the pass, or else
 * the latest. Going back to a section or check that was already done isn't a step.
 */
export function listStepsFinishedOn(day: StudyDay, { modules, sections, checks }: Standing): readonly FinishedStep[] {
  const rowsReadThatDay = sections.filter(({ readDay, added }) => readDay === day && added?.day === day);
  return modules
    .flatMap((module): FinishedStep[] => {
      const attempts = checks.filter((row) => row.module === module.id && row.result);
      const pass = attempts.find(({ result }) => result?.passed);
      // A pass on another day has already covered the core sections and the check.
      const wasPassed = pass !== undefined && pass.day !== day;
      const steps = [...(wasPassed ? [] : module.sections), ...module.deeper].flatMap((section): FinishedStep[] => {
        const row = rowsReadThatDay.find((candidate) => candidate.section === section.id);
        return row ? [{ kind: 'section', module, section, recency: row.recency }] : [];
      });
      const attempt = wasPassed ? undefined : (pass ?? attempts.findLast((row) => row.day === day));
      return attempt?.result
        ? [...steps, { kind: 'check', module, result: attempt.result, recency: attempt.recency }]
        : steps;
    })
    .sort(compareByRecency);
}
