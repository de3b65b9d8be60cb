/** Chooses what Today offers besides its tasks. None of it is ever asked for. */
import type { ModuleSummary, PuzzleSummary } from '#content/compiled.ts';
import type { DayPlan } from './day-plan.ts';
import { familiarityOf } from './familiarity.ts';
import { checkStep, sectionStep, type CourseStep } from './next-step.ts';
import type { ListedOutage } from './outages.ts';
import { finishingPass, isListed, type Standing } from './standing.ts';

export type Offer =
  | { readonly kind: 'step'; readonly step: CourseStep }
  | { readonly kind: 'newCards'; readonly cards: number }
  | { readonly kind: 'puzzle'; readonly puzzle: PuzzleSummary }
  | { readonly kind: 'outage'; readonly outage: ListedOutage };

interface OfferRequest {
  readonly modules: readonly ModuleSummary[];
  readonly standing: Standing;
  readonly plan: DayPlan;
  /** The new cards that the day has room for, but does not ask for. */
  readonly newCards: number;
  readonly unsolved: readonly PuzzleSummary[];
  readonly outage: ListedOutage | undefined;
}

const MOST_OFFERS = 3;

export function dayOffers(request: OfferRequest): readonly Offer[] {
  const { standing, plan, newCards, outage } = request;
  const [check, puzzle, section] = [otherCheck(request), latestPuzzle(request), otherSection(request)];
  const offers: Offer[] = [];
  if (plan.step && plan.open.every(({ kind }) => kind !== 'course')) offers.push({ kind: 'step', step: plan.step });
  if (check) offers.push({ kind: 'step', step: check });
  if (newCards > 0) offers.push({ kind: 'newCards', cards: newCards });
  if (puzzle) offers.splice(MOST_OFFERS - 1, 0, { kind: 'puzzle', puzzle });
  if (outage && standing.isCoursePassed) offers.push({ kind: 'outage', outage });
  if (section) offers.push({ kind: 'step', step: section });
  return offers.slice(0, MOST_OFFERS);
}

/** The latest check that is open or failed, unless it is the next step anyway. */
function otherCheck({ modules, standing, plan: { step } }: OfferRequest): CourseStep | null {
  for (const attempt of standing.checks.filter(isListed).reverse()) {
    const module = modules.find(({ id }) => id === attempt.module);
    if (!module || (step?.kind === 'check' && step.module === module)) continue;
    if (standing.open.get(module.id) === attempt) return { kind: 'check', module, open: attempt };
    if (attempt.result && !standing.passed.has(module.id)) return checkStep(module, standing);
  }
  return null;
}

/** The puzzle of the section that was done last. Those that only a pass covers follow in the order of the course. */
function latestPuzzle({ unsolved, standing: { sections, known } }: OfferRequest): PuzzleSummary | undefined {
  const turnOf = (puzzle: PuzzleSummary): number => sections.find((row) => row.section === puzzle.section)?.turn ?? 0;
  return unsolved
    .filter(({ section, isExtra }) => known.has(section) && !isExtra)
    .sort((one, other) => turnOf(other) - turnOf(one))[0];
}

/** Any other section that the learner is in the middle of or, after the course, the least familiar deeper one. */
function otherSection({ modules, standing, plan }: OfferRequest): CourseStep | null {
  const { sections, begun, known } = standing;
  const last = sections.findLast(({ section, isRead }) => isRead || begun.has(section));
  const all = modules.flatMap((module) =>
    [...module.sections, ...module.deeper].map((section) => ({ module, section })),
  );
  const finishedAt = finishingPass(standing)?.result?.at ?? Infinity;
  const [unread] = all
    .filter(({ section }) => !known.has(section.id) && !section.isClosing)
    .sort((one, other) => familiarityOf(one.section, finishedAt) - familiarityOf(other.section, finishedAt));
  const next =
    all.find(({ section }) => section.id === last?.section && !last.isRead) ?? (plan.step ? undefined : unread);
  if (!next || (plan.step?.kind === 'section' && plan.step.section === next.section)) return null;
  return sectionStep(next.module, next.section, standing);
}
