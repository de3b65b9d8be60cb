import type { ModuleSummary } from '#content/compiled.ts';
import type { CheckRow, SectionRow } from '#study/progress/projections/rows.ts';
import { computeStanding, type Standing } from '#study/progress/course/standing.ts';

/**
 * Computes the standing of a learner whose clock was always correct, so that the log order matches the rows'
 * timestamps.
 */
export function buildStandingFromRows(
  modules: readonly ModuleSummary[],
  sections: readonly SectionRow[],
  checks: readonly CheckRow[],
): Standing {
  const activity = [
    ...sections.map(({ section, lastAt }) => ({ subject: `section:${section}`, at: lastAt })),
    ...checks.map(({ attempt, result, startedAt }) => ({ subject: `check:${attempt}`, at: result?.at ?? startedAt })),
  ].sort((a, b) => a.at - b.at);
  return computeStanding(modules, {
    sections,
    checks,
    order: { worked: activity.map(({ subject }) => subject), started: [] },
  });
}
