import type { ComponentChildren, VNode } from 'preact';
import { formatCount } from '#base/plural.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { announce } from '#view/ui/layout/live-region.tsx';
import type { CardsModel } from './cards-model.ts';
import styles from './cards-screen.module.css';

interface SelectionBarProps {
  readonly model: CardsModel;
  /** Actions for the whole list, which are hidden while the learner is selecting. */
  readonly children?: ComponentChildren;
}

/** The row above the cards, with their count and the buttons for selecting them. */
export function SelectionBar({ model, children }: SelectionBarProps): VNode {
  const { matchingCards, selectedIds, targetCards: selectedCards } = model;
  const areAllSelected = selectedCards.value.length === matchingCards.value.length;
  const toggleAll = () =>
    (selectedIds.value = new Set(areAllSelected ? [] : matchingCards.value.map(({ card }) => card.id)));
  return (
    <div class={`row ${styles.bar}`}>
      <h2>
        {selectedIds.value
          ? `${selectedCards.value.length} of ${matchingCards.value.length} selected`
          : formatCount(matchingCards.value.length, 'card')}
      </h2>
      {!selectedIds.value && children}
      {selectedIds.value && (
        <Button variant="quiet" onClick={toggleAll}>
          {areAllSelected ? 'None' : 'All'}
        </Button>
      )}
      <Button key="mode" variant="quiet" onClick={() => toggleSelecting(model)}>
        {selectedIds.value ? 'Cancel' : 'Select'}
      </Button>
    </div>
  );
}

export function toggleSelecting({ selectedIds }: CardsModel): void {
  selectedIds.value = selectedIds.value ? null : new Set();
  announce(selectedIds.value ? 'Each card now has a checkbox.' : 'Selection cleared.');
}
