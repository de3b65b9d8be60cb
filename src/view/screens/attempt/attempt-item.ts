import { arrangeItemChoices } from '#study/assessment/arrange-choices.ts';
import { markResponse } from '#study/assessment/mark.ts';
import { hashText } from '#base/random.ts';
import type { Item } from '#content/questions/item.ts';
import type { CaseItem } from '#content/questions/case.ts';
import { findItemBank, type Assessment, type AttemptItem } from '#study/assessment/assessment.ts';
import { convertStoredResponse } from '#study/progress/old-formats/hot-spot-answers.ts';
import type { Attempt, AttemptAnswer } from '#study/assessment/attempt.ts';
import { responseToDraft, emptyAnswerDraft } from '#view/features/item/answer-draft.ts';
import type { OpenItem } from '#view/features/item/open-item.ts';
import { getParagraphPath } from '#view/features/reading/paragraph-path.ts';

export interface OpenAttemptItem<Asked = AttemptItem> extends OpenItem<Asked> {
  /**
   * Whether this is an extra question, which the learner can ask for after a wrong answer. Its answer is neither
   * scored nor saved.
   */
  readonly isVariant: boolean;
}

export const isOpenCase = (open: OpenAttemptItem): open is OpenAttemptItem<CaseItem> => open.item.kind === 'case';

export const isOpenQuestion = (open: OpenAttemptItem): open is OpenAttemptItem<Item> => open.item.kind !== 'case';

/**
 * Returns an item that's ready to be answered. Its choices are shuffled with the attempt's ID as the seed, so it looks
 * the same every time it's shown in that attempt.
 */
export function createOpenAttemptItem<Asked extends AttemptItem>(
  attempt: Attempt,
  item: Asked,
  isVariant: boolean,
): OpenAttemptItem<Asked> {
  const arrangedChoices = arrangeItemChoices(item, hashText(attempt.attempt));
  return { item, isVariant, shown: arrangedChoices, draft: emptyAnswerDraft, given: null };
}

/**
 * Reopens an item with its stored answer. Returns `undefined` if the ID now belongs to a different kind of question.
 */
export function restoreAnsweredItem<Asked extends AttemptItem>(
  attempt: Attempt,
  item: Asked,
  answer: AttemptAnswer,
): OpenAttemptItem<Asked> | undefined {
  const response = convertStoredResponse(item, answer.response);
  if (response === undefined) return undefined;
  // The answer key may have changed since. The options are shown with the current key, so mark the answer again to make
  // the verdict agree with them. If the verdict changes, `countsAs` keeps the one that was scored.
  const currentMark = markResponse(item, response);
  const countsAs = answer.isRight ? 'right' : 'wrong';
  const submittedAnswer =
    currentMark.isRight === answer.isRight ? answer : ({ ...answer, ...currentMark, countsAs } as const);
  return {
    ...createOpenAttemptItem(attempt, item, false),
    draft: responseToDraft(answer.response),
    given: submittedAnswer,
  };
}

/** Returns the path of the paragraph that teaches the item. */
export const getLessonPath = ({ id, teaches }: Item, assessment: Assessment): string =>
  getParagraphPath(teaches, findItemBank(id, assessment)?.module.id ?? '');
