/** Tests how an open check attempt copes when a course update removes or moves its questions. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { CheckBank } from '#content/compiled.ts';
import { buildCheck, findNextItem } from '#study/assessment/assessment.ts';
import type { Attempt } from '#study/assessment/attempt.ts';
import { findFollowUpItem } from '#study/assessment/follow-up.ts';
import { replaceRemovedItems } from '#study/assessment/substitutes.ts';
import { scoreCheck, startCheckAttempt } from '#tests/support/attempts.ts';
import { validDrillFamily } from '#tests/authoring/fixture.ts';
import { buildReadingList } from '#study/assessment/reading-list.ts';
import { emptyBank, buildSingleChoiceItem } from './sample-items.ts';

const objectives = ['a', 'b', 'c', 'd'].map((id) => ({ id, text: id }));
const bank: CheckBank = {
  ...emptyBank,
  objectives,
  items: Array.from({ length: 30 }, (_, index) =>
    buildSingleChoiceItem(`item-${index}`, objectives[index % 4]?.id ?? ''),
  ),
};

/**
 * Answers the next `count` items correctly, stopping early if none is left, so a count of 99 answers them all. Removed
 * items are replaced before each answer, as they would be after a reload.
 */
function answerItems(storedAttempt: Attempt, currentBank: CheckBank, count: number): Attempt {
  const check = buildCheck(currentBank);
  const item = count > 0 ? findNextItem(replaceRemovedItems(storedAttempt, check), check) : undefined;
  if (item === undefined || !('objective' in item)) return storedAttempt;
  const correctAnswer = {
    response: { kind: 'single', chosen: 'a' },
    isRight: true,
    score: 1,
    confidence: 'sure',
  } as const;
  return answerItems(
    {
      ...storedAttempt,
      answers: [...storedAttempt.answers, { ...correctAnswer, item: item.id, objective: item.objective }],
    },
    currentBank,
    count - 1,
  );
}

test('an open check still has ten questions and can be passed, whichever questions and objectives an update changes', async () => {
  const itemSubsets = fc.subarray([...bank.items], { maxLength: 20 });
  await fc.assert(
    fc.property(
      fc.nat(),
      fc.nat(9),
      itemSubsets,
      fc.boolean(),
      (seed, answeredCount, removedItems, hasNewObjective) => {
        const updatedBank: CheckBank = {
          ...bank,
          items: bank.items.filter((item) => !removedItems.includes(item)),
          objectives: [...bank.objectives, ...(hasNewObjective ? [{ id: 'new', text: 'new' }] : [])],
        };
        const finishedAttempt = answerItems(
          answerItems(startCheckAttempt(bank, seed), bank, answeredCount),
          updatedBank,
          99,
        );
        expect(scoreCheck(finishedAttempt)).toMatchObject({ right: 10, of: 10, passed: true });
        expect(new Set(finishedAttempt.answers.map(({ item }) => item)).size).toBe(10);
      },
    ),
    { seed: 24 },
  );
});

test('a check still has ten questions after another release has substituted some of them', () => {
  const newAttempt = startCheckAttempt(bank, 1);
  const otherReleaseBank: CheckBank = {
    ...bank,
    items: bank.items.filter(({ id }) => !newAttempt.items.slice(0, 3).includes(id)),
  };
  const openAttempt = answerItems(newAttempt, otherReleaseBank, 9);
  expect(replaceRemovedItems(openAttempt, buildCheck(bank)).items).toHaveLength(10);
  expect(scoreCheck(answerItems(openAttempt, bank, 99))).toMatchObject({ right: 10, of: 10 });
});

test('a substitute has the same objective as the question it replaces, and doesn’t change after a reload', async () => {
  const fiveObjectives = ['a', 'b', 'c', 'd', 'e'].map((id) => ({ id, text: id }));
  const items = Array.from({ length: 40 }, (_, index) =>
    buildSingleChoiceItem(`item-${index}`, fiveObjectives[index % 5]?.id ?? ''),
  );
  const originalBank: CheckBank = { ...bank, objectives: fiveObjectives, items };
  const listSortedObjectives = (ids: readonly string[]) =>
    ids.map((id) => items.find((item) => item.id === id)?.objective ?? '').toSorted();
  await fc.assert(
    fc.property(
      fc.nat(),
      fc.nat(9),
      fc.subarray([0, 1, 2, 3, 4, 5, 6, 7, 8, 9]),
      (seed, answeredCount, removedIndexes) => {
        const newAttempt = startCheckAttempt(originalBank, seed);
        const removedIds = removedIndexes.map((index) => newAttempt.items[index]);
        const updatedBank: CheckBank = { ...originalBank, items: items.filter(({ id }) => !removedIds.includes(id)) };
        const openAttempt = answerItems(newAttempt, originalBank, answeredCount);
        const askedIds = answerItems(openAttempt, updatedBank, 99).answers.map(({ item }) => item);
        expect(listSortedObjectives(askedIds)).toEqual(listSortedObjectives(newAttempt.items));
        expect(askedIds).toEqual(replaceRemovedItems(openAttempt, buildCheck(updatedBank)).items);
      },
    ),
    { seed: 24 },
  );
});

test('one miss does not fail an open check if an update moves its other questions to other objectives', async () => {
  const objectiveIds = fc.constantFrom('a', 'b', 'c', 'd', 'new');
  await fc.assert(
    fc.property(fc.nat(), fc.array(objectiveIds, { minLength: 30, maxLength: 30 }), (seed, newObjectiveIds) => {
      const openAttempt = answerItems(startCheckAttempt(bank, seed), bank, 1);
      const attemptWithMiss = {
        ...openAttempt,
        answers: openAttempt.answers.map((answer) => ({ ...answer, isRight: false })),
      };
      const updatedBank: CheckBank = {
        ...bank,
        items: bank.items.map((item, index) => ({ ...item, objective: newObjectiveIds[index] ?? '' })),
        objectives: [...objectives, { id: 'new', text: 'new' }],
      };
      expect(scoreCheck(answerItems(attemptWithMiss, updatedBank, 99))).toMatchObject({
        right: 9,
        of: 10,
        passed: true,
      });
    }),
    { seed: 24 },
  );
});

const EXTRA_STEP = 'locks#fine-print';
const families = ['a', 'b', 'c', 'd', 'a'].map((objective, index) => ({
  ...validDrillFamily(),
  id: `family-${index}`,
  objective,
}));

/** Returns the bank after an update has moved these questions, and every drill, to an extra step. */
const moveToExtraStep = (ids: readonly string[]): CheckBank => ({
  ...bank,
  items: bank.items.map((item) => (ids.includes(item.id) ? { ...item, teaches: EXTRA_STEP } : item)),
  drills: families.map((family) => ({ ...family, teaches: EXTRA_STEP, extraStep: EXTRA_STEP, isPracticeOnly: true })),
  extraSteps: { [EXTRA_STEP]: EXTRA_STEP },
  places: { [EXTRA_STEP]: 'Locks' },
});

test('an attempt with five drills can still be passed and keeps its score, wherever its questions have moved', async () => {
  const ids = bank.items.map(({ id }) => id);
  const newAttempt: Attempt = {
    ...startCheckAttempt(bank, 0),
    // A drill's ID is `<family>/<level>/<seed>`.
    items: [...ids.slice(0, 5), ...families.map(({ id }) => `${id}/2/7`)],
  };
  const idSubsets = fc.subarray(ids, { maxLength: 9 });
  await fc.assert(
    fc.property(
      fc.nat(9),
      idSubsets,
      idSubsets,
      fc.subarray(families),
      (answeredCount, extraStepItemIds, deeperItemIds, keptFamilies) => {
        const bankWithExtraSteps = moveToExtraStep(extraStepItemIds);
        // A question that moves to a deeper section leaves the check's bank, just like a retired one.
        const updatedBank: CheckBank = {
          ...bankWithExtraSteps,
          items: bankWithExtraSteps.items.filter(({ id }) => !deeperItemIds.includes(id)),
          drills: bankWithExtraSteps.drills.filter(({ id }) => keptFamilies.some((family) => family.id === id)),
          objectives: objectives.slice(1),
        };
        const originalBank = { ...bank, drills: families };
        const finishedAttempt = answerItems(answerItems(newAttempt, originalBank, answeredCount), updatedBank, 99);
        expect(scoreCheck(finishedAttempt)).toMatchObject({ right: 10, of: 10, passed: true });
        const substituteIds = finishedAttempt.answers
          .map(({ item }) => item)
          .filter((id) => !newAttempt.items.includes(id));
        expect(substituteIds.filter((id) => extraStepItemIds.includes(id))).toEqual([]);
        const storedAttempt = {
          ...answerItems(newAttempt, originalBank, 99),
          result: { right: 10, of: 10, passed: true, at: 1 },
        };
        expect(replaceRemovedItems(storedAttempt, buildCheck(updatedBank))).toEqual(storedAttempt);
      },
    ),
    { seed: 24 },
  );
});

test('new checks, follow-up questions and the reading list all exclude material taught by extra steps', () => {
  const extraStepItemIds = bank.items.slice(10).map(({ id }) => id);
  const bankWithExtraSteps = moveToExtraStep(extraStepItemIds);
  const missedItem = bank.items[0]!;
  const updatedBank: CheckBank = {
    ...bankWithExtraSteps,
    drills: bankWithExtraSteps.drills.map((family) => ({ ...family, cards: [missedItem.card] })),
  };
  const attempt = startCheckAttempt(updatedBank, 1);
  expect(attempt.items.toSorted()).toEqual(bank.items.slice(0, 10).map(({ id }) => id));
  expect(findFollowUpItem(missedItem, attempt, buildCheck(updatedBank), new Set(), new Set())).toBeUndefined();
  const unreadSections = updatedBank.items.map(({ teaches }) => ({ id: teaches.split('#')[0]!, title: '' }));
  const olderAttempt = answerItems({ ...attempt, items: extraStepItemIds.slice(0, 10) }, updatedBank, 99);
  expect(
    buildReadingList(
      { ...olderAttempt, answers: olderAttempt.answers.map((answer) => ({ ...answer, isRight: false })) },
      buildCheck(updatedBank),
      unreadSections,
    ),
  ).toEqual([]);
});
