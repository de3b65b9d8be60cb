/**
 * Estimates how much study a deadline still needs. Today shows the result in its first paint, so this uses a rough rule
 * for the reviews instead of loading the scheduler.
 */
import { countExamItems, estimateExamMinutes, QUIZ_MINUTES } from '#study/assessment/quiz-size.ts';
import { findExamResult } from '#study/progress/course/quiz-history.ts';
import { computeMastery, type MasteryPart } from '#study/progress/mastery/mastery.ts';
import { PUZZLE_MINUTES } from '#study/progress/mastery/puzzle-part.ts';
import { SECONDS_PER_CARD } from '#study/scheduling/review-time.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';
import { type Collection, getCourseCardRows, isCardRowCurrent } from './collection.ts';
import { estimateStepMinutes } from './course-task.ts';
import { getDayPlan } from './day-plan.ts';
import { countLearningDaysLeft, isChosenDay } from './deadline-pace.ts';
import type { Deadline } from './deadline.ts';
import { countNewDeadlineCards } from './new-cards.ts';

export interface DeadlineOutlook {
  /** The chosen days up to and including the date. Today only counts while it has an open task. */
  readonly studyDays: number;
  /** The mean over those days, or 0 if there are none. */
  readonly minutesPerDay: number;
}

// These three are fitted to the simulated learner, with the default desired retention.
const FIRST_INTERVAL_DAYS = 2;
const INTERVAL_GROWTH = 2.5;
/** A forgotten card is asked again. */
const ANSWERS_PER_REVIEW = 1.15;

/**
 * While today counts, so does the work that's been done today, which keeps the estimate steady as the learner studies.
 */
export function estimateDeadlineOutlook(collection: Collection, deadline: Deadline): DeadlineOutlook {
  const { settings, today } = collection;
  const firstDay = getDayPlan(collection).open.length > 0 ? today : today + 1;
  const days = Array.from({ length: deadline.day - firstDay + 1 }, (_, index) => firstDay + index).filter((day) =>
    isChosenDay(settings, day),
  );
  if (days.length === 0) return { studyDays: 0, minutesPerDay: 0 };
  const includesToday = days[0] === today;
  const minutes =
    sumStepMinutes(deadline, includesToday) +
    sumPracticeMinutes(collection, deadline, includesToday) +
    sumReviewMinutes(collection, days);
  return { studyDays: days.length, minutesPerDay: minutes / days.length };
}

function sumStepMinutes({ steps, stepsFinishedToday }: Deadline, includesToday: boolean): number {
  const finishedMinutes = stepsFinishedToday.map((step) =>
    step.kind === 'section' ? step.section.minutes : estimateStepMinutes({ ...step, openAttempt: undefined }),
  );
  return sum(steps.map(estimateStepMinutes)) + (includesToday ? sum(finishedMinutes) : 0);
}

/** Allows one attempt at each open quiz, recheck and puzzle, and at the exam. */
function sumPracticeMinutes(collection: Collection, deadline: Deadline, includesToday: boolean): number {
  const { deck, studyRows, today } = collection;
  const estimatePart = (part: MasteryPart): number => {
    if (part.kind === 'puzzle') return part.isDone ? 0 : PUZZLE_MINUTES;
    if (part.kind !== 'quiz') return 0;
    const isNeeded =
      (part.recheck?.dueDay ?? today) <= deadline.day || (includesToday && part.todaysResult !== undefined);
    return isNeeded ? QUIZ_MINUTES : 0;
  };
  const parts = computeMastery(collection)
    .filter(({ concept }) => !deadline.module || concept.module === deadline.module.id)
    .flatMap((mastery) => mastery.parts);
  const puzzlesSolved = includesToday ? (studyRows.days.find(({ day }) => day === today)?.puzzlesSolved ?? 0) : 0;
  const examDay = findExamResult(studyRows.quizHistory)?.day ?? -Infinity;
  const hasExam = !deadline.module && (examDay < deadline.setDay || (includesToday && examDay === today));
  const examMinutes = hasExam ? estimateExamMinutes(countExamItems(deck.masteryGoals)) : 0;
  return sum(parts.map(estimatePart)) + puzzlesSolved * PUZZLE_MINUTES + examMinutes;
}

/** Plays the course's cards through the study days, within the daily time limit. */
function sumReviewMinutes(collection: Collection, days: readonly StudyDay[]): number {
  const { settings, today } = collection;
  const rows = getCourseCardRows(collection).filter((row) => !row.isSuspended && isCardRowCurrent(collection, row));
  const startedCards = rows.flatMap(({ memory, dueDay }) =>
    memory ? { dueDay: dueDay ?? today, intervalDays: Math.max(1, memory.stability) * INTERVAL_GROWTH } : [],
  );
  const newCardCount = countNewDeadlineCards(collection);
  const learningDays = countLearningDaysLeft(settings, days[0] ?? today);
  const newCards = Array.from({ length: newCardCount }, (_, index) => ({
    dueDay: days[Math.floor((index * learningDays) / newCardCount)] ?? today,
    intervalDays: FIRST_INTERVAL_DAYS,
  }));
  const cards = [...newCards, ...startedCards];
  const minutesPerReview = (ANSWERS_PER_REVIEW * SECONDS_PER_CARD) / 60;
  const dailyLimit = Math.ceil(settings.reviewMinutesPerDay / minutesPerReview);
  let reviewCount = 0;
  for (const day of days) {
    const doneCount = day === today ? rows.filter(({ reviewDay }) => reviewDay === today).length : 0;
    const dueCards = cards.filter(({ dueDay }) => dueDay <= day).slice(0, Math.max(0, dailyLimit - doneCount));
    for (const card of dueCards) {
      card.dueDay = day + card.intervalDays;
      card.intervalDays *= INTERVAL_GROWTH;
    }
    reviewCount += doneCount + dueCards.length;
  }
  return reviewCount * minutesPerReview;
}

const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);
