import { beforeEach, expect, test } from 'vitest';
import { getActionAfterSection } from '#view/features/day/next-action.tsx';
import { createDailyLearner, type DailyLearner } from '#tests/support/daily-learner.ts';
import { createPinnedContent } from '#tests/support/pinned-course.ts';

const content = createPinnedContent();
const deck = await content.deck();
const raftCards = (section: string) =>
  deck.cards
    .filter((card) => card.section === section && card.keyConcept === 'raft' && !card.isDeeper)
    .map(({ id }) => id);
const logCards = raftCards('raft-copies-a-log');
const commitCards = raftCards('what-counts-as-committed');

let learner: DailyLearner;
let forgotten: readonly string[];

beforeEach(async () => {
  forgotten = [];
  learner = await createDailyLearner(content, (row, today) =>
    row && forgotten.includes(row.card) && row.lastDay !== today ? 'again' : 'good',
  );
  for (const module of ['5.1', '5.2']) await learner.check(module, 10);
  for (const card of [...logCards, ...commitCards]) await learner.grade(card, 'review');
});

const findOffer = async () => (await learner.day()).offers.find((offer) => offer.kind === 'redo');

/** Misses the cards on each of the next days, and finishes those days. */
async function miss(cards: readonly string[], days = 2): Promise<void> {
  forgotten = cards;
  for (let day = 0; day < days; day++) {
    learner.wait(1);
    for (const card of cards) {
      for (const grade of ['again', 'good'] as const) await learner.grade(card, 'review', grade);
    }
    await learner.finishDay();
  }
}

test('the first offer is the section that teaches most of a concept’s twice-missed cards', async () => {
  await miss([logCards[0]!, ...commitCards.slice(0, 2)]);
  expect((await learner.day()).offers[0]).toMatchObject({
    kind: 'redo',
    section: { id: 'what-counts-as-committed' },
    missedCards: 3,
  });
});

test.each([
  ['one card, however often', () => miss(logCards.slice(0, 1), 5)],
  ['cards that were missed on one day', () => miss(logCards, 1)],
  ['cards that were recalled since', () => miss(logCards.slice(0, 2)).then(() => miss([], 1))],
  [
    'a suspended card',
    () => miss(logCards.slice(0, 2)).then(() => learner.log({ kind: 'cardSuspended', card: logCards[0]! })),
  ],
  ['a day with an open task', () => miss(logCards).then(() => learner.wait(1))],
])('nothing is offered for %s', async (_what, prepare) => {
  await prepare();
  expect(await findOffer()).toBeUndefined();
});

test('a redo leaves the day finished, and rests all sections for three days and its own for fourteen', async () => {
  const cards = [...logCards.slice(0, 3), ...commitCards.slice(0, 2)];
  await miss(cards);
  await learner.read('5.2', (await findOffer())!.section.id);
  expect(getActionAfterSection(await learner.day(), 'raft-copies-a-log', true)).toMatchObject({
    label: 'Done for today',
  });
  const offered = [];
  for (let day = 0; day <= 14; day++) {
    offered.push((await findOffer())?.section.id);
    await miss(cards, 1);
  }
  expect(offered).toEqual([
    ...Array<undefined>(3).fill(undefined),
    ...Array<string>(11).fill('what-counts-as-committed'),
    'raft-copies-a-log',
  ]);
});
