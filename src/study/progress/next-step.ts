/** Chooses the one thing to do next, from what the learner has read and passed. */
import type { ModuleSummary, SectionSummary } from '#content/compiled.ts';
import { canStillPass, isOpenAttempt } from '#assessment/open-attempt.ts';
import { isUnderWay } from './begun-sections.ts';
import { familiarityOf } from './familiarity.ts';
import { finishingPass, isPassed } from './passed-checks.ts';
import type { CheckRow, SectionRow } from './rows.ts';

export type NextStep =
  | {
      readonly kind: 'section';
      readonly module: ModuleSummary;
      readonly section: SectionSummary;
      /** The number of the section within its module, from 1, or `null` for a deeper section. */
      readonly number: number | null;
      /** The screen that was left open, from 0. It is 0 if the section has not been started. */
      readonly screen: number;
      /** Several steps may share a screen. This is missing if an older version has saved the place. */
      readonly stepIndex?: number;
      readonly isBegun: boolean;
    }
  | { readonly kind: 'check'; readonly module: ModuleSummary; readonly isBegun: boolean }
  /** Everything that can be read has been read, and every check is passed. */
  | { readonly kind: 'done' };

export type CourseStep = Exclude<NextStep, { kind: 'done' }>;

/**
 * The core section or check that the learner worked on last, if it is unfinished. Otherwise, the next step in the module
 * in which they have read last. A pass covers its whole module, and the course goes on after it, so earlier modules that
 * were left out come last. Deeper sections are optional, so they never change this order, and are only suggested when all
 * of it is done: the one that the learner is in the middle of, or else the least familiar, where `passedBy` of them give
 * way to later ones.
 */
export function nextStep(
  modules: readonly ModuleSummary[],
  sections: readonly SectionRow[],
  checks: readonly CheckRow[],
  passedBy = 0,
  played: ReadonlySet<string> = new Set(),
): NextStep {
  const readable = modules.filter((module) => module.status === 'complete');
  const all = readable.flatMap((module) => placesIn(module, sections, played));
  const core = all.filter(({ number }) => number !== null);
  const workedAt = Math.max(0, ...core.map((place) => place.workedAt));
  const attempt = checks.find(
    (check) => check.startedAt > workedAt && isOpenAttempt(check, checks) && !isPassed(checks, check.module),
  );
  const attempted = readable.find(({ id }) => id === attempt?.module);
  if (attempted) return { kind: 'check', module: attempted, isBegun: true };
  const latest = latestSincePass(core, checks);
  const open = latest.find(({ row }) => !row?.isRead);
  if (open) return stepTo(open);
  const last = latest.find(({ module }) => !isPassed(checks, module.id));
  const first = last ? readable.indexOf(last.module) : readable.findLastIndex(({ id }) => isPassed(checks, id)) + 1;
  for (const module of [...readable.slice(first), ...readable.slice(0, first)]) {
    const step = stepInModule(module, sections, checks, played);
    if (step) return step;
  }
  const finishedAt = finishingPass(checks)?.result?.at ?? Infinity;
  const hasPassedAll = checks.every(({ module }) => isPassed(checks, module));
  const [visited] = all.filter((place) => place.workedAt >= 0).sort((one, other) => other.workedAt - one.workedAt);
  const left = all
    .filter(({ number, row }) => number === null && !row?.isRead)
    // The closing section is offered once, and only when every check is passed.
    .filter((place) => !place.section.isClosing || (place.row ? place === visited : hasPassedAll))
    .sort((one, other) => familiarityOf(one.section, finishedAt) - familiarityOf(other.section, finishedAt));
  const deeper = left.find((place) => place === visited) ?? left[passedBy % left.length];
  return deeper ? stepTo(deeper) : { kind: 'done' };
}

/** The main button leads to the section that closes the course until the learner has opened it. */
export const isClosingStep = (step: NextStep): boolean =>
  step.kind === 'section' && step.section.isClosing === true && !step.isBegun;

export const isDeeperStep = (step: NextStep): boolean => step.kind === 'section' && step.number === null;

/**
 * An open check, if the learner has read nothing since. Otherwise, the section that is open or follows the one read last,
 * then those that were left out, and then the check.
 */
export function stepInModule(
  module: ModuleSummary,
  sections: readonly SectionRow[],
  checks: readonly CheckRow[],
  played: ReadonlySet<string>,
): CourseStep | null {
  if (module.status !== 'complete' || isPassed(checks, module.id)) return null;
  const places = placesIn(module, sections, played);
  const core = places.filter(({ number }) => number !== null);
  const elsewhere = sections.filter((row) => !places.some((place) => place.row === row));
  const readAt = Math.max(0, ...core.map(({ workedAt }) => workedAt), ...elsewhere.map(({ lastAt }) => lastAt));
  const attempt = checks.find((check) => check.module === module.id && isOpenAttempt(check, checks));
  if (attempt && attempt.startedAt > readAt) return { kind: 'check', module, isBegun: true };
  const latest = latestSincePass(core, checks);
  // A reading list skips several sections at once, which says nothing about where the learner is.
  const later = latest.length === 1 ? core.slice(core.findIndex((place) => latest.includes(place))) : [];
  const unread = [...latest, ...later, ...core].find(({ row }) => !row?.isRead);
  if (unread) return stepTo(unread);
  const isBegun = attempt !== undefined && canStillPass(attempt);
  return module.items > 0 ? { kind: 'check', module, isBegun } : null;
}

interface Place extends Pick<Extract<NextStep, { kind: 'section' }>, 'module' | 'section' | 'number'> {
  readonly row: SectionRow | undefined;
  /** It is -1 if the learner has at most looked at the section. */
  readonly workedAt: number;
}

const placesIn = (module: ModuleSummary, rows: readonly SectionRow[], played: ReadonlySet<string>): readonly Place[] =>
  [...module.sections, ...module.deeper].map((section, index) => {
    const row = rows.find((each) => each.section === section.id);
    const workedAt = row && (row.isRead || isUnderWay(section, row, played)) ? row.lastAt : -1;
    return { module, section, number: index < module.sections.length ? index + 1 : null, row, workedAt };
  });

function latestSincePass(places: readonly Place[], checks: readonly CheckRow[]): readonly Place[] {
  const passedAt = Math.max(0, ...checks.map(({ result }) => (result?.passed ? result.at : 0)));
  const latestAt = Math.max(passedAt, ...places.map(({ workedAt }) => workedAt));
  return places.filter(({ workedAt }) => workedAt === latestAt);
}

const stepTo = ({ module, section, number, row }: Place): CourseStep => ({
  kind: 'section',
  module,
  section,
  number,
  screen: row?.screen ?? 0,
  ...(row?.stepIndex !== undefined && { stepIndex: row.stepIndex }),
  isBegun: row !== undefined,
});
