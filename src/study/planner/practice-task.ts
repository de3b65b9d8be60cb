/** Decides how much of the practice queue the day asks for. `docs/internals/today.md` describes the rules. */
import { QUIZ_MINUTES, countExamItems, estimateExamMinutes } from '#study/assessment/quiz-size.ts';
import { EXAM_TOPIC } from '#study/progress/course/quiz-history.ts';
import { PUZZLE_MINUTES } from '#study/progress/mastery/puzzle-part.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';
import type { Collection } from './collection.ts';
import { countDaysLeft } from './deadline-pace.ts';
import type { Deadline } from './deadline.ts';
import { type Practice, findFirstPracticeDay, listDuePractice } from './practice-queue.ts';
import { getLastVisit } from './recent-days.ts';
import { getLastReviewDay, isWeekly } from './rhythm.ts';

export interface PracticeTask {
  readonly kind: 'practice';
  readonly practice: Practice;
  /** Anything else that's required today. */
  readonly morePractice: readonly Practice[];
  readonly minutes: number;
}

export interface PracticeDone {
  readonly kind: 'practiceDone';
  /** What the learner finished or put off today. It has at least one entry. */
  readonly handled: readonly Practice[];
}

/** Returns the practice entry in the list of tasks, or `null` if nothing is asked for. */
export function buildPracticeTask(
  collection: Collection,
  deadline: Deadline | null,
): PracticeTask | PracticeDone | null {
  const { studyRows, today } = collection;
  const isHandled = ({ topic, isFinishedToday }: Practice): boolean =>
    isFinishedToday ||
    (studyRows.practice?.postponed ?? []).some((entry) => entry.topic === topic && entry.day === today);
  const required = selectRequiredPractice(collection, deadline, isHandled);
  const open = required.filter((entry) => !isHandled(entry));
  const [practice, ...morePractice] = open;
  if (!practice) return required.length > 0 ? { kind: 'practiceDone', handled: required } : null;
  const minutes = open.reduce((sum, entry) => sum + estimatePracticeMinutes(entry), 0);
  return { kind: 'practice', practice, morePractice, minutes };
}

export function estimatePracticeMinutes(practice: Practice): number {
  if (practice.kind === 'exam') return estimateExamMinutes(practice.itemCount);
  return practice.kind === 'quiz' ? QUIZ_MINUTES : PUZZLE_MINUTES;
}

/**
 * A weekly review's day and a deadline's last quarter ask for everything that's due. Any other day asks for one entry,
 * and is satisfied with whichever the learner picks.
 */
function selectRequiredPractice(
  collection: Collection,
  deadline: Deadline | null,
  isHandled: (practice: Practice) => boolean,
): readonly Practice[] {
  const due = listDuePractice(collection);
  const queue = due.length > 0 || deadline ? due : listFirstExam(collection);
  if (isWeekly(collection.settings, collection.today)) return isWeeklyPracticeDay(collection) ? queue : [];
  if (deadline?.isLastQuarter) {
    const covered = due.filter(({ concept }) => deadline.module === null || deadline.module.id === concept.module);
    // The exam waits for a day of its own, unless only two study days are left: one for it, and one for its rechecks.
    const hasTimeToWait = countDaysLeft(collection.settings, collection.today) > 2;
    const exam = deadline.module || (covered.length > 0 && hasTimeToWait) ? [] : listExam(collection, deadline.setDay);
    if (covered.length + exam.length > 0) return [...covered, ...exam];
  }
  return queue.some(isHandled) ? queue.filter(isHandled) : queue.slice(0, 1);
}

/** That's the review day or, if the learner missed it, their next visit. */
function isWeeklyPracticeDay({ settings, studyRows, today }: Collection): boolean {
  const reviewDay = getLastReviewDay(settings, today);
  return reviewDay === today || getLastVisit(studyRows.days, today) < reviewDay;
}

/** Without a deadline the exam is optional, so it stops being a task once the learner has put it off. */
function listFirstExam(collection: Collection): readonly Practice[] {
  const { studyRows, today } = collection;
  const wasPutOff = studyRows.practice?.postponed?.some(({ topic, day }) => topic === EXAM_TOPIC && day !== today);
  return wasPutOff ? [] : listExam(collection, -Infinity);
}

/** The exam is due from the day after the last lesson, unless it has been taken since `firstCountedDay`. */
function listExam(collection: Collection, firstCountedDay: StudyDay): readonly Practice[] {
  const { deck, studyRows, today } = collection;
  const itemCount = countExamItems(deck.masteryGoals);
  const examDays = studyRows.quizHistory.results.filter(({ topic }) => topic === EXAM_TOPIC).map(({ day }) => day);
  const dueDay = Math.max(
    ...deck.masteryGoals.filter(({ hasQuiz }) => hasQuiz).map((concept) => findFirstPracticeDay(concept, collection)),
  );
  const wasTaken = examDays.some((day) => day >= firstCountedDay && day !== today);
  if (itemCount === 0 || dueDay > today || wasTaken) return [];
  return [{ kind: 'exam', topic: EXAM_TOPIC, itemCount, dueDay, isFinishedToday: examDays.includes(today) }];
}
