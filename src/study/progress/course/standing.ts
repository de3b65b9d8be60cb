/** Where a learner stands in the course. What came first is decided by the log, and never by a clock. */
import type { ModuleSummary, SectionSummary } from '#content/compiled.ts';
import { toSectionLogKey } from '#content/lessons/section-log-key.ts';
import { getPlayedSteps } from './played-steps.ts';
import type { CheckRow, CourseOrderRow, PromptRow, SectionRow } from '#study/progress/projections/rows.ts';
import { addSecondHalfRows } from './split-sections.ts';

/** The later the learner has worked on a section or an attempt, the higher its turn, which is at least 1. */
type WithTurn<Row> = Row & { readonly turn: number };

export interface Standing {
  /** The course that this is a standing in. */
  readonly modules: readonly ModuleSummary[];
  /** The one that was worked on last comes last. */
  readonly sections: readonly WithTurn<SectionRow>[];
  /** Every attempt, in the order in which they were started. */
  readonly checks: readonly WithTurn<CheckRow>[];
  readonly prompts: readonly PromptRow[];
  /** The `playedSteps` of these prompts. */
  readonly played: ReadonlySet<string>;
  /** The sections that are read, skipped, or covered by a pass of their module. */
  readonly known: ReadonlySet<string>;
  /** The unfinished sections that the learner has done more than look at. */
  readonly begun: ReadonlySet<string>;
  /** The modules whose check was passed at least once. */
  readonly passed: ReadonlySet<string>;
  /** By module, the latest attempt, if it has an answer and no result. */
  readonly open: ReadonlyMap<string, WithTurn<CheckRow>>;
  /** The turn of the last work on a core section of a module that is not passed, or 0. */
  readonly readingTurn: number;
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
  const ordered = inLogOrder(rows);
  const { checks } = ordered;
  const sections = addSecondHalfRows(ordered.sections, modules, prompts).toSorted(compareByTurn);
  const played = getPlayedSteps(prompts);
  const passed = new Set(checks.filter(({ result }) => result?.passed).map(({ module }) => module));
  const covered = modules.filter(({ id }) => passed.has(id)).flatMap((module) => module.sections.map(({ id }) => id));
  const read = sections.filter(({ isRead }) => isRead).map(({ section }) => section);
  const begun = modules
    .flatMap((module) => [...module.sections, ...module.deeper])
    .filter((section) => sections.some((row) => row.section === section.id && isUnderWay(section, row, played)))
    .map(({ id }) => id);
  const left = modules.filter(({ id }) => !passed.has(id));
  const latest = new Map(checks.map((check) => [check.module, check]));
  const reading = { sections, begun: new Set(begun) };
  return {
    ...reading,
    modules,
    checks,
    prompts,
    played,
    known: new Set([...read, ...covered]),
    passed,
    open: new Map([...latest].filter(([, check]) => check.result === null && isAttemptListed(check))),
    readingTurn: Math.max(0, ...left.map((module) => findLastWorkedSection(module, reading)?.turn ?? 0)),
    isCoursePassed: left.length < modules.length && left.every(({ items }) => items === 0),
  };
}

/** The core section of a module that the learner has worked on last. */
export const findLastWorkedSection = (
  module: ModuleSummary,
  { sections, begun }: Pick<Standing, 'sections' | 'begun'>,
): WithTurn<SectionRow> | undefined =>
  sections.findLast(
    ({ section, isRead }) => (isRead || begun.has(section)) && module.sections.some(({ id }) => id === section),
  );

/** An attempt without an answer was only a look at the check. One without a start has not arrived whole from another device. */
export const isAttemptListed = ({ startedAt, answers, result }: CheckRow): boolean =>
  startedAt > 0 && (answers.length > 0 || result !== null);

export const findLastCheckResult = (id: string, { checks }: Pick<Standing, 'checks'>): CheckRow['result'] | undefined =>
  checks.findLast(({ module, result }) => module === id && result)?.result;

/** The first pass of the module that was passed last, once that has finished the course. */
export function findCourseFinishingPass({ checks, isCoursePassed }: Standing): CheckRow | undefined {
  if (!isCoursePassed) return undefined;
  const passes = checks.filter(({ result }) => result?.passed).sort(compareByTurn);
  return passes.findLast((pass) => pass === passes.find(({ module }) => module === pass.module));
}

export function compareByTurn(one: WithTurn<object>, other: WithTurn<object>): number {
  return one.turn - other.turn;
}

/** What is too old for the order's row has turn 1, and such attempts go by their times. */
function inLogOrder({ sections = [], checks = [], order }: StandingRows): Pick<Standing, 'sections' | 'checks'> {
  const { worked = [], started = [] } = order ?? {};
  const turnOf = (subject: string): number => worked.indexOf(subject) + 2;
  const startOf = ({ attempt }: CheckRow): number => started.indexOf(attempt);
  return {
    sections: sections.map((row) => ({ ...row, turn: turnOf(`section:${row.section}`) })),
    checks: checks
      .map((row) => ({ ...row, turn: turnOf(`check:${row.attempt}`) }))
      .sort((one, other) => startOf(one) - startOf(other) || one.startedAt - other.startedAt),
  };
}

/** A saved place alone says nothing, because older versions save one as soon as the section is opened. */
function isUnderWay(section: SectionSummary, row: SectionRow, played: ReadonlySet<string>): boolean {
  return !row.isRead && ((row.stepIndex ?? row.screen) > 0 || played.has(toSectionLogKey(section, row.step ?? '')));
}

/** What a page shows until the log has been read. */
export const emptyStanding: Standing = computeStanding([], {});
