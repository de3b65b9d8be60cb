/**
 * Plays the coming days through, to see how far a number of minutes a day gets. Today shows the result in its first
 * paint, so this shares the plan's arithmetic but doesn't load the scheduler. It assumes that every check and quiz is
 * passed.
 */
import { QUIZ_MINUTES } from '#study/assessment/quiz-size.ts';
import { type CourseStep, findLastFailure } from '#study/progress/course/next-step.ts';
import { settingRules } from '#study/progress/log/settings.ts';
import { withChosenMinutes } from '#study/progress/projections/chosen-minutes.ts';
import { countCardSlots } from '#study/scheduling/review-time.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';
import { startCardForecast } from './card-forecast.ts';
import { type Collection, getOwnCardRows, memoisePerCollection } from './collection.ts';
import { countMinutesSpent } from './day-budget.ts';
import { gatherDueCards } from './due-cards.ts';
import { PROMPT_MINUTES, getPromptRate } from './explain-prompts.ts';
import { fitWork, sumMinutes, takeTurns } from './fit-work.ts';
import { listUnstartedOwnCards } from './new-cards.ts';
import { listPractice, type Practice, practiceRules } from './practice-queue.ts';
import { type Lesson, type Work, getDayWork, selectDuePractice, toLesson, yieldToLessons } from './work.ts';

/** What's left to do at the end of a day. */
interface WorkLeft {
  readonly steps: readonly CourseStep[];
  /** The practice that's due by then, or still waiting for its lesson. */
  readonly practice: readonly Practice[];
  readonly unlearnedConcepts: readonly string[];
}

/** How many quizzes the exam's misses bring back. */
const EXAM_RETAKES = 2;

/** Yields what's left before the first of `days`, and then after each of them. */
export function* forecastDays(collection: Collection, minutes: number, days: readonly StudyDay[]): Generator<WorkLeft> {
  const { studyRows, settings, today } = collection;
  const { newCardsPerDay } = minutes === settings.minutesPerDay ? settings : withChosenMinutes(settings, minutes);
  const { steps, deadline, ...start } = getDayWork(collection);
  let { isPracticeNext, isWorkOverdue, rationedDay } = start;
  let lessons: readonly Lesson[] = steps.filter((step) => !findLastFailure(step, studyRows)).map(toLesson);
  // Tomorrow's list includes today's results.
  let practice = listPractice({ ...collection, today: today + 1 });
  const cards = startCardForecast(collection, newCardsPerDay);
  const known = new Set(studyRows.known);
  const own = countOwnCards(collection);
  const ownCardCount = own.due + Math.min(own.unstarted / days.length, newCardsPerDay);
  const promptMinutes = collection.deck.prompts.length > 0 ? PROMPT_MINUTES * getPromptRate(minutes) : 0;
  const getWorkLeft = (day: StudyDay): WorkLeft => ({
    steps: steps.filter(
      (step) =>
        lessons.some((lesson) => lesson.step === step) ||
        (step.kind === 'check' && practice.some((entry) => entry.kind === 'check' && entry.module === step.module.id)),
    ),
    practice: practice.filter((entry) => entry.dueDay <= day || entry.kind !== 'quiz' || !entry.part.retake),
    unlearnedConcepts: cards.listUnlearnedConcepts(),
  });

  yield getWorkLeft(today);
  for (const day of days) {
    const dayMinutes = day === today ? minutes - countMinutesSpent(collection) : minutes;
    const due = yieldToLessons(selectDuePractice(practice, day, deadline), lessons, day - rationedDay);
    const queue = isPracticeNext ? takeTurns<Work>(due, lessons) : takeTurns<Work>(lessons, due);
    const sureWork = isWorkOverdue ? queue.slice(0, 1) : [];
    const freeMinutes = dayMinutes - sumMinutes(sureWork) - promptMinutes;
    const slots = Math.max(0, Math.floor(freeMinutes / cards.minutesPerCard));
    const ownSlots = Math.floor(Math.min(ownCardCount, slots / (queue.length > 0 ? 4 : 2)));
    const reviewedCount = cards.review(day, slots - ownSlots, known);
    const reviewMinutes = (reviewedCount + ownSlots) * cards.minutesPerCard;
    const done = [...sureWork, ...fitWork(queue.slice(sureWork.length), freeMinutes - reviewMinutes)];

    for (const work of done) {
      if (work.kind === 'lesson' && work.step.kind === 'section') known.add(work.step.section.id);
    }
    lessons = lessons.filter((lesson) => !done.includes(lesson));
    practice = listPracticeAfter(done, practice, known, day);
    const doneLessonCount = done.filter(({ kind }) => kind === 'lesson').length;
    if (done.length > 0) isPracticeNext = doneLessonCount === done.length;
    if (done.some(({ kind }) => kind !== 'lesson' && practiceRules[kind].isRationed)) rationedDay = day;
    isWorkOverdue = done.length === 0;
    yield getWorkLeft(day);
  }
}

/**
 * Every day is assumed to have as many own cards as today, because there can be too many to follow one by one. The
 * counts mustn't depend on the learner's minutes, or accepting a forecast would change it.
 */
const countOwnCards = memoisePerCollection((collection) => {
  const { today } = collection;
  const reviewed = getOwnCardRows(collection).filter((row) => row.reviewDay === today && row.introducedDay !== today);
  const maxSlots = countCardSlots(settingRules.minutesPerDay.most * 60_000);
  const due = reviewed.length + gatherDueCards(collection, today, maxSlots).own.length;
  return { due, unstarted: listUnstartedOwnCards(collection).length };
});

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
  // A retake stands in as a short exam, because any concept may need one.
  const retakes = done.flatMap((work) =>
    work.kind === 'exam' && work.minutes > QUIZ_MINUTES
      ? Array.from({ length: EXAM_RETAKES }, () => ({ ...work, minutes: QUIZ_MINUTES, dueDay: day + 1 }))
      : [],
  );
  return [...waiting, ...retakes].sort((a, b) => a.dueDay - b.dueDay || 0);
}
