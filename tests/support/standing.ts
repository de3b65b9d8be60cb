import type { ModuleSummary } from '#content/compiled.ts';
import type { CheckRow, SectionRow } from '#study/progress/projections/rows.ts';
import { computeStanding, type Standing } from '#study/progress/course/standing.ts';

/** The standing of a learner whose clock was right, so that the log has the order of the rows' times. */
export function buildStandingFromRows(
  modules: readonly ModuleSummary[],
  sections: readonly SectionRow[],
  checks: readonly CheckRow[],
): Standing {
  const worked = [
    ...sections.map(({ section, lastAt }) => ({ subject: `section:${section}`, at: lastAt })),
    ...checks.map(({ attempt, result, startedAt }) => ({ subject: `check:${attempt}`, at: result?.at ?? startedAt })),
  ].sort((one, other) => one.at - other.at);
  return computeStanding(modules, {
    sections,
    checks,
    order: { worked: worked.map(({ subject }) => subject), started: [] },
  });
}
