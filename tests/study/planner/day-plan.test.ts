/** Tests the review task in the day's plan, using the real course. */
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
  missCards,
  passCourse,
  readPlan,
  postponeCard,
  resetLearner,
  changeSetting,
  studyFor,
  takeOneStep,
  readTaskKinds,
} from '#tests/support/planned-day.ts';

beforeEach(resetLearner);

const readReviewKind = async () => (await readTaskKinds())[0];
const haveBacklog = () => missCards(60).then(() => learner.wait(1));

describe('the review', () => {
  test('isn’t completed by the cards at the end of a section, and stays open if the section is taken first', async () => {
    await learner.finishDay();
    expect(await readTaskKinds()).toEqual(['courseDone']);
    learner.wait(1);
    expect([countDueCards((await learner.day()).collection!), await readReviewKind()]).toEqual([0, 'review']);
    await learner.take((await readPlan()).step!);
    expect(await readReviewKind()).toBe('review');
  });

  test('retries a card whose last grade was Again, including in a filtered review, without reopening its task', async () => {
    await takeOneStep();
    const [missedCard = '', ...otherCards] = await readReviewCards();
    await learner.grade(missedCard, 'review', 'again');
    for (const card of otherCards) await learner.grade(card, 'review');
    const readFilteredEntries = async (from: string) =>
      (await unwrapValue(readFilteredReview(learner.services, `?from=${from}`))).entries;
    expect([await readReviewCards(), await readReviewKind()]).toEqual([[missedCard], 'reviewDone']);
    expect([await readFilteredEntries('core'), await readFilteredEntries('mine')]).toEqual([
      [{ card: missedCard, isNew: false, isRetry: true }],
      [],
    ]);
    for (let minute = 0; minute < 20; minute++) {
      await learner.grade(missedCard, 'review', 'again', { elapsedMs: 60_000 });
    }
    expect([await readReviewCards(), (await learner.day()).remainingCounts.toRetry]).toEqual([[], 1]);
    await learner.grade(missedCard, 'review');
    await learner.check('5.1', 2);
    expect((await learner.day()).remainingCounts.toRetry).toBe(0);
  });

  test.each([
    ['new cards', passCourse],
    ['minutes', haveBacklog],
    ['one card of a text', () => learner.addCard('gaps', '{{c1::One}} and {{c2::two}}')],
  ])('doesn’t replace a postponed card with another when it’s at the limit for %s', async (_limit, prepare) => {
    await prepare();
    const [firstCard, ...otherCards] = await readReviewCards();
    await postponeCard(firstCard!);
    expect((await readReviewCards()).toSorted()).toEqual(otherCards.toSorted());
  });

  test('gets exactly the cards that are listed on the page of a key concept that the learner has kept', async () => {
    await changeSetting('minutesPerDay', 60);
    await learner.log({ kind: 'conceptKept', concept: 'consensus' });
    const listedCards = deck.cards.filter(
      ({ keyConcept, isDeeper, isOutsideMastery }) => keyConcept === 'consensus' && !isDeeper && !isOutsideMastery,
    );
    expect(new Set(await readReviewCards())).toEqual(new Set(listedCards.map(({ id }) => id)));
  });

  test('is completed at the time limit, and the overview says how many more cards are due', async () => {
    await haveBacklog();
    await learner.finishDay();
    const { isDone, remainingCounts } = await learner.day();
    expect([isDone, remainingCounts.due > 0]).toEqual([true, true]);
  });

  test('stays open after one answer, even after an import or after a section is reopened to look something up', async () => {
    await takeOneStep();
    await learner.review(1);
    await learner.log({ kind: 'sectionReached', ...coreSections[0]!, screen: 1 });
    expect(await readReviewKind()).toBe('review');
    await learner.review();
    await importCards({ ...learner.services, newSeed: () => 1 }, numberedCards(30));
    await learner.review(1);
    expect(await readReviewKind()).toBe('review');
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
  ])('with new cards from %s', (_source, addCards) => {
    test('counts down to its last card if they were added on an earlier day', async () => {
      await takeOneStep();
      await learner.review();
      await addCards();
      learner.wait(1);
      await expectCountdown();
    });

    test('counts down to its last card if they were added partway through', async () => {
      await takeOneStep();
      await learner.review(1);
      const cardsBefore = await readReviewCards();
      await addCards();
      expect((await readReviewCards()).length).toBeGreaterThan(cardsBefore.length);
      await expectCountdown(cardsBefore);
    });

    test('stays finished if they were added afterwards, even when one of them is studied or a card is retried', async () => {
      await takeOneStep();
      const [missedCard = '', ...otherCards] = await readReviewCards();
      await learner.grade(missedCard, 'review', 'again');
      for (const card of otherCards) await learner.grade(card, 'review');
      await addCards();
      await learner.grade(missedCard, 'review');
      expect((await learner.day()).remainingCounts.fresh).toBeGreaterThan(0);
      await learner.review(1);
      expect(await readTaskKinds()).toContain('reviewDone');
    });
  });

  test('stays open for a concept that a new learner has kept, after both a card and a section', async () => {
    await learner.log({ kind: 'conceptKept', concept: 'raft' });
    const { length } = await readReviewCards();
    await learner.review(1);
    expect((await readPlan()).open[0]).toMatchObject({ kind: 'review', cards: length - 1 });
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

  test('keeps its new cards until the end when a weekly review is done a day late', async () => {
    await changeSetting('reviewOn', 'monday');
    await studyFor(1, 8);
    const { entries } = getReviewQueue((await learner.day()).collection!);
    await expectCountdown(entries.filter(({ isNew }) => !isNew).map(({ card }) => card));
  });

  test('describes a card that needs a retry as due today for as long as the card is in the queue', async () => {
    await takeOneStep();
    const [missedCard = ''] = await readReviewCards();
    const readDueStatus = async () => {
      const collection = (await learner.day()).collection!;
      return describeDueStatus(collection, collection.rows.get(missedCard)!);
    };
    await learner.grade(missedCard, 'review', 'again');
    expect(await readDueStatus()).toBe('due today');
    await learner.grade(missedCard, 'review');
    expect(await readDueStatus()).toBe('due tomorrow');
  });

  test('doesn’t name the next review’s day while today’s sections can still add cards', async () => {
    await takeOneStep();
    await learner.review();
    expect(describeUpcomingPlan((await learner.day()).collection!)).toBe('');
  });

  test('asks a read lesson’s cards, sure-and-wrong ones, the last misses, the backlog, and then unread cards', async () => {
    const [missed = '', sureAndWrong = '', ...backlog] = deck.cards.slice(-20).map(({ id }) => id);
    for (const id of backlog) await learner.grade(id, 'recall', 'good');
    learner.wait(30);
    await learner.grade(missed, 'review', 'again');
    const prediction = { puzzle: 'any', round: 'one', choice: 'a', isRight: false, confidence: 'sure' } as const;
    await learner.log({ kind: 'roundPredicted', ...prediction, card: sureAndWrong });
    await learner.skip('5.1');
    await learner.check('5.2', 10);
    await learner.read('5.2', 'raft-copies-a-log');
    learner.wait(1);
    const collection = (await learner.day()).collection!;
    const kinds = getReviewQueue(collection).entries.map(({ card, isNew }) => {
      if (isNew) return collection.cards.get(card)!.section === 'raft-copies-a-log' ? 'read' : 'unread';
      return backlog.includes(card) ? 'backlog' : card;
    });
    const order = kinds.filter((kind, index) => kind !== kinds[index - 1]);
    expect(order).toEqual(['read', sureAndWrong, missed, 'backlog', 'unread']);
  });
});

test('a review’s label only says “up to” if its cards fill over half of the time', async () => {
  await takeOneStep();
  const getLabel = async () => describeTask((await readPlan()).open[0]!, (await learner.day()).rows).label;
  expect(await getLabel()).toMatch(/^Review \d+ cards$/);
  await haveBacklog();
  expect(await getLabel()).toMatch(/^Review up to \d+ cards$/);
});
