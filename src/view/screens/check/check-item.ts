import { arrangeItemChoices } from '#study/assessment/arrange-choices.ts';
import { markResponse } from '#study/assessment/mark.ts';
import { hashText } from '#base/random.ts';
import type { Item } from '#content/questions/item.ts';
import type { CheckAnswer } from '#study/assessment/check-attempt.ts';
import type { CheckRow } from '#study/progress/projections/rows.ts';
import { responseToDraft, emptyAnswerDraft } from '#view/features/item/answer-draft.ts';
import type { OpenItem } from '#view/features/item/open-item.ts';

export interface OpenCheckItem extends OpenItem {
  /**
   * Whether this is an extra question, which the learner can ask for after a wrong answer. It is neither scored nor
   * saved.
   */
  readonly isVariant: boolean;
}

/** The id of the attempt decides how the parts are shuffled, so the item looks the same whenever it is shown again. */
export function createOpenCheckItem(attempt: CheckRow, item: Item, isVariant: boolean): OpenCheckItem {
  const shown = arrangeItemChoices(item, hashText(attempt.attempt));
  return { item, isVariant, shown, draft: emptyAnswerDraft, given: null };
}

/**
 * The options are marked by today's key, so the verdict above them must be too. There is nothing to show if the id now
 * belongs to another kind of question.
 */
export function restoreAnsweredItem(attempt: CheckRow, item: Item, answer: CheckAnswer): OpenCheckItem | undefined {
  // Up to 1.5.0, the drills about linearizable reads offered the same options as hot spots.
  const wasHotSpot = !import.meta.env.WITHOUT_LAB && item.id.startsWith('linearizable-reads/');
  const stored = answer.response;
  const response =
    wasHotSpot && stored.kind === 'hot-spot' && item.kind === 'single' ? { ...stored, kind: item.kind } : stored;
  if (response.kind !== item.kind) return undefined;
  const today = markResponse(item, response);
  const countsAs = answer.isRight ? 'right' : 'wrong';
  const given = today.isRight === answer.isRight ? answer : ({ ...answer, ...today, countsAs } as const);
  return { ...createOpenCheckItem(attempt, item, false), draft: responseToDraft(answer.response), given };
}
