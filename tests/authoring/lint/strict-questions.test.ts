import { describe, expect, test } from 'vitest';
import { formatModuleCounts } from '#authoring/course-counts.ts';
import { formatIssue } from '#authoring/issue.ts';
import { checkAnswerKeyBalance } from '#authoring/lint/answer-key-counts.ts';
import { buildLintIndex, type LintRule } from '#authoring/lint/lint-index.ts';
import { checkTeachingStepReferences } from '#authoring/lint/teaching-steps.ts';
import {
  addTwin,
  parseFixture,
  lintFixtureAfter,
  checkFolder,
  fixturePaths,
  validDrillFamily,
  validFixture,
  type CourseFixture,
} from '../fixture.ts';
import { convertToSteps, stepsFixture } from '../steps-fixture.ts';

/**
 * Returns a rule's issues for the course in strict mode. Also asserts that the rule reports nothing without `isStrict`.
 */
function lintStrictly(rule: LintRule, fixture: CourseFixture): string[] {
  const [lenientIssues, strictIssues] = [fixture, { ...fixture, track: { ...fixture.track, isStrict: true as const } }]
    .map(parseFixture)
    .map((course) => rule(course, buildLintIndex(course)).map(formatIssue));
  expect(lenientIssues).toEqual([]);
  return strictIssues ?? [];
}

/**
 * Edits `fixture` so that `text` is an option in its first `itemCount` single-choice items, and the correct option in
 * the first `correctCount` of them. Returns the same fixture.
 */
function offerOption(fixture: CourseFixture, text: string, itemCount: number, correctCount: number): CourseFixture {
  const singleChoiceItems = fixture.items.filter((item) => item.kind === 'single').slice(0, itemCount);
  singleChoiceItems.forEach(({ options }, index) => (options[index < correctCount ? 0 : 1]!.text = text));
  return fixture;
}

describe('in a strict course,', () => {
  const replacedMessage =
    'two-harbours#long-way has been replaced; name the step that teaches this, such as two-harbours#two-are-enough';

  test('a card, question or drill must refer to its teaching step by the step’s current ID', () => {
    const fixture = stepsFixture();
    expect(lintStrictly(checkTeachingStepReferences, fixture)).toEqual([]);
    fixture.cards[0]!.paragraph = 'two-harbours#long-way';
    fixture.items[0]!.teaches = 'two-harbours#long-way';
    fixture.drills.push({ ...validDrillFamily(), teaches: 'two-harbours#long-way' });
    expect(lintStrictly(checkTeachingStepReferences, fixture)).toEqual([
      `${fixturePaths.cards}: cards[0].paragraph: ${replacedMessage}`,
      `${fixturePaths.items}: items[0].teaches: ${replacedMessage}`,
      expect.stringContaining(`drills[0].teaches: ${replacedMessage}`),
    ]);
  });

  test('a card may be taught by a concept page, but a question may not', () => {
    const fixture = stepsFixture();
    fixture.cards[0]!.paragraph = 'concept/crossing#water-between';
    fixture.items[0]!.teaches = 'concept/crossing#water-between';
    expect(lintStrictly(checkTeachingStepReferences, fixture)).toEqual([
      expect.stringContaining('items[0].teaches: concept/crossing#water-between is in no section'),
    ]);
  });
});

describe('in a strict course, an option that refers to the others', () => {
  // By chance, the option would be correct in 4 of the 12 questions, and the linter accepts 2 to 6.
  test.each([
    [1, false],
    [2, true],
    [6, true],
    [7, false],
  ])('may be correct in %i of 12 questions with three options: %s', (correctCount, isFair) => {
    for (const text of ['Both engines', 'Neither of them', 'In either harbour']) {
      expect(lintStrictly(checkAnswerKeyBalance, offerOption(validFixture(), text, 12, correctCount))).toHaveLength(
        isFair ? 0 : 1,
      );
    }
  });

  test('is counted in twins too, and the message lists the questions', () => {
    const fixture = offerOption(validFixture(), 'Both engines', 11, 0);
    const [firstId, ...otherIds] = fixture.items.slice(0, 11).map(({ id }) => id);
    addTwin(fixture);
    const countsMessage =
      '“Both” is the key in 1 of the 12 questions and twins that offer it; chance says 4.0, so 2 to 6 would be fair';
    expect(lintStrictly(checkAnswerKeyBalance, fixture)).toEqual([
      `${checkFolder}: ${countsMessage}. It is right in: same-in-fog. It is wrong in: ${firstId}, ${otherIds.join(', ')}`,
    ]);
    expect(formatModuleCounts(parseFixture(fixture).modules[0]!)).toContain(`Check of 9.1: ${countsMessage}`);
  });

  test('isn’t counted if the word merely appears in the middle of an option', () => {
    expect(lintStrictly(checkAnswerKeyBalance, offerOption(validFixture(), 'Keep both engines', 12, 0))).toEqual([]);
  });
});

test('the content check applies these rules, and rejects a card that’s only taught in “At work”', () => {
  const issues = lintFixtureAfter((fixture) => {
    convertToSteps(fixture);
    offerOption(fixture, 'Both engines now', 12, 0).track.isStrict = true;
    fixture.cards[0]!.paragraph = 'two-harbours#long-way';
    fixture.cards[1]!.paragraph = 'two-harbours#aside';
  }).join('\n');
  for (const message of ['has been replaced', 'aside is folded', '“Both” is the key in 0']) {
    expect(issues).toContain(message);
  }
});
