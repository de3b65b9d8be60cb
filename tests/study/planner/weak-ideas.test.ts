import { beforeEach, expect, test } from 'vitest';
import { selectPairToRetry } from '#study/assessment/cases/case-draw.ts';
import { emptyQuestionHistory } from '#study/assessment/start-attempt.ts';
import { buildPickedReview, pickCardsForIdeas } from '#study/planner/picked-review.ts';
import { findCaseToRetry, listWeakIdeas, listWeakestIdeas } from '#study/planner/weak-ideas.ts';
import { changeSetting, deck, learner, passCourse, readOffers, resetLearner } from '#tests/support/planned-day.ts';

const readCollection = async () => (await learner.day()).collection!;
const readMisses = async () =>
  listWeakIdeas(await readCollection()).map(({ section, misses }) => [section.id, ...misses.map(({ kind }) => kind)]);
const listCards = (section: string) => deck.cards.filter((card) => card.section === section).map(({ id }) => id);

const [[item, link]] = Object.entries(deck.questionLinks) as [[string, { module: string; card: string }]];
const questionSection = deck.cards.find(({ id }) => id === link.card)!.section;
const missedCase = deck.cases[0]!;
const answerCase = (id: string, isRight: boolean) =>
  learner.log({
    kind: 'caseAnswered',
    topic: 'case',
    attempt: `${id}-${learner.today()}-${isRight}`,
    case: id,
    response: { kind: 'case', filled: { sentence: 'any' } },
    isRight,
  });

beforeEach(async () => {
  await resetLearner();
  await passCourse();
});

test.each([
  ['card', questionSection, (isRight: boolean) => learner.grade(link.card, 'review', isRight ? 'good' : 'again')],
  [
    'question',
    questionSection,
    (isRight: boolean) => learner.log({ kind: 'questionAnswered', item, ...link, isRight }),
  ],
  ['case', missedCase.section, (isRight: boolean) => answerCase(missedCase.id, isRight)],
])('a missed %s makes its idea weak until it’s right on a later day', async (kind, section, answer) => {
  await answer(false);
  await answer(true);
  learner.wait(1);
  expect(await readMisses()).toEqual([[section, kind]]);
  await answer(true);
  expect(await readMisses()).toEqual([]);
});

test('a case that was missed twice can be tried again on a later day, and its twin clears it', async () => {
  const selectCases = async () => {
    const collection = await readCollection();
    const history = { ...emptyQuestionHistory, caseRecords: collection.studyRows.practice!.cases! };
    const offeredId = findCaseToRetry(collection, [missedCase.section])?.id;
    return [offeredId, selectPairToRetry(deck.cases, missedCase.id, history, learner.today()).length];
  };
  await answerCase(missedCase.id, false);
  learner.wait(1);
  await answerCase(missedCase.id, false);
  expect(await selectCases()).toEqual([undefined, deck.cases.length]);
  learner.wait(1);
  expect(await selectCases()).toEqual([missedCase.id, 2]);
  await answerCase(missedCase.twin.id, true);
  expect(await readMisses()).toEqual([]);
});

test('a question and the card that it graded are one miss, and suspending the card removes it', async () => {
  await learner.log({ kind: 'questionAnswered', item, ...link, isRight: false });
  await learner.grade(link.card, 'review', 'again');
  expect(await readMisses()).toEqual([[questionSection, 'question']]);
  await learner.log({ kind: 'cardSuspended', card: link.card });
  expect(await readMisses()).toEqual([]);
});

test('the three ideas with the most misses are practised, misses first, and getting them right clears them', async () => {
  const missCounts = { 'slow-or-dead': 1, 'raft-copies-a-log': 3, 'locks-that-expire': 2, 'data-that-merges': 4 };
  const missedIds = Object.entries(missCounts).flatMap(([section, count]) => listCards(section).slice(0, count));
  for (const id of Object.keys(missCounts).flatMap(listCards)) {
    await learner.grade(id, 'recall', missedIds.includes(id) ? 'again' : 'good');
  }
  learner.wait(1);
  const collection = await readCollection();
  const ideas = listWeakestIdeas(collection);
  expect(ideas.map(({ section }) => section.id)).toEqual([
    'data-that-merges',
    'raft-copies-a-log',
    'locks-that-expire',
  ]);
  const cards = pickCardsForIdeas(collection, ideas);
  expect([cards.length, new Set(cards.slice(0, 9))]).toEqual([12, new Set(missedIds.slice(1))]);
  for (const { card } of buildPickedReview(collection, [...cards, 'no-such-card']).entries) {
    await learner.grade(card, 'review');
  }
  expect(await readMisses()).toEqual([['slow-or-dead', 'card']]);
});

test('once a deadline’s steps are done, the weakest ideas are the first offer', async () => {
  await learner.grade(link.card, 'recall', 'again');
  expect(await readOffers()).not.toContain('weakIdeas');
  await changeSetting('readyBy', learner.today() + 7);
  expect((await readOffers())[0]).toBe('weakIdeas');
});
