import type { CheckBank } from '#content/compiled.ts';
import type { ItemMetadata } from '#content/questions/item.ts';

interface Bank<BankItem> {
  readonly items: readonly BankItem[];
  /** Maps each `teaches` reference that points to an optional ("extra") step to that step's log key. */
  readonly extraSteps?: CheckBank['extraSteps'];
}

/**
 * Drops the items that are taught in a lesson's optional ("extra") steps. An item's `teaches` refers to the step or
 * paragraph that teaches its answer.
 */
export const selectMainStepItems = <BankItem extends ItemMetadata>({
  items,
  extraSteps = {},
}: Bank<BankItem>): readonly BankItem[] => items.filter(({ teaches }) => !(teaches in extraSteps));
