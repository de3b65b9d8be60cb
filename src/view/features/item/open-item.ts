import type { ArrangedChoices } from '#study/assessment/item-rules.ts';
import type { ItemResponse } from '#study/assessment/item-kinds.ts';
import type { Confidence, MarkResult } from '#study/assessment/response.ts';
import type { Item } from '#content/questions/item.ts';
import type { AnswerDraft } from './answer-draft.ts';

/** An answer that the learner has given. `confidence` is `null` for a question that does not ask for it. */
export interface SubmittedAnswer extends MarkResult {
  readonly response: ItemResponse;
  readonly confidence: Confidence | null;
  /** How a stored answer was marked, if the question has been corrected since and marks it differently today. */
  readonly countsAs?: 'right' | 'wrong';
}

/** The item on the screen. */
export interface OpenItem {
  readonly item: Item;
  readonly shown: ArrangedChoices;
  readonly draft: AnswerDraft;
  readonly given: SubmittedAnswer | null;
}

/** What a learner has done in a question, as plain data. The seed decides how its parts are shuffled. */
export interface QuestionProgress extends Pick<OpenItem, 'draft' | 'given'> {
  readonly seed: number;
}
