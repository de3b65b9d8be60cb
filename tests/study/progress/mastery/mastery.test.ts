import { beforeEach, describe, expect, test } from 'vitest';
import type { Deck, DeckCard } from '#content/compiled.ts';
import { buildFilteredReview } from '#study/planner/filtered-review.ts';
import { pickCardsForConcept } from '#study/planner/picked-review.ts';
import { buildReview } from '#study/planner/review.ts';
import { isCardLearned } from '#study/progress/mastery/cards-part.ts';
import { computeMastery, findNextPart, findPart } from '#study/progress/mastery/mastery.ts';
import { deck, learner, resetLearner } from '#tests/support/planned-day.ts';
import { listPractice } from '#study/planner/practice-queue.ts';
import type { Grade } from '#study/scheduling/memory.ts';

const concept = deck.masteryGoals.find(({ id }) => id === 'latency')!;
const cards = deck.cards.filter(({ keyConcept, isDeeper }) => keyConcept === concept.id && !isDeeper);
const neededCount = Math.ceil(cards.length * 0.75);

const readMastery = async () =>
  computeMastery((await learner.day()).collection!).find((mastery) => mastery.concept.id === concept.id)!;
const readDoneParts = async () => (await readMastery()).parts.filter(({ isDone }) => isDone).map(({ kind }) => kind);
const readCardsPart = async () => findPart(await readMastery(), 'cards');
const recall = async (chosenCards = cards) => {
  for (const { id } of chosenCards) await learner.grade(id, 'review', 'good');
};
async function masterConcept(chosenCards = cards) {
  await learner.skip(concept.module);
  await recall();
  learner.wait(1);
  await recall(chosenCards);
  await learner.quiz(concept.id);
  await learner.solve(concept.puzzles[0]!);
}

beforeEach(resetLearner);

test('every key concept of our course has all four parts, and starts with none done', async () => {
  const concepts = computeMastery((await learner.day()).collection!);
  expect(concepts.map(({ status, parts }) => [status, parts.map(({ kind, isDone }) => isDone || kind)])).toEqual(
    Array.from({ length: 10 }, () => ['notStarted', ['lesson', 'cards', 'quiz', 'puzzle']]),
  );
});

test('a concept is mastered with the parts that it has', async () => {
  await learner.skip(concept.module);
  const collection = (await learner.day()).collection!;
  const { hasQuiz: _hasQuiz, ...conceptWithoutQuiz } = concept;
  const masteryGoals = [{ ...conceptWithoutQuiz, puzzles: [] }];
  expect(computeMastery({ ...collection, deck: { ...deck, cards: [], masteryGoals } })).toMatchObject([
    { status: 'mastered', parts: [{ kind: 'lesson' }] },
  ]);
});

test.each([
  ['reading', async () => Promise.all(concept.lesson.map((section) => learner.read(concept.module, section)))],
  ['skipping', () => learner.skip(concept.module)],
  ['passing the check', () => learner.check(concept.module, 8)],
])('%s completes the lesson', async (_way, complete) => {
  await complete();
  expect(await readDoneParts()).toEqual(['lesson']);
});

describe('the cards', () => {
  test.each([
    ['on its first day', 'good good', false],
    ['first on a later day', 'again | hard', true],
    ['only on a retry', 'good | again good', false],
    ['before some misses', 'good | good again | again', true],
  ])('a card that’s right %s (%s) is learned: %s', async (_when, grades, isLearned) => {
    const { id } = cards[0]!;
    for (const grade of grades.split(' ')) {
      if (grade === '|') learner.wait(1);
      else await learner.grade(id, 'review', grade as Grade);
    }
    expect(isCardLearned((await learner.day()).collection!.rows.get(id))).toBe(isLearned);
  });

  test('a reset takes a learned card back', async () => {
    await masterConcept();
    for (const { id } of cards) await learner.log({ kind: 'cardReset', card: id });
    await recall();
    expect(await readCardsPart()).toMatchObject({ isDone: false, learnedCount: 0 });
  });

  test('three quarters of the unsuspended ones complete the part', async () => {
    await recall();
    learner.wait(1);
    await recall(cards.slice(0, neededCount - 1));
    expect(await readCardsPart()).toMatchObject({ isDone: false, learnedCount: neededCount - 1, neededCount });
    for (const { id } of cards.slice(neededCount)) await learner.log({ kind: 'cardSuspended', card: id });
    expect(await readCardsPart()).toMatchObject({ isDone: true, cardCount: neededCount });
  });
});

describe('a concept that’s only just mastered stays so', () => {
  const learnedCards = cards.slice(0, neededCount);
  const otherCards = deck.cards.filter((card) => !learnedCards.includes(card));
  const addedCards = learnedCards.map((card) => ({ ...card, id: `new-${card.id}` }));
  const tombstones = learnedCards.map(({ id }) => ({ id, kind: 'card', reason: '', keyConcept: concept.id }) as const);
  const editCards = (edit: Partial<DeckCard>) => [...otherCards, ...learnedCards.map((card) => ({ ...card, ...edit }))];
  beforeEach(() => masterConcept(learnedCards));

  test.each<[string, Partial<Deck>]>([
    ['revised', { cards: editCards({ rev: '9.0' }) }],
    ['made optional', { cards: editCards({ isDeeper: true }) }],
    ['replaced', { cards: [...otherCards, ...addedCards], tombstones }],
    [
      'added to',
      { cards: [...deck.cards, ...addedCards.map((card) => ({ ...card, isOutsideMastery: true as const }))] },
    ],
  ])('when its cards are %s', async (_change, changes) => {
    const masteries = computeMastery({ ...(await learner.day()).collection!, deck: { ...deck, ...changes } });
    expect(masteries.find((mastery) => mastery.concept === concept)?.status).toBe('mastered');
  });

  test('when its cards are suspended, even if they’re all that it has', async () => {
    for (const { id } of cards) await learner.log({ kind: 'cardSuspended', card: id });
    const masteryGoals = [{ id: concept.id, name: concept.name, module: concept.module, lesson: [], puzzles: [] }];
    const masteries = computeMastery({ ...(await learner.day()).collection!, deck: { ...deck, masteryGoals } });
    expect(masteries).toMatchObject([{ status: 'mastered', parts: [{ kind: 'cards' }] }]);
  });
});

test('a concept’s unseen cards can be studied even when the day’s review has no time left for them', async () => {
  await learner.log({ kind: 'settingChanged', name: 'minutesPerDay', value: 5 });
  await learner.skip(concept.module);
  learner.wait(1);
  await learner.review();
  const cardIds = cards.map(({ id }) => id);
  const collection = (await learner.day()).collection!;
  expect(buildReview(collection).entries).toEqual([]);
  const { entries } = buildFilteredReview(collection, new Set(cardIds), 0);
  expect(entries.filter(({ isNew }) => isNew).length).toBeGreaterThan(0);
});

test('a concept isn’t started by its cards or its puzzle, and a perfect exam doesn’t pass its quiz', async () => {
  await recall();
  await learner.solve(concept.puzzles[0]!);
  await learner.quiz(undefined);
  expect((await readMastery()).status).toBe('notStarted');
  await learner.quiz(concept.id, () => false);
  await learner.quiz(undefined);
  expect([(await readMastery()).status, await readDoneParts()]).toEqual(['started', ['puzzle']]);
});

test('a failed quiz comes back the next day, and a passed one leaves the practice for good', async () => {
  const findQuiz = async () =>
    listPractice((await learner.day()).collection!).find(({ topic }) => topic === 'quiz-latency');
  await learner.skip(concept.module);
  await learner.quiz(concept.id, () => false);
  expect(findNextPart(await readMastery())?.kind).not.toBe('quiz');
  learner.wait(1);
  expect(await findQuiz()).toMatchObject({ dueDay: learner.today() });
  await learner.quiz(concept.id);
  for (const days of [1, 1, 40, -400]) {
    learner.wait(days);
    expect(await findQuiz()).toBeUndefined();
    await learner.quiz(concept.id, () => false);
    await learner.quiz(undefined, () => false);
  }
});

describe('a mastered concept needs a refresh', () => {
  beforeEach(() => masterConcept());
  const pickCards = async () => pickCardsForConcept((await learner.day()).collection!, concept.id);
  const half = cards.slice(0, Math.ceil(cards.length / 2));

  test('once half of its cards are over two weeks overdue, until they’re reviewed', async () => {
    const { rows } = (await learner.day()).collection!;
    const dueDays = cards.map(({ id }) => rows.get(id)!.dueDay!).toSorted((a, b) => a - b);
    learner.wait(dueDays[half.length - 1]! + 14 - learner.today());
    expect([(await readMastery()).needsRefresh, await pickCards()]).toEqual([false, []]);
    learner.wait(1);
    expect(await readMastery()).toMatchObject({ status: 'mastered', needsRefresh: true });
    for (const id of await pickCards()) await learner.grade(id, 'review', 'good');
    expect((await readMastery()).needsRefresh).toBe(false);
  });

  test('while half of its cards are often missed, and its button reviews those', async () => {
    for (const missedCards of [half, half.slice(1), half.slice(0, 1)]) {
      expect((await readMastery()).needsRefresh).toBe(false);
      for (const { id } of missedCards) await learner.grade(id, 'review', 'again');
      learner.wait(1);
    }
    expect(await readMastery()).toMatchObject({ status: 'mastered', needsRefresh: true });
    expect(await pickCards()).toEqual(half.map(({ id }) => id));
  });
});
