import type { ItemResponse } from '#study/assessment/item-kinds.ts';
import type { AnswerForms } from '#study/assessment/response.ts';
import { formatNumberInput } from '#view/ui/controls/number-input.ts';

/** An answer that hasn't been submitted yet. It has the same shape for every kind of item. */
export interface AnswerDraft {
  /** The IDs of the selected options, or of the selected hot spot. */
  readonly chosen: readonly string[];
  /** The step IDs in the learner's order. It's empty until they move a step. */
  readonly order: readonly string[];
  /**
   * For a matching item, maps each pair's ID to the ID of the right-hand side chosen for it. For a cloze item, maps
   * each blank's ID to the chosen option's ID. For a case, has the chosen `sentence` and `question`.
   */
  readonly pairs: Readonly<Record<string, string>>;
  /** The number, exactly as the learner typed it. */
  readonly typed: string;
}

export const emptyAnswerDraft: AnswerDraft = { chosen: [], order: [], pairs: {}, typed: '' };

/** Converts a submitted response back to a draft, so that an answered item can be shown again. */
export function responseToDraft(response: ItemResponse): AnswerDraft {
  const { chosen = [], order = [], matches, filled, value, ...unhandled }: Partial<AnswerForms> = response;
  // If a new form of answer is added, this line won't compile until it's handled here.
  unhandled satisfies Record<string, never>;
  return {
    chosen: [chosen].flat(),
    order,
    pairs: matches ?? filled ?? {},
    typed: value === undefined ? '' : formatNumberInput(value),
  };
}
