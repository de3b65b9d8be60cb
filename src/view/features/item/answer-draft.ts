import type { ItemResponse } from '#study/assessment/item-kinds.ts';
import type { AnswerForms } from '#study/assessment/response.ts';
import { formatNumberInput } from '#view/ui/controls/number-input.ts';

/** An answer while it is being put together. It has the same shape for every kind of item. */
export interface AnswerDraft {
  /** The ids of the chosen options, or of the one spot that was chosen. */
  readonly chosen: readonly string[];
  /** The steps in the order in which the learner put them, or none until the first one is moved. */
  readonly order: readonly string[];
  /**
   * Maps each left side to the pair whose right side was chosen for it, or each blank to its option. All of them are
   * ids.
   */
  readonly pairs: Readonly<Record<string, string>>;
  /** The number, exactly as the learner typed it. */
  readonly typed: string;
}

export const emptyAnswerDraft: AnswerDraft = { chosen: [], order: [], pairs: {}, typed: '' };

/** Turns an answer back into a draft, so that an answered item can be shown again. */
export function responseToDraft(response: ItemResponse): AnswerDraft {
  const { chosen = [], order = [], matches, filled, value, ...unhandled }: Partial<AnswerForms> = response;
  // A new form of answer does not compile until it has its part in the draft.
  unhandled satisfies Record<string, never>;
  return {
    chosen: [chosen].flat(),
    order,
    pairs: matches ?? filled ?? {},
    typed: value === undefined ? '' : formatNumberInput(value),
  };
}
