/** What the device saves about an attempt: the question on screen, and whatever the learner has entered there. */
import type { Attempt } from '#study/assessment/attempt.ts';
import { computeContentDigest } from '#device/services/browser/visits.ts';
import { emptyAnswerDraft } from '#view/features/item/answer-draft.ts';
import { restoreAnsweredItem, createOpenAttemptItem, type OpenAttemptItem } from './attempt-item.ts';
import { findAttemptItem, type AttemptState } from './attempt-state.ts';

export interface AttemptVisit extends Pick<OpenAttemptItem, 'isVariant' | 'draft' | 'given'> {
  /** The attempt's ID. */
  readonly attempt: string;
  /** How many answers the attempt had. If it has more now, the learner has continued it elsewhere. */
  readonly answered: number;
  /** The ID of the question on screen. */
  readonly item: string;
  /** A hash of the question, to detect whether it has been edited since. */
  readonly digest: string;
  readonly variantsSeen: readonly string[];
}

/**
 * Returns the visit to save, or `undefined` if no question is open or the learner is only looking at an earlier answer.
 */
export function toAttemptVisit({ attempt, attempts, open, variantsSeen }: AttemptState): AttemptVisit | undefined {
  if (!attempt || !open || attempt.attempt !== attempts?.[0]?.attempt) return undefined;
  const { item, isVariant, draft, given } = open;
  if (given && !isVariant && attempt.answers.at(-1)?.item !== item.id) return undefined;
  return {
    attempt: attempt.attempt,
    answered: attempt.answers.length,
    item: item.id,
    digest: computeContentDigest(item),
    isVariant,
    draft,
    given,
    variantsSeen: [...variantsSeen],
  };
}

/** Whether the visit was saved for this attempt, and no answers have been added since. */
export const isVisitForAttempt = (
  attempt: Attempt | null | undefined,
  visit: AttemptVisit | undefined,
): visit is AttemptVisit =>
  visit !== undefined && attempt?.attempt === visit.attempt && attempt.answers.length === visit.answered;

/**
 * Reopens the visit's question, if the visit still matches the attempt. If the question has been edited since, the
 * saved input is discarded, except for a typed number.
 */
export function restoreAttemptVisit(state: AttemptState, visit: AttemptVisit | undefined): AttemptState {
  const { attempt, open } = state;
  if (!attempt || !open || !isVisitForAttempt(attempt, visit)) return state;
  const item = findAttemptItem(state, visit.item);
  if (!item) return state;
  const { isVariant, draft, given } = visit;
  const restoredState = { ...state, variantsSeen: new Set(visit.variantsSeen) };
  const answer = attempt.answers.find((storedAnswer) => storedAnswer.item === item.id);
  // The learner was reading the feedback on a submitted answer.
  if (answer && !isVariant) return { ...restoredState, open: restoreAnsweredItem(attempt, item, answer) ?? open };
  // The saved input is for a different question from the one that's open now.
  if (!isVariant && item.id !== open.item.id) return state;
  const savedInput =
    computeContentDigest(item) === visit.digest
      ? { draft, given }
      : { draft: { ...emptyAnswerDraft, typed: draft.typed } };
  return { ...restoredState, open: { ...createOpenAttemptItem(attempt, item, isVariant), ...savedInput } };
}
