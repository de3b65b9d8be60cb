/**
 * Plays the coming days through, to see how far a number of minutes a day gets and how many reviews that takes. Today
 * shows the result in its first paint, so this shares the plan's arithmetic but doesn't load the scheduler. It assumes
 * that every check and quiz is passed.
 */
import { type CourseStep, findLastFailure } from '#study/progress/course/next-step.ts';
import { withChosenMinutes } from '#study/progress/projections/chosen-minutes.ts';
import { SECONDS_PER_CARD, countCardSlots } from '#study/scheduling/review-time.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';
import { startCardForecast } from './card-forecast.ts';
import type { Collection } from './collection.ts';
import { countMinutesSpent } from './day-budget.ts';
import { PROMPT_MINUTES, getPromptRate } from './explain-prompts.ts';
import { fitWork, sumMinutes, takeTurns } from './fit-work.ts';
import type { ForecastCard } from './forecast-card.ts';
import { listPractice, type Practice, practiceRules } from './practice-queue.ts';
import { countDaysPerReview, getLastReviewDay } from './rhythm.ts';
import { OWN_SHARE_ON_COURSE } from './time-budget.ts';
import { type Lesson, type Work, getDayWork, selectDuePractice, toLesson, yieldToLessons } from './work.ts';

/** How things stand at the end of a day. */
interface ForecastDay {
  readonly steps: readonly CourseStep[];
  /** The practice that's left, whether or not it's due. */
  readonly practice: readonly Practice[];
  readonly unlearnedConcepts: readonly string[];
  /** The answers in the day's review, including retries. */
  readonly answerCount: number;
}

/**
 * Yields how things stand before the first of `days`, and then after each of them. With `ownCards`, it follows those
 * one by one, and someone who has left the course for them stays away from it.
 */
export function* forecastDays(
  collection: Collection,
  minutes: number,
  days: readonly StudyDay[],
  ownCards?: readonly ForecastCard[],
): Generator<ForecastDay> {
  const { deck, studyRows, settings, today } = collection;
  const { newCardsPerDay } = minutes === settings.minutesPerDay ? settings : withChosenMinutes(settings, minutes);
  const { steps, deadline, ...start } = getDayWork(collection);
  const isTakingCourse = start.isOnCourse || !ownCards?.length;
  let { isPracticeNext, isWorkOverdue, rationedDay } = start;
  let lessons: readonly Lesson[] = steps.filter((step) => !findLastFailure(step, studyRows)).map(toLesson);
  // Tomorrow's list includes today's results.
  let practice = listPractice({ ...collection, today: today + 1 });
  const cards = startCardForecast(collection, ownCards);
  const knownSections = new Set(studyRows.known);
  const promptMinutes = deck.prompts.length > 0 ? PROMPT_MINUTES * getPromptRate(minutes) : 0;
  const describeDay = (answerCount: number): ForecastDay => ({
    steps: steps.filter(
      (step) =>
        lessons.some((lesson) => lesson.step === step) ||
        (step.kind === 'check' && practice.some((entry) => entry.kind === 'check' && entry.module === step.module.id)),
    ),
    practice,
    unlearnedConcepts: cards.listUnlearnedConcepts(),
    answerCount,
  });

  yield describeDay(0);
  for (const day of days) {
    // A weekly review has the whole week's minutes and new cards, and practice waits for it.
    const reviewDays = getLastReviewDay(settings, day) === day ? countDaysPerReview(settings, day) : 0;
    const dayMinutes = Math.max(1, reviewDays) * minutes;
    const due = reviewDays > 0 ? selectDuePractice(practice, day, deadline) : [];
    const duePractice = yieldToLessons(due, lessons, day - rationedDay);
    const turns = isPracticeNext ? takeTurns<Work>(duePractice, lessons) : takeTurns<Work>(lessons, duePractice);
    const queue = isTakingCourse ? turns : [];
    const sureWork = isWorkOverdue ? queue.slice(0, 1) : [];
    const freeMinutes = dayMinutes - sumMinutes(sureWork) - (day === today ? countMinutesSpent(collection) : 0);
    const time = {
      slots: countCardSlots(freeMinutes * 60_000),
      ownSlots: countCardSlots(OWN_SHARE_ON_COURSE * dayMinutes * 60_000),
      workSlots: countCardSlots(sumMinutes(queue) * 60_000),
    };
    const answerCount = reviewDays > 0 ? cards.review(day, time, reviewDays * newCardsPerDay, knownSections) : 0;
    const workMinutes = freeMinutes - (answerCount * SECONDS_PER_CARD) / 60 - reviewDays * promptMinutes;
    const done = [...sureWork, ...fitWork(queue.slice(sureWork.length), Math.min(minutes, workMinutes))];

    for (const work of done) {
      if (work.kind !== 'lesson' || work.step.kind !== 'section') continue;
      knownSections.add(work.step.section.id);
      cards.finishSection(work.step.section.id, day);
    }
    lessons = lessons.filter((lesson) => !done.includes(lesson));
    practice = listPracticeAfter(done, practice, knownSections, day);
    if (done.length > 0) isPracticeNext = done.every(({ kind }) => kind === 'lesson');
    if (done.some(({ kind }) => kind !== 'lesson' && practiceRules[kind].isRationed)) rationedDay = day;
    isWorkOverdue = done.length === 0;
    yield describeDay(answerCount);
  }
}

/** Removes the practice that was `done` on `day`, and makes due what that day's lessons lead to. */
function listPracticeAfter(
  done: readonly Work[],
  practice: readonly Practice[],
  knownSections: ReadonlySet<string>,
  day: StudyDay,
): readonly Practice[] {
  const isTaught = ({ dueDay, lesson }: Practice): boolean =>
    dueDay === Infinity && lesson.length > 0 && lesson.every((section) => knownSections.has(section));
  return practice
    .filter((entry) => !done.includes(entry))
    .map((entry) => (isTaught(entry) ? { ...entry, dueDay: day + 1 } : entry))
    .sort((a, b) => a.dueDay - b.dueDay || 0);
}
