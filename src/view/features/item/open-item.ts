import type { ArrangedChoices } from '#study/assessment/item-rules.ts';
import type { ItemResponse } from '#study/assessment/item-kinds.ts';
import type { Confidence, MarkResult } from '#study/assessment/response.ts';
import type { Item } from '#content/questions/item.ts';
import type { AnswerDraft } from './answer-draft.ts';

/** A submitted answer and its mark. `confidence` is `null` for a question that doesn't ask for it. */
export interface SubmittedAnswer extends MarkResult {
  readonly response: ItemResponse;
  readonly confidence: Confidence | null;
  /**
   * How a stored answer was marked at the time. It's only set if the question has since been corrected, and the same
   * answer now gets a different mark.
   */
  readonly countsAs?: 'right' | 'wrong';
}

/** The item that's on screen, with the learner's answer so far. */
export interface OpenItem<Asked = Item> {
  readonly item: Asked;
  /** The item's choices, in the order in which they're displayed. */
  readonly shown: ArrangedChoices;
  readonly draft: AnswerDraft;
  /** The submitted answer, or `null` until there is one. */
  readonly given: SubmittedAnswer | null;
}

/** The learner's progress on a question, as plain data. The seed determines how its choices are shuffled. */
export interface QuestionProgress extends Pick<OpenItem, 'draft' | 'given'> {
  readonly seed: number;
}
