import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { CheckBank } from '#content/compiled.ts';
import type { CheckRow } from '#study/progress/projections/rows.ts';
import {
  findNextItem,
  getAttemptResult,
  startAttempt,
  findFollowUpItem,
  addCheckAnswer,
  replaceRemovedItems,
} from '#study/assessment/check-attempt.ts';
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

/** Answers `count` items rightly. The attempt is read anew before each, as after a reload. */
function answer(stored: CheckRow, from: CheckBank, count: number): CheckRow {
  const item = count > 0 ? findNextItem(replaceRemovedItems(stored, from), from) : undefined;
  if (item === undefined) return stored;
  const given = { response: { kind: 'single', chosen: 'a' }, isRight: true, score: 1, confidence: 'sure' } as const;
  return answer(addCheckAnswer(stored, { ...given, item: item.id, objective: item.objective }), from, count - 1);
}

test('an open check still has ten questions and can be passed, whichever questions and objectives an update changes', () => {
  const retired = fc.subarray([...bank.items], { maxLength: 20 });
  fc.assert(
    fc.property(fc.nat(), fc.nat(9), retired, fc.boolean(), (seed, answered, gone, hasNewObjective) => {
      const updated: CheckBank = {
        ...bank,
        items: bank.items.filter((item) => !gone.includes(item)),
        objectives: [...bank.objectives, ...(hasNewObjective ? [{ id: 'new', text: 'new' }] : [])],
      };
      const finished = answer(answer(startAttempt(bank, [], seed, 0), bank, answered), updated, 99);
      expect(getAttemptResult(finished)).toMatchObject({ right: 10, of: 10, passed: true });
      expect(new Set(finished.answers.map(({ item }) => item)).size).toBe(10);
    }),
    { seed: 24 },
  );
});

test('a check still has ten questions after another release has asked substitutes for some of them', () => {
  const drawn = startAttempt(bank, [], 1, 0);
  const other: CheckBank = { ...bank, items: bank.items.filter(({ id }) => !drawn.items.slice(0, 3).includes(id)) };
  const begun = answer(drawn, other, 9);
  expect(replaceRemovedItems(begun, bank).items).toHaveLength(10);
  expect(getAttemptResult(answer(begun, bank, 99))).toMatchObject({ right: 10, of: 10 });
});

test('a substitute has the objective of the question that it replaces, and stays the same after a reload', () => {
  const five = ['a', 'b', 'c', 'd', 'e'].map((id) => ({ id, text: id }));
  const items = Array.from({ length: 40 }, (_, index) =>
    buildSingleChoiceItem(`item-${index}`, five[index % 5]?.id ?? ''),
  );
  const before: CheckBank = { ...bank, objectives: five, items };
  const objectivesOf = (ids: readonly string[]) =>
    ids.map((id) => items.find((item) => item.id === id)?.objective ?? '').toSorted();
  fc.assert(
    fc.property(fc.nat(), fc.nat(9), fc.subarray([0, 1, 2, 3, 4, 5, 6, 7, 8, 9]), (seed, answered, places) => {
      const drawn = startAttempt(before, [], seed, 0);
      const gone = places.map((place) => drawn.items[place]);
      const updated: CheckBank = { ...before, items: items.filter(({ id }) => !gone.includes(id)) };
      const begun = answer(drawn, before, answered);
      const asked = answer(begun, updated, 99).answers.map(({ item }) => item);
      expect(objectivesOf(asked)).toEqual(objectivesOf(drawn.items));
      expect(asked).toEqual(replaceRemovedItems(begun, updated).items);
    }),
    { seed: 24 },
  );
});

test('one miss does not fail an open check if an update moves its other questions to other objectives', () => {
  const objectiveIds = fc.constantFrom('a', 'b', 'c', 'd', 'new');
  fc.assert(
    fc.property(fc.nat(), fc.array(objectiveIds, { minLength: 30, maxLength: 30 }), (seed, moved) => {
      const begun = answer(startAttempt(bank, [], seed, 0), bank, 1);
      const missed = { ...begun, answers: begun.answers.map((each) => ({ ...each, isRight: false })) };
      const updated: CheckBank = {
        ...bank,
        items: bank.items.map((item, index) => ({ ...item, objective: moved[index] ?? '' })),
        objectives: [...objectives, { id: 'new', text: 'new' }],
      };
      expect(getAttemptResult(answer(missed, updated, 99))).toMatchObject({ right: 9, of: 10, passed: true });
    }),
    { seed: 24 },
  );
});

const EXTRA = 'locks#fine-print';
const families = ['a', 'b', 'c', 'd', 'a'].map((objective, index) => ({
  ...validDrillFamily(),
  id: `family-${index}`,
  objective,
}));

/** The bank after an update has given these of its questions, and every drill, to an extra step. */
const withExtra = (ids: readonly string[]): CheckBank => ({
  ...bank,
  items: bank.items.map((item) => (ids.includes(item.id) ? { ...item, teaches: EXTRA } : item)),
  drills: families.map((family) => ({ ...family, teaches: EXTRA, extraStep: EXTRA, isPracticeOnly: true })),
  extraSteps: { [EXTRA]: EXTRA },
  places: { [EXTRA]: 'Locks' },
});

test('an attempt with five drills stays passable and keeps its score, wherever its questions have gone', () => {
  const ids = bank.items.map(({ id }) => id);
  const drawn: CheckRow = {
    ...startAttempt(bank, [], 0, 0),
    items: [...ids.slice(0, 5), ...families.map(({ id }) => `${id}/2/7`)],
  };
  const some = fc.subarray(ids, { maxLength: 9 });
  fc.assert(
    fc.property(fc.nat(9), some, some, fc.subarray(families), (answered, extra, moved, keptFamilies) => {
      const all = withExtra(extra);
      // A question that has moved to a deeper section has left the check's bank, like a retired one.
      const updated: CheckBank = {
        ...all,
        items: all.items.filter(({ id }) => !moved.includes(id)),
        drills: all.drills.filter(({ id }) => keptFamilies.some((kept) => kept.id === id)),
        objectives: objectives.slice(1),
      };
      const before = { ...bank, drills: families };
      const finished = answer(answer(drawn, before, answered), updated, 99);
      expect(getAttemptResult(finished)).toMatchObject({ right: 10, of: 10, passed: true });
      const substitutes = finished.answers.map(({ item }) => item).filter((id) => !drawn.items.includes(id));
      expect(substitutes.filter((id) => extra.includes(id))).toEqual([]);
      const stored = { ...answer(drawn, before, 99), result: { right: 10, of: 10, passed: true, at: 1 } };
      expect(replaceRemovedItems(stored, updated)).toEqual(stored);
      expect(getAttemptResult(stored)).toMatchObject({ right: 10, of: 10, passed: true });
    }),
    { seed: 24 },
  );
});

test('a new check, the question after a miss and the reading list leave out what extra steps teach', () => {
  const extra = bank.items.slice(10).map(({ id }) => id);
  const all = withExtra(extra);
  const missed = bank.items[0]!;
  const updated: CheckBank = { ...all, drills: all.drills.map((family) => ({ ...family, cards: [missed.card] })) };
  const attempt = startAttempt(updated, [], 1, 0);
  expect(attempt.items.toSorted()).toEqual(bank.items.slice(0, 10).map(({ id }) => id));
  expect(findFollowUpItem(missed, attempt, updated, new Set())).toBeUndefined();
  const unread = updated.items.map(({ teaches }) => ({ id: teaches.split('#')[0]!, title: '' }));
  const older = answer({ ...attempt, items: extra.slice(0, 10) }, updated, 99);
  expect(
    buildReadingList({ ...older, answers: older.answers.map((each) => ({ ...each, isRight: false })) }, updated, unread)
      .toRead,
  ).toEqual([]);
});
