import type { ItemAnswer } from '#study/assessment/item-kinds.ts';
import type { ItemOf } from '#content/questions/item.ts';
import { OrderList } from '#view/ui/answers/order-list.tsx';
import type { ItemRenderer } from '../item-renderer.ts';
import { renderOptions } from './one-option.tsx';

export const orderingRenderer: ItemRenderer<ItemOf<'ordering'>, ItemAnswer<'ordering'>> = {
  Answer: ({ item: { steps }, shown, draft, onChange, isAnswered, labelledBy }) => (
    <OrderList
      labelledBy={labelledBy}
      steps={renderOptions(steps, shown)}
      order={draft.order.length > 0 ? draft.order : shown.parts.map(({ id }) => id)}
      onReorder={(order) => onChange({ order })}
      right={isAnswered ? steps.map(({ id }) => id) : undefined}
    />
  ),
  getCorrectAnswer: ({ steps }) => steps.map(({ text }, index) => `${index + 1}. ${text}`),
  reasons: ({ steps }, { order }) => ({
    mistakes: [],
    corrections: steps.filter(({ id }, index) => order[index] !== id).map(({ text, why }) => `${text}: ${why}`),
  }),
  // There's no answer until a step has been moved, because the steps never start in the correct order.
  draftToAnswer: ({ order }, { steps }) => (order.length === steps.length ? { order } : undefined),
};
