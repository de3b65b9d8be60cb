import { beforeEach, expect, test } from 'vitest';
import { getActionAfterSection } from '#view/features/day/next-action.tsx';
import { createDailyLearner, type DailyLearner } from '#tests/support/daily-learner.ts';
import { createPinnedContent } from '#tests/support/pinned-course.ts';
import { listWeakIdeas } from '#study/planner/weak-ideas.ts';

const content = createPinnedContent();
const deck = await content.deck();
const listRaftCards = (section: string) =>
  deck.cards
    .filter((card) => card.section === section && card.keyConcept === 'raft' && !card.isDeeper)
    .map(({ id }) => id);
const logCards = listRaftCards('raft-copies-a-log');
const commitCards = listRaftCards('what-counts-as-committed');

let learner: DailyLearner;
let forgottenCards: readonly string[];

beforeEach(async () => {
  forgottenCards = [];
  // The learner misses each of `forgottenCards` on the day's first try, and gets everything else correct.
  learner = await createDailyLearner(content, (row, today) =>
    row && forgottenCards.includes(row.card) && row.lastDay !== today ? 'again' : 'good',
  );
  for (const module of ['5.1', '5.2']) await learner.check(module, 10);
  for (const card of [...logCards, ...commitCards]) await learner.grade(card, 'review');
});

const findRedoOffer = async () => (await learner.day()).offers.flat().find((offer) => offer.kind === 'redo');

/** On each of the next `days` days, misses the cards, gets them correct on the retry and finishes the day. */
async function missCards(cards: readonly string[], days = 2): Promise<void> {
  forgottenCards = cards;
  for (let day = 0; day < days; day++) {
    learner.wait(1);
    for (const card of cards) {
      for (const grade of ['again', 'good'] as const) await learner.grade(card, 'review', grade);
    }
    await learner.finishDay();
  }
}

test('the first offer is to redo the section of the weakest idea', async () => {
  await missCards([logCards[0]!, ...commitCards.slice(0, 2)]);
  expect((await learner.day()).offers[0]?.[0]).toMatchObject({
    kind: 'redo',
    section: { id: 'what-counts-as-committed' },
  });
});

test('a redo is offered after its module’s check is failed, while the course continues in another module', async () => {
  learner = await createDailyLearner(content, (row, today) =>
    row && logCards.includes(row.card) && row.lastDay !== today ? 'again' : 'good',
  );
  await learner.skip('5.2');
  await learner.check('5.2', 6);
  await missCards(logCards);
  const { plan, offers } = await learner.day();
  expect(plan.step?.module.id).toBe('5.3');
  expect(offers[0]?.[0]).toMatchObject({ kind: 'redo', section: { id: 'raft-copies-a-log' } });
});

test.each([
  ['one card, however often', () => missCards(logCards.slice(0, 1), 5)],
  ['three cards that were missed on one day', () => missCards(logCards.slice(0, 3), 1)],
  ['cards that were recalled since', () => missCards(logCards.slice(0, 2)).then(() => missCards([], 1))],
  [
    'a suspended card',
    () => missCards(logCards.slice(0, 2)).then(() => learner.log({ kind: 'cardSuspended', card: logCards[0]! })),
  ],
  ['a day with an open task', () => missCards(logCards).then(() => learner.wait(1))],
])('no redo is offered for %s', async (_description, prepare) => {
  await prepare();
  expect(await findRedoOffer()).toBeUndefined();
});

test('a redo leaves the day finished, and is only offered again for new misses', async () => {
  const cards = logCards.slice(0, 2);
  await missCards(cards);
  await learner.read('5.2', 'raft-copies-a-log');
  expect(getActionAfterSection(await learner.day(), 'raft-copies-a-log', true)).toMatchObject({
    label: 'Done for today',
  });
  expect(await findRedoOffer()).toBeUndefined();
  learner.wait(30);
  // The misses are still open, because the two cards are put off.
  for (const card of cards) await learner.log({ kind: 'cardBuried', card, until: learner.today() + 1 });
  await learner.finishDay();
  expect(listWeakIdeas((await learner.day()).collection!)).toHaveLength(1);
  expect(await findRedoOffer()).toBeUndefined();
  await missCards(cards, 1);
  expect(await findRedoOffer()).toMatchObject({ section: { id: 'raft-copies-a-log' } });
});
