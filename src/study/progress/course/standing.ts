/**
 * Computes the learner's standing: which sections they know, and which checks are passed or unfinished. The order of
 * their work comes from the log, never from a clock.
 */
import type { ModuleSummary, SectionSummary } from '#content/compiled.ts';
import { toSectionLogKey } from '#content/lessons/section-log-key.ts';
import { getPlayedSteps } from './played-steps.ts';
import type { CheckRow, CourseOrderRow, PromptRow, SectionRow } from '#study/progress/projections/rows.ts';
import { addSecondHalfRows } from './split-sections.ts';

/**
 * `recency` ranks sections and attempts by when the learner last worked on them. Higher is more recent, and the minimum
 * is 1. Rereading a section doesn't change its recency.
 */
type WithRecency<Row> = Row & { readonly recency: number };

export interface Standing {
  /** The course's modules. */
  readonly modules: readonly ModuleSummary[];
  /** Sorted by `recency`, so the most recently studied section is last. */
  readonly sections: readonly WithRecency<SectionRow>[];
  /** Every attempt, in the order in which they were started. */
  readonly checks: readonly WithRecency<CheckRow>[];
  readonly prompts: readonly PromptRow[];
  /** The lesson steps that have been answered or seen, in the form `section#step` (see `getPlayedSteps`). */
  readonly played: ReadonlySet<string>;
  /** The sections that have been read, skipped or covered by passing their module's check. */
  readonly known: ReadonlySet<string>;
  /** The unfinished sections that the learner has worked on, rather than just opened. */
  readonly begun: ReadonlySet<string>;
  /** The modules whose check was passed at least once. */
  readonly passed: ReadonlySet<string>;
  /** Each module's latest attempt, by module ID, if it has at least one answer but no result yet. */
  readonly openAttempts: ReadonlyMap<string, WithRecency<CheckRow>>;
  /** Whether at least one module is passed, and so is every module that has a check. */
  readonly isCoursePassed: boolean;
}

interface StandingRows {
  readonly sections?: readonly SectionRow[];
  readonly checks?: readonly CheckRow[];
  readonly prompts?: readonly PromptRow[];
  readonly order?: CourseOrderRow | undefined;
}

export function computeStanding(modules: readonly ModuleSummary[], rows: StandingRows): Standing {
  const { prompts = [] } = rows;
  const rowsWithRecency = assignRecency(rows);
  const { checks } = rowsWithRecency;
  const sections = addSecondHalfRows(rowsWithRecency.sections, modules, prompts).toSorted(compareByRecency);
  const played = getPlayedSteps(prompts);
  const passed = new Set(checks.filter(({ result }) => result?.passed).map(({ module }) => module));
  const coveredSectionIds = modules
    .filter(({ id }) => passed.has(id))
    .flatMap((module) => module.sections.map(({ id }) => id));
  const readSectionIds = sections.filter(({ isRead }) => isRead).map(({ section }) => section);
  const startedSectionIds = modules
    .flatMap((module) => [...module.sections, ...module.deeper])
    .filter((section) => sections.some((row) => row.section === section.id && isInProgress(section, row, played)))
    .map(({ id }) => id);
  const unpassedModules = modules.filter(({ id }) => !passed.has(id));
  // `checks` is in start order, so each module's last attempt overwrites its earlier ones.
  const latestAttempts = new Map(checks.map((check) => [check.module, check]));
  return {
    modules,
    sections,
    checks,
    prompts,
    played,
    known: new Set([...readSectionIds, ...coveredSectionIds]),
    begun: new Set(startedSectionIds),
    passed,
    openAttempts: new Map([...latestAttempts].filter(([, check]) => check.result === null && isAttemptListed(check))),
    isCoursePassed:
      unpassedModules.length < modules.length && unpassedModules.every(({ checkItemCount }) => checkItemCount === 0),
  };
}

/**
 * Whether an attempt counts, which needs a start time and either an answer or a result. With no answers or result, the
 * learner only looked at the check. With no start time, the attempt has only partly synced from another device.
 */
export const isAttemptListed = ({ startedAt, answers, result }: CheckRow): boolean =>
  startedAt > 0 && (answers.length > 0 || result !== null);

export const findLastCheckResult = (
  moduleId: string,
  { checks }: Pick<Standing, 'checks'>,
): CheckRow['result'] | undefined => checks.findLast(({ module, result }) => module === moduleId && result)?.result;

/**
 * Returns the attempt that completed the course, which is the latest of the modules' first passes. Returns `undefined`
 * if the course isn't complete.
 */
export function findCourseFinishingPass({ checks, isCoursePassed }: Standing): CheckRow | undefined {
  if (!isCoursePassed) return undefined;
  const passes = checks.filter(({ result }) => result?.passed).sort(compareByRecency);
  return passes.findLast((pass) => pass === passes.find(({ module }) => module === pass.module));
}

export function compareByRecency(a: WithRecency<object>, b: WithRecency<object>): number {
  return a.recency - b.recency;
}

/**
 * Adds a `recency` to each row, and sorts the attempts by when they were started. Rows that are too old to be in the
 * `courseOrder` row get a recency of 1, and those attempts are sorted by their timestamps.
 */
function assignRecency({ sections = [], checks = [], order }: StandingRows): Pick<Standing, 'sections' | 'checks'> {
  const { worked = [], started = [] } = order ?? {};
  // `indexOf` gives -1 for a subject that isn't listed, so adding 2 makes 1 the lowest recency.
  const getRecency = (subject: string): number => worked.indexOf(subject) + 2;
  const getStartIndex = ({ attempt }: CheckRow): number => started.indexOf(attempt);
  return {
    sections: sections.map((row) => ({ ...row, recency: getRecency(`section:${row.section}`) })),
    checks: checks
      .map((row) => ({ ...row, recency: getRecency(`check:${row.attempt}`) }))
      .sort((a, b) => getStartIndex(a) - getStartIndex(b) || a.startedAt - b.startedAt),
  };
}

/**
 * Whether the section is unfinished, and the learner has either moved past its first step or played the step that they
 * were last on. A saved position isn't enough on its own, because a log can have one for a section that was only
 * opened.
 */
function isInProgress(section: SectionSummary, row: SectionRow, played: ReadonlySet<string>): boolean {
  return !row.isRead && ((row.stepIndex ?? row.screen) > 0 || played.has(toSectionLogKey(section, row.step ?? '')));
}

/** The placeholder that pages use until the log has loaded. */
export const emptyStanding: Standing = computeStanding([], {});
