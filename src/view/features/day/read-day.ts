/** Reads the learner's day. Today shows it, and every ending takes its way on from it. */
import { ok, type Result } from '#base/result.ts';
import type { Deck, ExtraSteps, ModuleSummary, PuzzleIndex } from '#content/compiled.ts';
import { dayPlan, type DayPlan } from '#progress/day-plan.ts';
import { knownSections } from '#progress/known-sections.ts';
import { outageOfWeek } from '#progress/outages.ts';
import { isCoursePassed, isPassed } from '#progress/passed-checks.ts';
import type { CheckRow, DayRow, SectionRow } from '#progress/rows.ts';
import type { PlanRequest } from '#progress/day-facts.ts';
import { totalsOf, type Totals } from '#progress/totals.ts';
import { unplayedIn } from '#progress/unplayed-steps.ts';
import { studyDayOf, type Instant, type StudyDay } from '#scheduling/study-day.ts';
import { nullIfUnavailable } from '#services/content/null-if-unavailable.ts';
import type { StorageError } from '#services/study/progress-service.ts';
import type { Services } from '#services/services.ts';
import { countCardsLeft } from '#services/study/due-count.ts';
import { readStudyRows, type StudyRows } from '#services/study/study-rows.ts';
import { queueOfDay, type TodaysQueue } from '#services/study/todays-queue.ts';
import { withPossibleAttempts, withPossibleVisits } from '#progress/possible-times.ts';
import { practiceOffers, type PracticeOffer } from './practice-offer.ts';

/** Everything that a returning learner sees. It arrives in one piece, so that nothing moves while the page loads. */
export interface Day {
  readonly today: StudyDay;
  readonly modules: readonly ModuleSummary[];
  readonly plan: DayPlan;
  /** `null` if the cards are not on the device yet. */
  readonly queue: TodaysQueue | null;
  /** How many cards are due although Today suggests no review. */
  readonly moreDue: number;
  readonly offers: readonly PracticeOffer[];
  readonly isCoursePassed: boolean;
  /** The unplayed extra steps of one section, once the course is passed. The sections take turns from day to day. */
  readonly extra: ExtraSteps | undefined;
  readonly totals: Totals;
  readonly days: readonly DayRow[];
  readonly sections: readonly SectionRow[];
  readonly checks: readonly CheckRow[];
  /** The sections that are read or covered by a pass, and the modules that are passed. */
  readonly known: ReadonlySet<string>;
  readonly passed: ReadonlySet<string>;
  /** How many texts have versions that the learner has to choose from. */
  readonly openChoices: number;
}

/** A file that is not on the device yet is `null`. */
export const loadDayContent = (content: Services['content']) =>
  Promise.all([content.deck().catch(nullIfUnavailable), content.puzzles().catch(nullIfUnavailable)]);

interface TodayReading {
  /** The answer to the first question of the course, or `null`. */
  readonly answered: string | null;
  /** The coming days are drawn ahead with this, so the result may depend on the study day, but not on the hour. */
  readonly dayAt: (now: Instant) => Day | null;
}

export async function readToday(
  { progress, content, clock }: Services,
  modules: readonly ModuleSummary[],
): Promise<Result<TodayReading, StorageError>> {
  const [read, choices] = await Promise.all([readStudyRows(progress), progress.countOpenChoices()]);
  if (!read.ok) return read;
  if (!choices.ok) return choices;
  const rows = read.value;
  const answered = rows.prompts.find(({ prompt }) => prompt === 'hook')?.choice ?? null;
  if (!hasBegun(rows, clock.now())) return ok({ answered, dayAt: () => null });
  const [deck, index] = await loadDayContent(content);
  const dayAt = (now: Instant): Day | null =>
    hasBegun(rows, now) ? { ...dayOf({ modules, rows, deck, index, now }), openChoices: choices.value } : null;
  return ok({ answered, dayAt });
}

/** A learner may also begin with cards of their own, or with a deadline. */
function hasBegun({ sections, checks, days, concepts, ownDeck, settings }: StudyRows, now: Instant): boolean {
  const hasStudied = [sections, checks, days, concepts].some((rows) => rows.length > 0);
  return hasStudied || ownDeck !== undefined || settings.readyBy >= studyDayOf(now);
}

interface DaySources extends Pick<Day, 'modules'> {
  readonly deck: Deck | null;
  readonly rows: StudyRows;
  readonly index: PuzzleIndex | null;
  readonly now: Instant;
}

export function dayOf({ modules, rows, deck, index, now }: DaySources): Day {
  const { days, settings, prompts, played } = rows;
  const today = studyDayOf(now);
  const queue = deck && queueOfDay(deck, rows, today);
  const checks = withPossibleAttempts(rows.checks, now.at);
  const sections = withPossibleVisits(rows.sections, now.at);
  const puzzles = withPossibleVisits(rows.puzzles, now.at);
  const known = knownSections(modules, sections, checks);
  const incidents = deck?.incidents ?? [];
  const isOver = isCoursePassed(checks, modules);
  const outage = isOver ? outageOfWeek(incidents, prompts, today) : undefined;
  const extras = isOver ? unplayedIn(deck?.extraSteps ?? [], known, played) : [];
  const drills = deck?.drills.filter(({ extraStep }) => !extraStep || played.has(extraStep)) ?? [];
  const designs = isOver ? (deck?.designs ?? []) : [];
  const plan = dayPlan({ modules, sections, played, checks, days, ...cardsOf(queue), settings, outage, now });
  return {
    today,
    modules,
    plan,
    queue,
    moreDue: moreDueOf(queue, plan),
    offers:
      queue && index
        ? practiceOffers({ ...queue.deck, ...index, drills, designs }, covered(known, sections), puzzles, now)
        : [],
    isCoursePassed: isOver,
    extra: extras[today % extras.length],
    totals: totalsOf({ sections, puzzles, prompts }, index?.puzzles ?? [], incidents),
    openChoices: 0,
    days,
    sections,
    checks,
    known,
    passed: new Set(modules.map(({ id }) => id).filter((id) => isPassed(checks, id))),
  };
}

export const hasCardsLeft = ({ queue, moreDue }: Day): boolean => (queue?.entries.length ?? 0) + moreDue > 0;

const cardsOf = (queue: TodaysQueue | null): Pick<PlanRequest, 'cards' | 'review'> => ({
  cards: queue?.rows ?? new Map(),
  review: { cards: queue?.entries.map(({ card }) => card) ?? [], minutes: queue?.minutes ?? 0 },
});

function moreDueOf(queue: TodaysQueue | null, { best }: DayPlan): number {
  if (!queue || (queue.entries.length > 0 && best.kind !== 'enough')) return 0;
  return countCardsLeft(queue);
}

/** The sections of a passed module count as read, but not as read recently. */
function covered(known: ReadonlySet<string>, rows: readonly SectionRow[]) {
  return [...known].map((section) => ({
    section,
    isRead: true,
    lastAt: rows.find((row) => row.section === section)?.lastAt ?? 0,
  }));
}
