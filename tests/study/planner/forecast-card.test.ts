import { expect, test } from 'vitest';
import { answerCard, createForecastCard } from '#study/planner/forecast-card.ts';
import { fsrs } from '#study/scheduling/fsrs.ts';

test.each([0.8, 0.85, 0.95])(
  'at a retention of %d, each answer changes a card’s stability to within a quarter of the scheduler’s',
  (retention) => {
    const results = new Set<boolean>();
    for (let index = 0; index < 20; index++) {
      const card = createForecastCard(undefined, index);
      while (card.dueDay < 90) {
        const { memory, lastDay, dueDay } = card;
        const isRecalled = answerCard(card, dueDay, 1, retention);
        const first = fsrs.next(memory, dueDay - lastDay, isRecalled ? 'good' : 'again');
        // A missed card is asked again in the same review.
        const { stability } = isRecalled ? first : fsrs.next(first, 0, 'good');
        expect(Math.abs(card.memory!.stability / stability - 1)).toBeLessThan(0.25);
        results.add(isRecalled);
      }
    }
    expect(results.size).toBe(2);
  },
);
