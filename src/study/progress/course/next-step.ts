/**
 * Chooses the next step of the course (a section or a check), based on what the learner has read and passed. A deeper
 * section is optional reading, so the only one that the course asks for is its closing section.
 */
import type { ModuleSummary, SectionSummary } from '#content/compiled.ts';
import { canStillPass } from '#study/assessment/check-result.ts';
import type { CheckRow } from '#study/progress/projections/rows.ts';
import { compareByRecency, isAttemptListed, type Standing } from './standing.ts';

export type CourseStep =
  | {
      readonly kind: 'section';
      readonly module: ModuleSummary;
      readonly section: SectionSummary;
      /** The section's 1-based number within its module, or `null` for a deeper section. */
      readonly number: number | null;
      /**
       * The 0-based index of the lesson step where the learner left off, or `null` if the section isn't in progress.
       */
      readonly at: number | null;
    }
  // `openAttempt` is the unfinished attempt to continue, if there's one that can still be passed.
  | { readonly kind: 'check'; readonly module: ModuleSummary; readonly openAttempt: CheckRow | undefined };

interface Work {
  readonly module: string;
  readonly recency: number;
}

export const getCourseStepPath = (step: CourseStep): string =>
  step.kind === 'section' ? `/learn/${step.module.id}/${step.section.id}/` : `/check/${step.module.id}/`;

/**
 * Lists the steps that are left, in the order in which the course asks for them. It starts in the learner's current
 * module, and wraps around to the earlier ones. The closing section follows the last core section, and failed checks
 * come last, with the oldest failure first.
 */
export function listCourseSteps(standing: Standing): readonly CourseStep[] {
  const { modules } = standing;
  const currentModuleId = findCurrentModuleId(standing);
  const startIndex = currentModuleId === undefined ? 0 : modules.findIndex(({ id }) => id === currentModuleId);
  const steps = [...modules.slice(startIndex), ...modules.slice(0, startIndex)].flatMap((module) =>
    listStepsInModule(module, standing),
  );
  const getFailureRecency = (step: CourseStep): number => findLastFailure(step, standing)?.recency ?? 0;
  const untriedSteps = steps.filter((step) => getFailureRecency(step) === 0);
  const failedChecks = steps.filter((step) => getFailureRecency(step) > 0);
  // The closing section doesn't interrupt a check either.
  const closingIndex = 1 + untriedSteps.findLastIndex((step) => step.kind === 'section' || isUnderWay(step, standing));
  const closingStep = findClosingStep(standing);
  return [
    ...(closingStep ? untriedSteps.toSpliced(closingIndex, 0, closingStep) : untriedSteps),
    ...failedChecks.sort((a, b) => getFailureRecency(a) - getFailureRecency(b)),
  ];
}

/**
 * Returns the module that the learner last worked in. If they've passed it, a partly read module takes its place. Someone
 * who has only failed checks starts in the module of the last one.
 */
function findCurrentModuleId(standing: Standing): string | undefined {
  const { modules, known, passed, checks } = standing;
  const lastAttempt = checks.findLast((row) => isAttemptListed(row) && modules.some(({ id }) => id === row.module));
  const lastModuleId = (findLastWork(standing) ?? lastAttempt)?.module;
  if (lastModuleId === undefined || !passed.has(lastModuleId)) return lastModuleId;
  const isPartlyRead = ({ sections }: ModuleSummary): boolean =>
    sections.some(({ id }) => known.has(id)) && sections.some(({ id }) => !known.has(id));
  return modules.find(isPartlyRead)?.id ?? lastModuleId;
}

/**
 * Lists a module's unfinished sections and then its check, which comes first instead if the learner is in the middle of
 * it. The list is empty if the module is passed or isn't fully written.
 */
export function listStepsInModule(module: ModuleSummary, standing: Standing): readonly CourseStep[] {
  if (module.status !== 'complete') return [];
  const sections = module.sections
    .filter(({ id }) => !standing.known.has(id))
    .map((section) => buildSectionStep(module, section, standing));
  const check = findPendingCheckStep(module, standing);
  if (!check) return sections;
  return isUnderWay(check, standing) ? [check, ...sections] : [...sections, check];
}

/** Returns the closing section until it's done or the course is passed, because finishing doesn't need it. */
function findClosingStep(standing: Standing): CourseStep | null {
  const module = standing.modules.find(({ deeper }) => deeper.some(({ isClosing }) => isClosing));
  const section = module?.deeper.find(({ isClosing }) => isClosing);
  if (!module || !section || standing.known.has(section.id) || standing.isCoursePassed) return null;
  return buildSectionStep(module, section, standing);
}

/** Returns the latest failed attempt at the step's check, or `undefined` if there's none or the step is a section. */
export const findLastFailure = (step: CourseStep, { checks }: Standing): Standing['checks'][number] | undefined =>
  step.kind === 'check'
    ? checks
        .filter(({ module, result }) => module === step.module.id && result?.passed === false)
        .sort(compareByRecency)
        .at(-1)
    : undefined;

/**
 * Returns the step that follows a section in course order, for a learner who is rereading that section. A deeper
 * section is only followed by its module's next deeper section. Returns `null` if nothing follows.
 */
export function findStepAfterSection(
  sectionId: string,
  modules: readonly ModuleSummary[],
  standing: Standing,
): CourseStep | null {
  const buildSteps = (module: ModuleSummary, sections: readonly SectionSummary[]): CourseStep[] =>
    sections.filter(({ isClosing }) => !isClosing).map((section) => buildSectionStep(module, section, standing));
  const coreSteps = modules.flatMap((module) =>
    buildSteps(module, module.sections).concat(findPendingCheckStep(module, standing) ?? []),
  );
  for (const steps of [coreSteps, ...modules.map((module) => buildSteps(module, module.deeper))]) {
    const index = steps.findIndex((step) => step.kind === 'section' && step.section.id === sectionId);
    if (index >= 0) return steps[index + 1] ?? null;
  }
  return null;
}

export function buildSectionStep(module: ModuleSummary, section: SectionSummary, { sections }: Standing): CourseStep {
  const row = sections.find((candidate) => candidate.section === section.id && !candidate.isRead);
  // The position may have been saved before a course update, so it can be past the section's current last step.
  const stepIndex = row ? Math.min(row.stepIndex ?? row.screen, section.steps) : null;
  // A deeper section isn't in `module.sections`, so its number comes out as `null`.
  return { kind: 'section', module, section, number: module.sections.indexOf(section) + 1 || null, at: stepIndex };
}

/** Returns `null` if the module has no check, or has already been passed. */
export function findPendingCheckStep(
  module: ModuleSummary,
  standing: Standing,
): (CourseStep & { kind: 'check' }) | null {
  if (module.checkItemCount === 0 || standing.passed.has(module.id)) return null;
  const openAttempt = standing.openAttempts.get(module.id);
  return { kind: 'check', module, openAttempt: openAttempt && canStillPass(openAttempt) ? openAttempt : undefined };
}

/** Whether the step is a check whose open attempt is the last thing that the learner worked on. */
const isUnderWay = (step: CourseStep, standing: Standing): boolean =>
  step.kind === 'check' && step.openAttempt !== undefined && Object.is(step.openAttempt, findLastWork(standing));

/**
 * Returns the row of the core section or the attempt that the learner worked on last. A failed attempt doesn't count,
 * so that trying a later check early can't skip their reading. Work in a module that they've already passed doesn't
 * count either, because it's revision.
 */
function findLastWork({ modules, sections, checks, begun, passed, openAttempts }: Standing): Work | undefined {
  return modules
    .flatMap((module): readonly Work[] => {
      const pass = checks.find((row) => row.module === module.id && isAttemptListed(row) && row.result?.passed);
      if (passed.has(module.id)) return pass ? [pass] : [];
      const rows = module.sections.flatMap(({ id }) => {
        const row = sections.find(({ section, isRead }) => section === id && (isRead || begun.has(id)));
        // The row names the module that the section was in at the time.
        return row ? { module: module.id, recency: row.recency } : [];
      });
      const openAttempt = openAttempts.get(module.id);
      return openAttempt && canStillPass(openAttempt) ? [...rows, openAttempt] : rows;
    })
    .sort(compareByRecency)
    .at(-1);
}
