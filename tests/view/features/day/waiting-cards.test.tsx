import { cleanup, screen } from '@testing-library/preact';
import { beforeEach, expect, test } from 'vitest';
import { cardsScreen } from '#view/screens/cards/cards-screen.tsx';
import { practiseScreen } from '#view/screens/practise/practise-screen.tsx';
import { fakeServices, renderScreen } from '#tests/support/fake-services.tsx';
import { content, deck, learner, missCards, resetLearner } from '#tests/support/planned-day.ts';

beforeEach(resetLearner);

/** Expects the text on Practise, on Flashcards, and in the empty list of today's cards. */
async function expectEveryScreenToSay(text: string): Promise<void> {
  const services = { ...fakeServices(content), ...learner.services };
  await renderScreen(practiseScreen, {}, services);
  expect(await screen.findByText(text)).toBeTruthy();
  for (const path of ['/cards/', '/cards/?show=due']) {
    cleanup();
    history.replaceState(null, '', path);
    await renderScreen(cardsScreen, {}, services);
    expect(await screen.findByText(`${text}.`)).toBeTruthy();
  }
}

test('a screen that says that the review is over also counts the cards that are still due', async () => {
  await learner.set('minutesPerDay', 5);
  await missCards(40);
  learner.wait(1);
  await learner.finishDay();
  const { due } = (await learner.day()).remainingCounts;
  await expectEveryScreenToSay(`${due} more cards due`);
});

test('a screen that says that the review is over also counts the cards to retry', async () => {
  await learner.grade(deck.cards[0]!.id, 'review', 'again');
  await expectEveryScreenToSay('1 missed card left');
});
