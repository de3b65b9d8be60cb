/**
 * A question bank is the pool of items (questions) that a module's check draws from.
 *
 * The guessing scores below are out of the fixture's 17 items that have one correct option: 16 single-choice items and
 * one prediction. The single-choice options are “Engines ahead now” (correct), “Engines astern now” and “Anchors out
 * now”.
 */
import { expect, test } from 'vitest';
import {
  computeGuesserScore,
  createFamiliarWordsStrategy,
  rankByLength,
  computeLongestCorrectShare,
} from '#authoring/lint/guesser.ts';
import type { Item } from '#content/questions/item.ts';
import {
  checkFolder,
  lintFixtureAfter,
  getFixtureItem,
  fixturePaths,
  validFixture,
  type CourseFixture,
} from '../fixture.ts';

/** Applies `edit` to every single-choice item. In the fixture, the first option is always the correct one. */
const editSingleChoiceItems = (
  fixture: CourseFixture,
  edit: (item: Extract<Item, { kind: 'single' }>, index: number) => void,
) => fixture.items.filter((item) => item.kind === 'single').forEach(edit);

test('a bank needs four items for each objective', () => {
  expect(lintFixtureAfter(({ items }) => items.splice(0, 1))).toEqual([
    `${checkFolder}: the objective name-the-harbour has 3 questions on main steps and needs 4, so add 1 with "objective": "name-the-harbour"`,
  ]);
});

test('a key concept needs the questions that it declares, and those on its terms count', () => {
  const lintWithMinimum = (minQuestions: number) =>
    lintFixtureAfter(({ concepts, items }) => {
      concepts[0]!.minQuestions = minQuestions;
      items.slice(3).forEach((item) => (item.concept = 'bridge'));
    });
  expect(lintWithMinimum(23)).toEqual([]);
  expect(lintWithMinimum(24)).toEqual([
    `${checkFolder}: the concept crossing has 23 questions on main steps and needs 24, so add 1 with "concept": "crossing"`,
  ]);
});

test('a key concept that declares no minimum needs four questions', () => {
  expect(lintFixtureAfter(({ items }) => items.splice(3))).toContainEqual(
    expect.stringMatching(/concept crossing has 3 .* needs 4\b/),
  );
});

test('at least half of a bank must apply what was learnt', () => {
  expect(lintFixtureAfter(({ items }) => items.slice(0, 12).forEach((item) => (item.style = 'recall')))).toEqual([
    `${checkFolder}: 11 of 23 questions describe a situation and at least half must, so write more whose "style" is "scenario", "prediction" or "decision"`,
  ]);
});

test('a bank is reported if picking the longest option scores too well', () => {
  // Make the correct option the longest in 8 items: 8 / 17 = 47.1%.
  const issues = lintFixtureAfter((fixture) =>
    editSingleChoiceItems(fixture, ({ options }, index) =>
      Object.assign(options[0] ?? {}, index < 8 ? { text: 'Engines ahead, gently' } : {}),
    ),
  );
  expect(issues).toEqual([
    `${checkFolder}: the right option is the longest in 47.1 % of the items; at most 40.0 %`,
    `${checkFolder}: picking the longest option scores 47.1 %; it must score less than 45.0 %`,
  ]);
});

test('a bank is reported if picking the shortest option scores too well', () => {
  // Make the correct option the shortest in 8 items. It's already the shortest in the prediction: 9 / 17 = 52.9%.
  const issues = lintFixtureAfter((fixture) =>
    editSingleChoiceItems(fixture, ({ options }, index) =>
      Object.assign(options[0] ?? {}, index < 8 ? { text: 'Engines ahead' } : {}),
    ),
  );
  expect(issues).toEqual([`${checkFolder}: picking the shortest option scores 52.9 %; it must score less than 45.0 %`]);
});

test('a bank is reported if picking the option with the section’s words scores too well', () => {
  // The section says “two harbours”. The guesser wins these 8 items, a third of the other 8, and the prediction (whose
  // answer is “reply”): (8 + 8/3 + 1) / 17 = 68.6%.
  const issues = lintFixtureAfter((fixture) =>
    editSingleChoiceItems(fixture, ({ options }, index) =>
      Object.assign(options[0] ?? {}, index < 8 ? { text: 'To two harbours' } : {}),
    ),
  );
  expect(issues).toEqual([
    `${checkFolder}: picking the option with the most words from its section scores 68.6 %; it must score less than 50.0 %`,
  ]);
});

test('a bank is reported if avoiding the section’s words scores too well', () => {
  // Put “harbours” in both wrong options. The guesser wins these 8 items and a third of the other 8: (8 + 8/3) / 17 =
  // 62.7%.
  const issues = lintFixtureAfter((fixture) =>
    editSingleChoiceItems(fixture, ({ options }, index) => {
      if (index >= 8) return;
      Object.assign(options[1] ?? {}, { text: 'Astern to harbours' });
      Object.assign(options[2] ?? {}, { text: 'Harbours out now' });
    }),
  );
  expect(issues).toEqual([
    `${checkFolder}: picking the option with the fewest words from its section scores 62.7 %; it must score less than 50.0 %`,
  ]);
});

test('an item may not repeat a section’s opening guess, a recall prompt, a lesson’s prediction or another item', () => {
  const lintWithPrompt = (prompt: string) =>
    lintFixtureAfter((fixture) => (getFixtureItem(fixture, 'ordering').prompt = prompt));
  expect(lintWithPrompt('How many **harbours** does the ferry need?')).toEqual([
    `${fixturePaths.items}: items[17].prompt: it asks the same as the guess of two-harbours`,
  ]);
  expect(lintWithPrompt('North hears nothing. What was lost?')).toEqual([
    `${fixturePaths.items}: items[17].prompt: it asks the same as the recall card reply-is-lost`,
  ]);
  expect(lintWithPrompt('Who hears of it?')).toEqual([
    `${fixturePaths.items}: items[17].prompt: it asks the same as the prediction of two-harbours#letter-and-reply`,
  ]);
  expect(lintWithPrompt('Compute the speed of the current.')).toEqual([
    `${fixturePaths.items}: items[19].prompt: it asks the same as the item steps-of-mooring`,
  ]);
});

test('a strategy that can’t tell the options apart scores the same as random guessing', () => {
  const { items } = validFixture();
  expect(computeGuesserScore(items, () => 0)).toBeCloseTo(1 / 3);
  expect(
    computeGuesserScore(
      items,
      createFamiliarWordsStrategy(() => new Set()),
    ),
  ).toBeCloseTo(1 / 3);
});

test('a bank without single-choice items has no guessing score', () => {
  const items = validFixture().items.filter((item) => item.kind === 'ordering');
  expect([computeGuesserScore(items, rankByLength), computeLongestCorrectShare(items)]).toEqual([null, null]);
});

// Small banks have looser limits (`SMALL_BANK_LIMITS`). With 5 to 15 questions, a guesser only has to score under 70%,
// and a bank with fewer than 5 isn't tested.
test.each([
  [10, 6, false],
  [10, 7, true],
  [4, 4, false],
])(
  'with %i questions and the longest option correct in %i, an issue is reported: %s',
  (itemCount, longestCorrectCount, isReported) => {
    const issues = lintFixtureAfter((fixture) => {
      fixture.items = fixture.items.filter(({ kind }) => kind === 'single').slice(0, itemCount);
      editSingleChoiceItems(
        fixture,
        ({ options }, index) => (options[index < longestCorrectCount ? 0 : 1]!.text = 'Engines ahead, gently'),
      );
    });
    expect(issues.some((issue) => /picking the longest|is the longest/.test(issue))).toBe(isReported);
  },
);
