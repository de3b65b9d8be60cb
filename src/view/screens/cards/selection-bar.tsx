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

export function SelectionBar({ model, children }: SelectionBarProps): VNode {
  const { found, ticked, chosen } = model;
  const isAll = chosen.value.length === found.value.length;
  const tickAll = () => (ticked.value = new Set(isAll ? [] : found.value.map(({ card }) => card.id)));
  return (
    <div class={`row ${styles.bar}`}>
      <h2>
        {ticked.value
          ? `${chosen.value.length} of ${found.value.length} selected`
          : formatCount(found.value.length, 'card')}
      </h2>
      {!ticked.value && children}
      {ticked.value && (
        <Button variant="quiet" onClick={tickAll}>
          {isAll ? 'None' : 'All'}
        </Button>
      )}
      <Button key="mode" variant="quiet" onClick={() => toggleSelecting(model)}>
        {ticked.value ? 'Cancel' : 'Select'}
      </Button>
    </div>
  );
}

export function toggleSelecting({ ticked }: CardsModel): void {
  ticked.value = ticked.value ? null : new Set();
  announce(ticked.value ? 'Each card now has a checkbox.' : 'Selection cleared.');
}
