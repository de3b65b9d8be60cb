/** Uses the forecast to say when the course ends, how many minutes a day a deadline needs, and the reviews to expect. */
import type { MasteryGoal } from '#content/compiled.ts';
import { getCourseStepPath } from '#study/progress/course/next-step.ts';
import { settingRules } from '#study/progress/log/settings.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';
import { type Collection, memoisePerCollection } from './collection.ts';
import { listStudyDays } from './days-off.ts';
import type { Deadline } from './deadline.ts';
import { createForecastCard } from './forecast-card.ts';
import { forecastDays } from './forecast.ts';
import { getDayWork, isNeededFor } from './work.ts';

export type DeadlinePace =
  | { readonly kind: 'noDeadline' | 'onTrack' }
  | { readonly kind: 'needsMore'; readonly minutes: number }
  /** No setting is safely enough. `minutes` gets furthest: to `count` of the remaining steps or, if they all fit, of the concepts. */
  | {
      readonly kind: 'outOfReach';
      readonly minutes: number;
      readonly unit: 'step' | 'concept';
      readonly count: number;
      readonly of: number;
    };

const MAX_FORECAST_DAYS = 365;
/** The forecast isn't any more precise than this. */
const ROUNDING_MINUTES = 5;
/** The minutes that a deadline names keep this share of its days spare, because some quizzes need another try. */
const SPARE_SHARE = 1 / 5;

/** Returns the day of the course's last step, or `undefined` if that's over a year away. */
export function forecastCourseEnd(collection: Collection, minutes: number): StudyDay | undefined {
  const { settings, today } = collection;
  const days = listStudyDays(settings, today, today + MAX_FORECAST_DAYS);
  let daysTaken = 0;
  for (const { steps } of forecastDays(collection, minutes, days)) {
    if (steps.length === 0) return days[daysTaken - 1] ?? today;
    daysTaken++;
  }
  return undefined;
}

/** Returns the mean number of answers a day, including retries. The collection must have the rows of all the cards. */
export function forecastReviewsPerDay(collection: Collection, dayCount: number): number {
  const { ownCardIds, rows, settings, today } = collection;
  const ownCards = ownCardIds
    .map((id) => rows.get(id))
    .filter((row) => !row?.isSuspended)
    .map(createForecastCard);
  const days = listStudyDays(settings, today, today + dayCount - 1);
  const forecast = [...forecastDays(collection, settings.minutesPerDay, days, ownCards)];
  return forecast.reduce((sum, { answerCount }) => sum + answerCount, 0) / days.length;
}

export const getDeadlinePace = memoisePerCollection((collection) =>
  computeDeadlinePace(collection, collection.settings.minutesPerDay),
);

/** Says whether these minutes are enough to finish the deadline's steps and master its concepts. */
export function computeDeadlinePace(collection: Collection, minutesPerDay: number): DeadlinePace {
  const { deadline } = getDayWork(collection);
  if (!deadline) return { kind: 'noDeadline' };
  const { settings, today } = collection;
  const allDays = listStudyDays(settings, today, Math.min(deadline.day, today + MAX_FORECAST_DAYS));
  const spareDays = Math.round(SPARE_SHARE * allDays.length);
  const forecast = (minutes: number, daysLeftOut: number): Shortfall =>
    forecastShortfall(collection, deadline, minutes, allDays.slice(0, allDays.length - daysLeftOut));
  // A learner may use up half of the spare days and still be on track, or the number would change with every miss.
  const forecastLoosely = (minutes: number): Shortfall => forecast(minutes, Math.floor(spareDays / 2));
  const missingCount = countMissing(forecastLoosely(minutesPerDay));
  if (missingCount === 0) return { kind: 'onTrack' };

  const { most } = settingRules.minutesPerDay;
  const choices = Array.from({ length: most / ROUNDING_MINUTES }, (_, index) => (index + 1) * ROUNDING_MINUTES);
  const needed = choices.find((minutes) => minutes > minutesPerDay && countMissing(forecast(minutes, spareDays)) === 0);
  if (needed) return { kind: 'needsMore', minutes: needed };

  // More time doesn't help if only days are missing, such as the one that a failed quiz has to wait.
  const minutes = countMissing(forecastLoosely(most)) < missingCount ? most : minutesPerDay;
  const { steps, concepts } = forecast(minutes, 0);
  const [unit, of, missing] =
    steps > 0 || listConcepts(collection, deadline).length === 0
      ? (['step', deadline.steps.length, steps] as const)
      : (['concept', listConcepts(collection, deadline).length, concepts] as const);
  // With nothing to gain from more time, an exam or a spare day that doesn't fit isn't worth a warning.
  if (missing === 0 && minutes === minutesPerDay) return { kind: 'onTrack' };
  return { kind: 'outOfReach', minutes, unit, count: of - missing, of };
}

export const isBehind = (collection: Collection): boolean => 'minutes' in getDeadlinePace(collection);

/** What a deadline would still need: the numbers of steps and of concepts, and other practice such as the exam. */
interface Shortfall {
  readonly steps: number;
  readonly concepts: number;
  readonly hasOtherPractice: boolean;
}

function forecastShortfall(
  collection: Collection,
  deadline: Deadline,
  minutes: number,
  days: readonly StudyDay[],
): Shortfall {
  const paths = new Set(deadline.steps.map(getCourseStepPath));
  const concepts = listConcepts(collection, deadline);
  let shortfall: Shortfall = { steps: 0, concepts: 0, hasOtherPractice: false };
  for (const { steps, practice, unlearnedConcepts } of forecastDays(collection, minutes, days)) {
    const needed = practice.filter((entry) => isNeededFor(deadline, entry));
    const isUnmastered = ({ id }: MasteryGoal): boolean =>
      unlearnedConcepts.includes(id) || needed.some(({ concept }) => concept?.id === id);
    shortfall = {
      steps: steps.filter((step) => paths.has(getCourseStepPath(step))).length,
      concepts: concepts.filter(isUnmastered).length,
      hasOtherPractice: needed.some(({ concept }) => !concept),
    };
    if (countMissing(shortfall) === 0) break;
  }
  return shortfall;
}

/** A concept without a lesson never comes up, so no deadline waits for it. */
const listConcepts = ({ deck }: Collection, { module }: Deadline): readonly MasteryGoal[] =>
  deck.masteryGoals.filter((concept) => concept.lesson.length > 0 && (!module || module.id === concept.module));

const countMissing = (left: Shortfall): number => left.steps + left.concepts + Number(left.hasOtherPractice);
