/** One attempt at a check, a quiz, the exam or a case: its questions, its answers so far and its result. */
import type { StudyDay } from '#study/scheduling/study-day.ts';
import type { ItemResponse } from './item-kinds.ts';
import type { Confidence } from './response.ts';

export interface AttemptAnswer {
  /** The item's ID. */
  readonly item: string;
  /** A case has none. */
  readonly objective?: string;
  /** In a concept's quiz or the exam, the key concept that the question was drawn for. */
  readonly keyConcept?: string | undefined;
  readonly response: ItemResponse;
  readonly isRight: boolean;
  readonly score: number;
  /** Only a check asks for this. */
  readonly confidence: Confidence | null;
}

export interface Score {
  /** The number of correct answers. */
  readonly right: number;
  /** The total number of answers. */
  readonly of: number;
  /** Always false if there's no pass mark. */
  readonly passed: boolean;
}

export interface Attempt {
  /** The attempt's ID. */
  readonly attempt: string;
  /** The IDs of the questions, in the order in which they're asked. */
  readonly items: readonly string[];
  /** Those of `items` that are cases. They come last, and aren't part of an exam's score. */
  readonly cases?: readonly string[] | undefined;
  /** The answers that count, one for each item. */
  readonly answers: readonly AttemptAnswer[];
  readonly startedAt: number;
  /** `null` if the attempt is open or abandoned. `at` is the time at which it was finished. */
  readonly result: (Score & { readonly at: number }) | null;
}

export interface DatedAttempt extends Attempt {
  /** The study day on which it was finished or, until then, started. */
  readonly day: StudyDay;
  /** Set if this result doesn't count, because another tab or device did at least as well. */
  readonly isOutscored?: true;
}

/** A pass beats a fail, and then more correct answers win. */
export const isBetterScore = (a: Score, b: Score): boolean => (a.passed === b.passed ? a.right > b.right : a.passed);

/**
 * Returns the latest attempt if it's unfinished. Pass the attempts at one assessment, newest first.
 *
 * An unfinished attempt counts as abandoned once a later one has started. No event records that, because finishing it
 * would count as a failure. If another device does finish the attempt, its result counts.
 */
export const findOpenAttempt = <Row extends Attempt>([latestAttempt]: readonly Row[]): Row | undefined =>
  latestAttempt?.result === null ? latestAttempt : undefined;

/**
 * Returns the attempt to compare this one with, which is the last result that counted before it. An outscored result
 * isn't compared with any. `attempts` must be newest first.
 */
export function findPreviousAttempt(
  attempt: DatedAttempt,
  attempts: readonly DatedAttempt[],
): DatedAttempt | undefined {
  if (attempt.isOutscored) return undefined;
  const earlierAttempts = attempts.slice(attempts.findIndex((row) => row.attempt === attempt.attempt) + 1);
  return earlierAttempts.find(({ result, isOutscored }) => result && !isOutscored);
}

/** Lists the IDs of the items that aren't cases. */
export const listQuestionIds = ({ items, cases = [] }: Attempt): readonly string[] =>
  items.filter((id) => !cases.includes(id));

export const hasAnswerTo = ({ answers }: Attempt, itemId: string): boolean =>
  answers.some(({ item }) => item === itemId);

/** On one device, each item is answered once, and nothing is answered after the result. */
export const acceptsAnswerTo = (attempt: Attempt, itemId: string): boolean =>
  attempt.result === null && !hasAnswerTo(attempt, itemId);

export function computeScore(answers: readonly { readonly isRight: boolean }[], passMark: number | null): Score {
  const right = answers.filter(({ isRight }) => isRight).length;
  return { right, of: answers.length, passed: passMark !== null && right >= passMark };
}
