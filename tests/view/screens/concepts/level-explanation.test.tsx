// @vitest-environment happy-dom
import { render } from '@testing-library/preact';
import { expect, test } from 'vitest';
import { getConceptCards } from '#study/planner/concept-cards.ts';
import { computeConceptLevels } from '#study/progress/memory/concept-level.ts';
import { LevelExplanation } from '#view/screens/concepts/level-explanation.tsx';
import { createDailyLearner } from '#tests/support/daily-learner.ts';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { withManyCards } from '#tests/support/many-cards.ts';

const content = fixtureContent(withManyCards(12));
const cards = getConceptCards(await content.deck(), 'crossing');

/**
 * Recalls every card after each interval, misses the first `missCount` cards, waits `daysLater` days, and returns the
 * text that explains the concept's level.
 */
async function renderExplanationAfter(intervalsInDays: readonly number[], missCount: number, daysLater = 0) {
  const learner = await createDailyLearner(content);
  for (const days of intervalsInDays) {
    learner.wait(days);
    for (const { id } of cards) await learner.grade(id, 'review');
  }
  for (const { id } of cards.slice(0, missCount)) await learner.grade(id, 'review', 'again');
  learner.wait(daysLater);
  const level = computeConceptLevels((await learner.day()).collection!).get('crossing')!;
  return render(<LevelExplanation level={level} />).container.textContent;
}

// Columns: what the next level needs, the days to wait before each review, the cards missed at the end, and the text.
test.each([
  [
    'time',
    [0, 3],
    0,
    /10 of the last 10 .*12 of its 12 main cards for at least 2 days.*Strong:Remember 6 .* 10 days.*none/,
  ],
  ['recalls', [0, 7, 14], 3, /7 of the last 10 .*9 of its 12 .*Strong:Recall at least 8 of the last 10[^.]*\.[^.]*\.$/],
  ['nothing', [0, 7, 14], 2, /at least 21 days.*highest level.*fewer than 8 of the last 10/],
])('a concept whose next level needs %s says so', async (_requirement, intervalsInDays, missCount, expectedText) => {
  expect(await renderExplanationAfter(intervalsInDays, missCount)).toMatch(expectedText);
});

test('a fading concept’s explanation has no numbers, because its answers are old', async () => {
  expect(await renderExplanationAfter([0, 3], 0, 365)).toMatch(/^\D+stops fading\D+$/);
});
