import type { CheckBank } from '#content/compiled.ts';
import type { ItemMetadata } from '#content/questions/item.ts';

interface Bank<Question> {
  readonly items: readonly Question[];
  readonly extraSteps?: CheckBank['extraSteps'];
}

/** Returns the items that a learner can answer without having done any extra steps. */
export const selectMainStepItems = <Question extends ItemMetadata>({
  items,
  extraSteps = {},
}: Bank<Question>): readonly Question[] => items.filter(({ teaches }) => !(teaches in extraSteps));
