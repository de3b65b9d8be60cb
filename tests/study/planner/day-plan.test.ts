/** The review in the day's plan, on the real course. */
import { beforeEach, describe, expect, test } from 'vitest';
import { describeUpcomingPlan } from '#view/features/day/outlook-text.ts';
import { describeTask } from '#view/features/day/task-labels.ts';
import { countDueCards } from '#study/planner/due-cards.ts';
import { getReviewQueue } from '#study/planner/review.ts';
import { readFilteredReview } from '#device/services/cards/read-filtered-review.ts';
import { describeDueStatus } from '#study/planner/return-days.ts';
import { importCards, numberedCards } from '#tests/support/own-cards.ts';
import { unwrapValue } from '#tests/support/stores.ts';
import {
  readReviewCards,
  coreSections,
  deck,
  expectCountdown,
  learner,
  passCourse,
  readPlan,
  postponeCard,
  resetLearner,
  changeSetting,
  studyFor,
  readTaskKinds,
} from '#tests/support/planned-day.ts';

beforeEach(resetLearner);

describe('the review', () => {
  test('gets no tick for the cards at the end of a section, and stays when the section is taken first', async () => {
    await learner.finishDay();
    expect(await readTaskKinds()).toEqual(['courseDone']);
    learner.wait(1);
    expect([countDueCards((await learner.day()).collection!), await readTaskKinds()]).toEqual([
      0,
      ['review', 'course'],
    ]);
    await learner.take((await readPlan()).step!);
    expect(await readTaskKinds()).toEqual(['review', 'courseDone']);
  });

  test('asks a card again that was left after Again, also in a filter, without opening its task', async () => {
    await studyFor(1);
    const [missed = '', ...others] = await readReviewCards();
    await learner.grade(missed, 'review', 'again');
    for (const card of others) await learner.grade(card, 'review');
    const filtered = async (from: string) =>
      (await unwrapValue(readFilteredReview(learner.services, `?from=${from}`))).entries;
    expect([await readReviewCards(), await readTaskKinds()]).toEqual([[missed], ['reviewDone', 'course']]);
    expect([await filtered('core'), await filtered('mine')]).toEqual([[{ card: missed, isNew: false }], []]);
    await changeSetting('reviewMinutesPerDay', 1);
    expect([await readReviewCards(), (await learner.day()).left.toRetry]).toEqual([[], 1]);
    await learner.grade(missed, 'review');
    await learner.check('5.1', 2);
    expect((await learner.day()).left.toRetry).toBe(0);
  });

  test.each([
    ['new cards', passCourse],
    ['minutes', () => studyFor(6).then(() => changeSetting('reviewMinutesPerDay', 1))],
    ['one card of a text', () => learner.addCard('gaps', '{{c1::One}} and {{c2::two}}')],
  ])('brings no other card for one that is postponed, at the limit of %s', async (_limit, prepare) => {
    await prepare();
    const [first, ...others] = await readReviewCards();
    await postponeCard(first!);
    expect((await readReviewCards()).toSorted()).toEqual(others.toSorted());
  });

  test('gets exactly the cards that the page of a kept key concept lists', async () => {
    await changeSetting('newCardsPerDay', 100);
    await learner.log({ kind: 'conceptKept', concept: 'consensus' });
    const listed = deck.cards.filter(({ keyConcept, isDeeper }) => keyConcept === 'consensus' && !isDeeper);
    expect(new Set(await readReviewCards())).toEqual(new Set(listed.map(({ id }) => id)));
  });

  test('is ticked at the time limit, and the day says how many more cards are due', async () => {
    await studyFor(6);
    await changeSetting('reviewMinutesPerDay', 1);
    await learner.finishDay();
    const { isDone, left } = await learner.day();
    expect([isDone, left.due > 0]).toEqual([true, true]);
  });

  test('is five cards after four days without study, and whole again on the next day', async () => {
    await studyFor(6);
    learner.wait(3);
    expect((await readPlan()).open[0]).toMatchObject({ isPart: false, isWelcome: false });
    learner.wait(1);
    expect((await readPlan()).open[0]).toMatchObject({ cards: 5, isPart: true, isWelcome: true });
    await learner.review(2);
    const [postponed = ''] = await readReviewCards();
    await postponeCard(postponed);
    expect((await readPlan()).open[0]).toMatchObject({ cards: 2, isWelcome: false });
    await learner.review(2);
    expect(await readTaskKinds()).toEqual(['reviewDone', 'course']);
    await learner.grade(postponed, 'recall');
    expect(await readTaskKinds()).toEqual(['reviewDone', 'course']);
    learner.wait(1);
    expect((await readPlan()).open[0]).toMatchObject({ kind: 'review', isPart: false });
  });

  test('is never five cards twice running, or under a deadline', async () => {
    await studyFor(6);
    learner.wait(7);
    await learner.finishDay();
    learner.wait(7);
    expect((await readPlan()).open[0]).toMatchObject({ kind: 'review', isPart: false });
    await studyFor(2);
    learner.wait(7);
    expect((await readPlan()).open[0]).toMatchObject({ isPart: true });
    await changeSetting('readyBy', learner.today() + 60);
    expect((await readPlan()).open[0]).toMatchObject({ kind: 'review', isPart: false });
  });

  test('greets the learner after a long break, even if the visit before it was a short day', async () => {
    await studyFor(6);
    learner.wait(7);
    await learner.finishDay();
    learner.wait(20);
    expect((await readPlan()).open[0]).toMatchObject({ kind: 'review', isPart: false, isWelcome: true });
  });

  test('stays open after one answer, for an import and for a section that was reopened to look something up', async () => {
    await studyFor(1);
    await learner.review(1);
    await learner.log({ kind: 'sectionReached', ...coreSections[0]!, screen: 1 });
    expect(await readTaskKinds()).toEqual(['review', 'course']);
    await learner.review();
    await importCards({ ...learner.services, newSeed: () => 1 }, numberedCards(30));
    await learner.review(1);
    expect(await readTaskKinds()).toEqual(['review', 'course']);
  });

  const extraStep = deck.cards.find((card) => card.extraStep)!.extraStep!;
  describe.each([
    ['a kept concept', () => learner.log({ kind: 'conceptKept', concept: 'raft' })],
    ['the learner', () => learner.addCard('one').then(() => learner.addCard('other'))],
    ['a section', () => learner.read(coreSections[5]!.module, coreSections[5]!.section)],
    ['a skipped module', () => learner.skip('5.3')],
    ['a passed check', () => learner.check('5.3', 10)],
    [
      'an extra step',
      () =>
        learner.log({ kind: 'promptAnswered', prompt: extraStep.replace('#', '#step:'), choice: 'a', isRight: true }),
    ],
    [
      'a puzzle',
      () =>
        learner.log({
          ...{ kind: 'puzzleSolved', puzzle: 'any', round: 'one', rung: 'alone', by: 'moves', hints: 0 },
          ...{ wrongClaims: 0, moves: 1, isClean: true, cards: deck.cards.slice(-2).map(({ id }) => id) },
        }),
    ],
  ])('with new cards from %s', (_source, add) => {
    test('counts down to its last card if they were added on an earlier day', async () => {
      await studyFor(1);
      await learner.finishDay();
      await add();
      learner.wait(1);
      await expectCountdown();
    });

    test('counts down to its last card if they joined halfway', async () => {
      await studyFor(1);
      await learner.review(1);
      const before = await readReviewCards();
      await add();
      expect((await readReviewCards()).length).toBeGreaterThan(before.length);
      await expectCountdown(before);
    });

    test('stays finished if they came after its end, even when one is studied or a card is retried', async () => {
      await studyFor(1);
      const [missed = '', ...others] = await readReviewCards();
      await learner.grade(missed, 'review', 'again');
      for (const card of others) await learner.grade(card, 'review');
      await add();
      await learner.grade(missed, 'review');
      expect((await learner.day()).left.fresh).toBeGreaterThan(0);
      await learner.review(1);
      expect(await readTaskKinds()).toContain('reviewDone');
    });
  });

  test('stays open for a new learner’s kept concept, after a card and after a section', async () => {
    await learner.log({ kind: 'conceptKept', concept: 'raft' });
    await learner.review(1);
    expect((await readPlan()).open[0]).toMatchObject({ kind: 'review', cards: 9 });
    await learner.take((await readPlan()).step!);
    await expectCountdown();
  });

  test('stays open when its last card is reworded, and stays finished when a card gains a blank', async () => {
    await learner.addCard('one', '{{c1::One}} and two');
    await learner.addCard('two');
    await learner.review(1);
    await learner.addCard('two', 'But why?');
    await expectCountdown();
    await learner.addCard('one', '{{c1::One}} and {{c2::two}}');
    expect(await readTaskKinds()).toEqual(['reviewDone']);
  });

  test('keeps its new cards to the end when a weekly one is done a day late', async () => {
    await changeSetting('reviewOn', 'monday');
    await studyFor(1, 8);
    const { entries } = getReviewQueue((await learner.day()).collection!);
    await expectCountdown(entries.filter(({ isNew }) => !isNew).map(({ card }) => card));
  });

  test('says that a card to retry is due today for as long as it lists that card', async () => {
    await studyFor(1);
    const [missed = ''] = await readReviewCards();
    const due = async () => {
      const collection = (await learner.day()).collection!;
      return describeDueStatus(collection, collection.rows.get(missed)!);
    };
    await learner.grade(missed, 'review', 'again');
    expect(await due()).toBe('due today');
    await learner.grade(missed, 'review');
    expect(await due()).toBe('due tomorrow');
  });

  test('doesn’t promise days off while today’s section can still add cards', async () => {
    await studyFor(1);
    await learner.review();
    for (const { card } of (await learner.day()).rows.cardRows) await learner.grade(card, 'recall', 'easy');
    expect(describeUpcomingPlan((await learner.day()).collection!)).toMatch(/^So far, your next review is in \d days/);
  });

  test('starts with two new course cards on a crowded day, but not every day if the time limit is short', async () => {
    await passCourse();
    for (const { id } of deck.cards.slice(0, 60)) await learner.grade(id, 'recall', 'again');
    learner.wait(1);
    const newAt = async () =>
      getReviewQueue((await learner.day()).collection!).entries.flatMap(({ isNew }, index) => (isNew ? index : []));
    expect(await newAt()).toEqual([0, 1]);
    await changeSetting('reviewMinutesPerDay', 5);
    expect(await newAt()).toEqual([]);
    learner.wait(2);
    expect(await newAt()).toEqual([0, 1]);
    await learner.review(1);
    expect(await newAt()).toEqual([0]);
    await learner.review(1);
    expect(await newAt()).toEqual([]);
  });

  test('has no task between two weekly ones, and only a week that was left out is a break', async () => {
    await changeSetting('reviewOn', 'monday');
    await studyFor(1);
    expect(await readTaskKinds()).toEqual(['course']);
    learner.wait(6);
    expect((await readPlan()).open[0]).toMatchObject({ kind: 'review', isWelcome: false });
    learner.wait(7);
    expect((await readPlan()).open[0]).toMatchObject({ isWelcome: true });
  });
});

test('a review only promises “up to” its cards if they fill over half the time', async () => {
  await studyFor(4);
  const getLabel = async () => describeTask((await readPlan()).open[0]!, (await learner.day()).rows).label;
  expect(await getLabel()).toMatch(/^Review \d+ cards$/);
  await changeSetting('reviewMinutesPerDay', 3);
  expect(await getLabel()).toBe('Review up to 9 cards');
});
