/** Chooses the next step of the course, from what the learner has read and passed. */
import type { ModuleSummary, SectionSummary } from '#content/compiled.ts';
import { canStillPass } from '#study/assessment/check-result.ts';
import type { CheckRow, SectionRow } from '#study/progress/projections/rows.ts';
import { compareByTurn, findLastWorkedSection, type Standing } from './standing.ts';

export type CourseStep =
  | {
      readonly kind: 'section';
      readonly module: ModuleSummary;
      readonly section: SectionSummary;
      /** The number of the section within its module, from 1, or `null` for a deeper section. */
      readonly number: number | null;
      /** The step at which the learner has left it, from 0, or `null` if it is not open. */
      readonly at: number | null;
    }
  | { readonly kind: 'check'; readonly module: ModuleSummary; readonly open: CheckRow | undefined };

export const getCourseStepPath = (step: CourseStep): string =>
  step.kind === 'section' ? `/learn/${step.module.id}/${step.section.id}/` : `/check/${step.module.id}/`;

/**
 * An open check if the learner has read nothing since, and otherwise the next step of the module in which they have read
 * last. After a pass the course goes on with the next module, so earlier ones that were left out come later, and a failed
 * check comes last. `null` once the core is done.
 */
export function findNextCourseStep(modules: readonly ModuleSummary[], standing: Standing): CourseStep | null {
  const first = currentModule(modules, standing);
  const steps = [...modules.slice(first), ...modules.slice(0, first)].flatMap(
    (module) => findNextStepInModule(module, standing) ?? [],
  );
  return steps.find((step) => !isPassedBy(step, standing)) ?? steps[0] ?? null;
}

function currentModule(modules: readonly ModuleSummary[], standing: Standing): number {
  const { open, passed, readingTurn } = standing;
  const attempt = [...open.values()]
    .sort(compareByTurn)
    .findLast((row) => !passed.has(row.module) && canStillPass(row));
  const attempted = modules.findIndex(({ id }) => id === attempt?.module && attempt.turn > readingTurn);
  if (attempted >= 0) return attempted;
  const reading = modules.findIndex((module) => placeIn(module, standing)?.turn === readingTurn);
  return reading >= 0 ? reading : modules.findLastIndex(({ id }) => passed.has(id)) + 1;
}

/** Nothing is locked, so the course leads past a failed check until the learner studies its module again. */
function isPassedBy(step: CourseStep, standing: Standing): boolean {
  if (step.kind !== 'check' || step.open) return false;
  const readTurn = findLastWorkedSection(step.module, standing)?.turn ?? 0;
  return standing.checks.some(({ module, result, turn }) => module === step.module.id && result && turn > readTurn);
}

/**
 * An open check, if it can still be passed and the learner has read nothing since. Otherwise, the section that is
 * open or follows the one read last, then those that were left out, and then the check.
 */
export function findNextStepInModule(module: ModuleSummary, standing: Standing): CourseStep | null {
  if (module.status !== 'complete' || standing.passed.has(module.id)) return null;
  const open = standing.open.get(module.id);
  if (open && open.turn > standing.readingTurn && canStillPass(open)) return { kind: 'check', module, open };
  const place = placeIn(module, standing);
  const isHere = place !== undefined && !isFromReadingList(place, standing);
  const later = isHere ? module.sections.slice(module.sections.findIndex(({ id }) => id === place.section)) : [];
  const unread = [...later, ...module.sections].find(({ id }) => !standing.known.has(id));
  return unread ? buildSectionStep(module, unread, standing) : findPendingCheckStep(module, standing);
}

/** What follows a section for somebody who reads it again, in the order of the course. */
export function findStepAfterSection(
  section: string,
  modules: readonly ModuleSummary[],
  standing: Standing,
): CourseStep | null {
  const stepsTo = (module: ModuleSummary, sections: readonly SectionSummary[]): CourseStep[] =>
    sections.filter(({ isClosing }) => !isClosing).map((each) => buildSectionStep(module, each, standing));
  const core = modules.flatMap((module) =>
    stepsTo(module, module.sections).concat(findPendingCheckStep(module, standing) ?? []),
  );
  for (const steps of [core, ...modules.map((module) => stepsTo(module, module.deeper))]) {
    const index = steps.findIndex((step) => step.kind === 'section' && step.section.id === section);
    if (index >= 0) return steps[index + 1] ?? null;
  }
  return null;
}

export function buildSectionStep(module: ModuleSummary, section: SectionSummary, { sections }: Standing): CourseStep {
  const row = sections.find((each) => each.section === section.id && !each.isRead);
  // A place that an older version has saved may lie beyond today's steps.
  const at = row ? Math.min(row.stepIndex ?? row.screen, section.steps) : null;
  return { kind: 'section', module, section, number: module.sections.indexOf(section) + 1 || null, at };
}

/** `null` if the module has no check that is still to be passed. */
export function findPendingCheckStep(module: ModuleSummary, standing: Standing): CourseStep | null {
  if (module.items === 0 || standing.passed.has(module.id)) return null;
  const open = standing.open.get(module.id);
  return { kind: 'check', module, open: open && canStillPass(open) ? open : undefined };
}

/** The first pass of a module closes whatever was left open in it and in the modules before it. */
function placeIn(module: ModuleSummary, standing: Standing): Standing['sections'][number] | undefined {
  const { modules, checks } = standing;
  const row = findLastWorkedSection(module, standing);
  const firstPassTurn = ({ id }: ModuleSummary): number =>
    checks.find((check) => check.module === id && check.result?.passed)?.turn ?? 0;
  const fromHere = modules.slice(modules.findIndex(({ id }) => id === module.id));
  return row && fromHere.some((each) => firstPassTurn(each) > row.turn) ? undefined : row;
}

/** A reading list skips several sections at once, which says nothing about where the learner is. */
const isFromReadingList = ({ isSkipped, lastAt }: SectionRow, { sections }: Standing): boolean =>
  isSkipped === true && sections.filter((row) => row.isSkipped && row.lastAt === lastAt).length > 1;
