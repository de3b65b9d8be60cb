import type { CheckBank } from '#content/compiled.ts';
import type { ItemMetadata } from '#content/questions/item.ts';

interface Bank<Asked> {
  readonly items: readonly Asked[];
  readonly extraSteps?: CheckBank['extraSteps'];
}

/** The items that somebody can answer who has played no extra step. */
export const selectMainStepItems = <Asked extends ItemMetadata>({
  items,
  extraSteps = {},
}: Bank<Asked>): readonly Asked[] => items.filter(({ teaches }) => !(teaches in extraSteps));
