import { cleanup, render, screen } from '@testing-library/preact';
import { expect, test } from 'vitest';
import { getCaseRetryPath } from '#view/features/cases/case-links.ts';
import { WeakestIdeas } from '#view/features/weak-ideas/weakest-ideas.tsx';
import { deck, learner, passCourse, readOffers, resetLearner } from '#tests/support/planned-day.ts';

/** Returns the path of the button that practises the ideas, if there is one. */
async function readButtonPath(): Promise<string | null | undefined> {
  cleanup();
  render(<WeakestIdeas collection={(await learner.day()).collection!} heading="h2" isPrimary />);
  return document.querySelector('[data-primary]')?.getAttribute('href');
}

test('a weak spot only has a button while it has a miss that hasn’t been practised today', async () => {
  await resetLearner();
  await passCourse();
  const caseId = await learner.answerCase(() => false);
  const { section } = deck.cases.find(({ id }) => id === caseId)!;
  await learner.set('readyBy', learner.today());
  expect(await readButtonPath()).toBeUndefined();
  screen.getByText(/^Practised today/);
  expect(await readOffers()).not.toContain('weakIdeas');

  learner.wait(1);
  await learner.set('readyBy', learner.today());
  expect(await readButtonPath()).toBe(getCaseRetryPath(caseId));
  expect(await readOffers()).toContain('weakIdeas');

  const card = deck.cards.find((candidate) => candidate.section === section)!;
  // A miss outside a review can be practised at once, although a right answer can't clear it until tomorrow.
  await learner.grade(card.id, 'recall', 'again');
  expect(await readButtonPath()).toContain(`?pick=${card.id}&`);
  await learner.grade(card.id, 'review');
  expect(await readButtonPath()).toBe(getCaseRetryPath(caseId));
  await learner.answerCase();
  expect(await readButtonPath()).toBeUndefined();
  screen.getByText(/^Practised today/);
  learner.wait(1);
  expect(await readButtonPath()).toContain(`?pick=${card.id}&`);
});
