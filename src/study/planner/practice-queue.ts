/**
 * Lists the quizzes and puzzles that are due. The queue is the one from the start of the day, so that nothing the
 * learner does today can add to it and reopen a finished day.
 */
import type { MasteryGoal, MasteryPuzzle } from '#content/compiled.ts';
import { findSolvedDay } from '#study/progress/course/puzzle-progress.ts';
import { getConceptTopic, isTakenToday } from '#study/progress/course/quiz-history.ts';
import { findSectionDoneDay } from '#study/progress/course/section-done-day.ts';
import { computeQuizPart, endOfWait, type QuizPart } from '#study/progress/mastery/quiz-part.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';
import type { Collection } from './collection.ts';

interface QueueEntry {
  /** Identifies the entry in the log when it's put off. */
  readonly topic: string;
  readonly dueDay: StudyDay;
  readonly isFinishedToday: boolean;
}

export type ConceptPractice = QueueEntry & { readonly concept: MasteryGoal } &
  /** `part` is the quiz as it stood this morning. */
  ({ readonly kind: 'quiz'; readonly part: QuizPart } | { readonly kind: 'puzzle'; readonly puzzle: MasteryPuzzle });

export type Practice = ConceptPractice | (QueueEntry & { readonly kind: 'exam'; readonly itemCount: number });

/** Returns what's due, longest wait first. Putting an entry off sends it behind everything that's due the next day. */
export function listDuePractice(collection: Collection): readonly ConceptPractice[] {
  const { deck, studyRows, today } = collection;
  const getQueuePosition = ({ topic, dueDay }: ConceptPractice): number => {
    const postponement = studyRows.practice?.postponed?.find((entry) => entry.topic === topic);
    return postponement && postponement.day >= dueDay ? Math.min(postponement.day, today) + 1.5 : dueDay;
  };
  return deck.masteryGoals
    .flatMap((concept) => {
      const firstDay = findFirstPracticeDay(concept, collection);
      return [findQuiz(concept, firstDay, collection), findPuzzle(concept, firstDay, collection)];
    })
    .filter((entry): entry is ConceptPractice => entry !== undefined && entry.dueDay <= today)
    .sort((a, b) => getQueuePosition(a) - getQueuePosition(b));
}

/** Returns the day after the concept's lesson was done, or `Infinity` if it isn't done or there's no lesson. */
export function findFirstPracticeDay({ lesson }: MasteryGoal, { studyRows, today }: Collection): StudyDay {
  const doneDays = lesson.map((section) => findSectionDoneDay(studyRows, section) ?? Infinity);
  const lastDay = lesson.length > 0 ? Math.max(...doneDays) : Infinity;
  return lastDay === Infinity ? Infinity : endOfWait(lastDay, 1, today);
}

/** From `firstDay` on, a quiz is due if it hasn't been taken, on the day after a failure, and for a recheck. */
function findQuiz(concept: MasteryGoal, firstDay: StudyDay, collection: Collection): ConceptPractice | undefined {
  const { studyRows, today } = collection;
  const { quizHistory } = studyRows;
  const earlierResults = quizHistory.results.filter(({ day }) => day !== today);
  const part = computeQuizPart(concept, { ...quizHistory, results: earlierResults }, today);
  if (!part) return undefined;
  const retakeDay = part.recheck?.dueDay ?? (part.result ? endOfWait(part.result.day, 1, today) : 0);
  const topic = getConceptTopic(concept.id);
  const isFinishedToday = isTakenToday(quizHistory, topic, today);
  return { kind: 'quiz', concept, part, topic, dueDay: Math.max(firstDay, retakeDay), isFinishedToday };
}

/** From `firstDay` on, a puzzle is due until one of the concept's core puzzles is solved. */
function findPuzzle(concept: MasteryGoal, firstDay: StudyDay, collection: Collection): ConceptPractice | undefined {
  const { studyRows, today } = collection;
  const solvedDays = concept.puzzles.map((puzzle) => findSolvedDay(puzzle, studyRows.puzzles));
  if (solvedDays.some((day) => day !== undefined && day !== today)) return undefined;
  const puzzle = concept.puzzles[Math.max(0, solvedDays.indexOf(today))];
  const isFinishedToday = solvedDays.includes(today);
  return (
    puzzle && { kind: 'puzzle', concept, puzzle, topic: `puzzle-${concept.id}`, dueDay: firstDay, isFinishedToday }
  );
}
