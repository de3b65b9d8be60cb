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

/** What a rule says about a strict course. It must say nothing about the same course without `isStrict`. */
function strictIssues(rule: LintRule, fixture: CourseFixture): string[] {
  const [lenient, strict] = [fixture, { ...fixture, track: { ...fixture.track, isStrict: true as const } }]
    .map(parseFixture)
    .map((course) => rule(course, buildLintIndex(course)).map(formatIssue));
  expect(lenient).toEqual([]);
  return strict ?? [];
}

/** Lets the first `count` questions offer `text`, which is the key in the first `keys` of them. */
function offer(fixture: CourseFixture, text: string, count: number, keys: number): CourseFixture {
  const singles = fixture.items.filter((item) => item.kind === 'single').slice(0, count);
  singles.forEach(({ options }, index) => (options[index < keys ? 0 : 1]!.text = text));
  return fixture;
}

describe('in a strict course, the step that teaches', () => {
  const replaced =
    'two-harbours#long-way has been replaced; name the step that teaches this, such as two-harbours#two-are-enough';

  test('a card, a question or a drill is named by its own id', () => {
    const fixture = stepsFixture();
    expect(strictIssues(checkTeachingStepReferences, fixture)).toEqual([]);
    fixture.cards[0]!.paragraph = 'two-harbours#long-way';
    fixture.items[0]!.teaches = 'two-harbours#long-way';
    fixture.drills.push({ ...validDrillFamily(), teaches: 'two-harbours#long-way' });
    expect(strictIssues(checkTeachingStepReferences, fixture)).toEqual([
      `${fixturePaths.cards}: cards[0].paragraph: ${replaced}`,
      `${fixturePaths.items}: items[0].teaches: ${replaced}`,
      expect.stringContaining(`drills[0].teaches: ${replaced}`),
    ]);
  });

  test('a question cannot be left to the page of a concept, although that of a card can', () => {
    const fixture = stepsFixture();
    fixture.cards[0]!.paragraph = 'concept/crossing#water-between';
    fixture.items[0]!.teaches = 'concept/crossing#water-between';
    expect(strictIssues(checkTeachingStepReferences, fixture)).toEqual([
      expect.stringContaining('items[0].teaches: concept/crossing#water-between is in no section'),
    ]);
  });
});

describe('in a strict course, an option that stands for the others', () => {
  test.each([
    [1, false],
    [2, true],
    [6, true],
    [7, false],
  ])('may be the key in %i of 12 questions with three options: %s', (keys, isFair) => {
    for (const text of ['Both engines', 'Neither of them', 'In either harbour']) {
      expect(strictIssues(checkAnswerKeyBalance, offer(validFixture(), text, 12, keys))).toHaveLength(isFair ? 0 : 1);
    }
  });

  test('is counted in twins too, and the message names the questions', () => {
    const fixture = offer(validFixture(), 'Both engines', 11, 0);
    const [first, ...others] = fixture.items.slice(0, 11).map(({ id }) => id);
    addTwin(fixture);
    const counts =
      '“Both” is the key in 1 of the 12 questions and twins that offer it; chance says 4.0, so 2 to 6 would be fair';
    expect(strictIssues(checkAnswerKeyBalance, fixture)).toEqual([
      `${checkFolder}: ${counts}. It is right in: same-in-fog. It is wrong in: ${first}, ${others.join(', ')}`,
    ]);
    expect(formatModuleCounts(parseFixture(fixture).modules[0]!)).toContain(`Check of 9.1: ${counts}`);
  });

  test('is not counted if the word only occurs in it', () => {
    expect(strictIssues(checkAnswerKeyBalance, offer(validFixture(), 'Keep both engines', 12, 0))).toEqual([]);
  });
});

test('the content check applies these rules, and refuses a card that only "At work" teaches', () => {
  const issues = lintFixtureAfter((fixture) => {
    convertToSteps(fixture);
    offer(fixture, 'Both engines now', 12, 0).track.isStrict = true;
    fixture.cards[0]!.paragraph = 'two-harbours#long-way';
    fixture.cards[1]!.paragraph = 'two-harbours#aside';
  }).join('\n');
  for (const words of ['has been replaced', 'aside is folded', '“Both” is the key in 0']) {
    expect(issues).toContain(words);
  }
});
