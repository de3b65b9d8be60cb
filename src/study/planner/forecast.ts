/**
 * Plays the coming days through, to see how far a number of minutes a day gets. Today shows the result in its first
 * paint, so this shares the plan's arithmetic but has a rough rule for the cards instead of loading the scheduler. It
 * assumes that every check and quiz is passed.
 */
import { isOwnCardId } from '#content/own-cards/own-card-id.ts';
import { QUIZ_MINUTES } from '#study/assessment/quiz-size.ts';
import type { CourseStep } from '#study/progress/course/next-step.ts';
import { withChosenMinutes } from '#study/progress/projections/chosen-minutes.ts';
import { SECONDS_PER_CARD } from '#study/scheduling/review-time.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';
import { isMainCard } from './card-sources.ts';
import { type Collection, getOwnCardRows, isCardRowCurrent } from './collection.ts';
import { countMinutesSpent } from './day-budget.ts';
import { WORK_SHARE, fitWork, sumMinutes, takeTurns } from './fit-work.ts';
import { EARLY_NEW_CARDS, isDeadlineCard } from './new-cards.ts';
import { listPractice, type Practice } from './practice-queue.ts';
import { getReviewQueue } from './review.ts';
import { type Lesson, type Work, getDayWork, toLesson } from './work.ts';

/** What's left to do at the end of a day. */
interface WorkLeft {
  readonly steps: readonly CourseStep[];
  /** The practice that's due by then, or still waiting for its lesson. */
  readonly practice: readonly Practice[];
  /** The key concepts that have a main card which hasn't been seen on two days. */
  readonly unlearnedConcepts: ReadonlySet<string>;
}

// These are fitted to the simulated learner, with the default desired retention.
const FIRST_INTERVAL_DAYS = 2;
const INTERVAL_GROWTH = 2.5;
/** A forgotten card is asked again. */
const MINUTES_PER_CARD = (1.25 * SECONDS_PER_CARD) / 60;
/** How many quizzes the exam's misses bring back. */
const EXAM_RECHECKS = 2;

interface ForecastCard {
  readonly concept: string;
  readonly section: string;
  readonly isForDeadline: boolean;
  daysSeen: number;
  dueDay: StudyDay;
  intervalDays: number;
}

/** Yields what's left before the first of `days`, and then after each of them. */
export function* forecastDays(collection: Collection, minutes: number, days: readonly StudyDay[]): Generator<WorkLeft> {
  const { studyRows, settings, today } = collection;
  const { newCardsPerDay } = minutes === settings.minutesPerDay ? settings : withChosenMinutes(settings, minutes);
  const { steps, ...start } = getDayWork(collection);
  let { isPracticeNext, isWorkOverdue } = start;
  let lessons: readonly Lesson[] = steps.map(toLesson);
  // Tomorrow's list includes today's results.
  let practice = listPractice({ ...collection, today: today + 1 });
  const cards = listCards(collection);
  const known = new Set(studyRows.known);
  const ownCardCount = countOwnCardsPerDay(collection);
  const getWorkLeft = (day: StudyDay): WorkLeft => ({
    steps: lessons.map(({ step }) => step),
    practice: practice.filter((entry) => entry.dueDay <= day || entry.kind !== 'quiz' || !entry.part.recheck),
    unlearnedConcepts: new Set(cards.filter(({ daysSeen }) => daysSeen < 2).map(({ concept }) => concept)),
  });

  yield getWorkLeft(today);
  for (const day of days) {
    const dayMinutes = day === today ? minutes - countMinutesSpent(collection) : minutes;
    const due = practice.filter(({ dueDay }) => dueDay <= day);
    const queue = isPracticeNext ? takeTurns<Work>(due, lessons) : takeTurns<Work>(lessons, due);
    const sureWork = fitWork(queue, WORK_SHARE * dayMinutes, isWorkOverdue);
    const freeMinutes = dayMinutes - sumMinutes(sureWork);
    const slots = Math.max(0, Math.floor(freeMinutes / MINUTES_PER_CARD));
    const ownSlots = Math.min(ownCardCount, Math.floor(slots / 2));
    const reviewedCount = reviewCards(cards, known, day, newCardsPerDay, slots - ownSlots);
    const reviewMinutes = Math.min(slots, reviewedCount + ownCardCount) * MINUTES_PER_CARD;
    const done = [...sureWork, ...fitWork(queue.slice(sureWork.length), freeMinutes - reviewMinutes)];

    for (const work of done)
      if (work.kind === 'lesson' && work.step.kind === 'section') known.add(work.step.section.id);
    lessons = lessons.filter((lesson) => !done.includes(lesson));
    practice = listPracticeAfter(done, practice, known, day);
    const doneLessonCount = done.filter(({ kind }) => kind === 'lesson').length;
    if (done.length > 0) isPracticeNext = doneLessonCount === done.length;
    isWorkOverdue = done.length === 0;
    yield getWorkLeft(day);
  }
}

function listCards(collection: Collection): readonly ForecastCard[] {
  return collection.deck.cards.filter(isMainCard).flatMap((card) => {
    const row = collection.rows.get(card.id);
    if (row?.isSuspended) return [];
    const memory = row && isCardRowCurrent(collection, row) ? row.memory : null;
    return {
      concept: card.keyConcept,
      section: card.section ?? '',
      isForDeadline: isDeadlineCard(collection, card),
      daysSeen: row && memory ? row.firstOfDay.length : 0,
      dueDay: row?.dueDay ?? 0,
      intervalDays: memory ? Math.max(1, memory.stability) * INTERVAL_GROWTH : FIRST_INTERVAL_DAYS,
    };
  });
}

/** Every day is assumed to have as many own cards as today, because there can be too many to follow one by one. */
const countOwnCardsPerDay = (collection: Collection): number =>
  getOwnCardRows(collection).filter(({ reviewDay }) => reviewDay === collection.today).length +
  getReviewQueue(collection).entries.filter(({ card }) => isOwnCardId(card)).length;

/** Reviews as many cards as there are slots for, and returns their number. */
function reviewCards(
  cards: readonly ForecastCard[],
  knownSections: ReadonlySet<string>,
  day: StudyDay,
  newCardLimit: number,
  slots: number,
): number {
  const newCards = cards.filter(({ daysSeen, section }) => daysSeen === 0 && knownSections.has(section));
  const deadlineCards = newCards.filter(({ isForDeadline }) => isForDeadline);
  const allowed = [...deadlineCards, ...newCards.filter(({ isForDeadline }) => !isForDeadline).slice(0, newCardLimit)];
  const earlyCount = Math.max(deadlineCards.length, EARLY_NEW_CARDS);
  const due = cards.filter(({ daysSeen, dueDay }) => daysSeen > 0 && dueDay <= day).sort((a, b) => a.dueDay - b.dueDay);
  const reviewed = allowed.toSpliced(earlyCount, 0, ...due).slice(0, slots);
  for (const card of reviewed) {
    card.daysSeen++;
    card.dueDay = day + card.intervalDays;
    card.intervalDays *= INTERVAL_GROWTH;
  }
  return reviewed.length;
}

/** Removes the practice that was `done` on `day`, and makes due what that day's lessons and exam lead to. */
function listPracticeAfter(
  done: readonly Work[],
  practice: readonly Practice[],
  knownSections: ReadonlySet<string>,
  day: StudyDay,
): readonly Practice[] {
  const isTaught = ({ dueDay, lesson }: Practice): boolean =>
    dueDay === Infinity && lesson.length > 0 && lesson.every((section) => knownSections.has(section));
  const waiting = practice
    .filter((entry) => !done.includes(entry))
    .map((entry) => (isTaught(entry) ? { ...entry, dueDay: day + 1 } : entry));
  // A recheck stands in as a short exam, because any concept may need one.
  const rechecks = done.flatMap((work) =>
    work.kind === 'exam' && work.minutes > QUIZ_MINUTES
      ? Array.from({ length: EXAM_RECHECKS }, () => ({ ...work, minutes: QUIZ_MINUTES, dueDay: day + 1 }))
      : [],
  );
  return [...waiting, ...rechecks].sort((a, b) => a.dueDay - b.dueDay || 0);
}
