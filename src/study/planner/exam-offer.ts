import type { KeyConceptSummary } from '#content/compiled.ts';
import { countExamItems } from '#study/assessment/quiz-size.ts';
import { EXAM_TOPIC, findExamResult, findTodaysResult } from '#study/progress/course/quiz-history.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';
import type { StudyRows } from './collection.ts';
import type { Deadline } from './deadline.ts';
import { isRevising } from './revision-offers.ts';

export interface ExamOffer {
  readonly itemCount: number;
}

/** Suggests the final exam, if the course has one, from the last check until the learner has finished an attempt. */
export function findExamOffer(
  keyConcepts: readonly KeyConceptSummary[],
  { isCoursePassed, quizHistory }: Pick<StudyRows, 'isCoursePassed' | 'quizHistory'>,
): ExamOffer | undefined {
  const itemCount = countExamItems(keyConcepts);
  return itemCount > 0 && isCoursePassed && !findExamResult(quizHistory) ? { itemCount } : undefined;
}

/** While the learner revises for a deadline on the whole course, suggests the exam on any day that hasn't had one. */
export function findExamRetakeOffer(
  keyConcepts: readonly KeyConceptSummary[],
  { quizHistory }: Pick<StudyRows, 'quizHistory'>,
  deadline: Deadline | null,
  today: StudyDay,
): ExamOffer | undefined {
  const itemCount = countExamItems(keyConcepts);
  const isTakenToday = findTodaysResult(quizHistory, EXAM_TOPIC, today) !== undefined;
  return itemCount > 0 && isRevising(deadline) && !deadline.module && !isTakenToday ? { itemCount } : undefined;
}
