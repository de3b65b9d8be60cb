/** What the device keeps of a visit to a check: the question on the screen, with what the learner has entered there. */
import type { CheckRow } from '#study/progress/projections/rows.ts';
import { computeContentDigest } from '#device/services/device/visits.ts';
import { emptyAnswerDraft } from '#view/features/item/answer-draft.ts';
import { restoreAnsweredItem, createOpenCheckItem, type OpenCheckItem } from './check-item.ts';
import { findCheckItem, type CheckState } from './check-state.ts';

export interface CheckVisit extends Pick<OpenCheckItem, 'isVariant' | 'draft' | 'given'> {
  readonly attempt: string;
  /** How many answers the attempt had. If it has more by now, the learner has gone on elsewhere. */
  readonly answered: number;
  readonly item: string;
  /** Tells whether the question has been edited since. */
  readonly digest: string;
  readonly variantsSeen: readonly string[];
}

/** `undefined` while there is no question, or while the learner only looks at an earlier answer. */
export function toCheckVisit({ attempt, attempts, open, variantsSeen }: CheckState): CheckVisit | undefined {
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

export const isVisitForAttempt = (
  attempt: CheckRow | null | undefined,
  visit: CheckVisit | undefined,
): visit is CheckVisit =>
  visit !== undefined && attempt?.attempt === visit.attempt && attempt.answers.length === visit.answered;

/** Goes back to the question of the visit. Of a question that has changed, only a typed number is left. */
export function restoreCheckVisit(state: CheckState, visit: CheckVisit | undefined): CheckState {
  const { attempt, open } = state;
  if (!attempt || !open || !isVisitForAttempt(attempt, visit)) return state;
  const item = findCheckItem(state, visit.item);
  if (!item) return state;
  const { isVariant, draft, given } = visit;
  const restored = { ...state, variantsSeen: new Set(visit.variantsSeen) };
  const answer = attempt.answers.find((each) => each.item === item.id);
  if (answer && !isVariant) return { ...restored, open: restoreAnsweredItem(attempt, item, answer) ?? open };
  if (!isVariant && item.id !== open.item.id) return state;
  const work =
    computeContentDigest(item) === visit.digest
      ? { draft, given }
      : { draft: { ...emptyAnswerDraft, typed: draft.typed } };
  return { ...restored, open: { ...createOpenCheckItem(attempt, item, isVariant), ...work } };
}
