/**
 * In a puzzle, a player may claim that a round is impossible, and then has to pick the rule or fact that makes it so. A
 * round's `claim` lists those choices, and a choice without a `why` (the feedback on a wrong pick) is correct.
 */
import { describe, expect, test } from 'vitest';
import { formatIssue } from '#authoring/issue.ts';
import { checkRoundClaim } from '#authoring/lint/claim-rules.ts';
import { checkGuessableClaims } from '#authoring/lint/guessable-claims.ts';
import type { LintIndex } from '#authoring/lint/lint-index.ts';
import { checkRoundGame } from '#authoring/prove/puzzle-issues.ts';
import { findRepeatedRoundWarnings } from '#authoring/prove/repeated-rounds.ts';
import type { Course } from '#authoring/course.ts';
import type { Claim, Round } from '#content/puzzles/puzzle.ts';
import { fixturePuzzle } from '#tests/support/fixture-puzzle.ts';
import { parseFixture, lintFixtureAfter, validFixture, validPuzzle } from '../fixture.ts';

const [, possibleRound, impossibleRound] = fixturePuzzle.rounds as unknown as [Round, Round, Round];

const withClaim = (round: Round, overrides: Partial<Claim>): Round => ({
  ...round,
  claim: { ...round.claim, ...overrides },
});
const [firstRule, secondRule, thirdRule] = possibleRound.claim.rules as [
  Claim['rules'][0],
  Claim['rules'][0],
  Claim['rules'][0],
];

function lintRound(value: Round): string {
  const round = { file: '', path: '', value };
  return [...checkRoundClaim(round, value.claim), ...checkRoundGame(round)].map(formatIssue).join('\n');
}

test('valid claims have no issues', () => expect([possibleRound, impossibleRound].map(lintRound)).toEqual(['', '']));

test.each<[string, Round]>([
  ['a claim needs a good try', { ...possibleRound, nearMiss: undefined }],
  ['nearMiss[0]: no move says this here', { ...possibleRound, nearMiss: ['The shop closes'] }],
  ['this try reaches the goal', { ...possibleRound, goal: { atLeast: 1, of: 'charges' } }],
  ['only a round with a change', { ...possibleRound, change: undefined, rule: 'no keys' }],
  ['each rule and fact needs a `why`', withClaim(possibleRound, { facts: [{ says: 'Customer' }] })],
  ['a rule or a fact is right', withClaim(impossibleRound, { facts: [] })],
  ['not the first entry that fits any target', withClaim(impossibleRound, { facts: [{ says: 'Bank: keys' }] })],
  ['targets on the board are right; at most two thirds', withClaim(impossibleRound, { facts: [{ says: ':' }] })],
  ['no message of the try says', withClaim(possibleRound, { evidence: ['refund'] })],
  [
    'at most one of them may be right',
    withClaim(impossibleRound, { rules: [{ text: firstRule.text }, { text: secondRule.text }, thirdRule] }),
  ],
  ['times as long as the shortest', withClaim(impossibleRound, { rules: [{ text: 'Keys' }, secondRule, thirdRule] })],
])('the linter reports “%s”', (message, round) => expect(lintRound(round)).toContain(message));

const buildCourse = (rounds: Round[]): Course => ({
  ...parseFixture(validFixture()),
  puzzles: [{ file: 'puzzle', path: '', value: { ...fixturePuzzle, rounds } }],
});

describe('across a whole course', () => {
  // The guessing checks are skipped with fewer than six rounds.
  const repeatSixTimes = (round: Round): Round[] => Array.from({ length: 6 }, () => round);
  const lintRounds = (rounds: Round[]) =>
    checkGuessableClaims(buildCourse(rounds), {} as LintIndex).map(({ reason }) => reason);

  test('the correct rule mustn’t always be the changed one, the longest or the shortest', () => {
    expect(lintRounds([...repeatSixTimes(impossibleRound), ...repeatSixTimes(possibleRound)])).toEqual([]);
    expect(
      lintRounds(
        repeatSixTimes(
          withClaim(impossibleRound, { rules: [firstRule, secondRule, { text: thirdRule.text, isChanged: true }] }),
        ),
      ),
    ).toEqual([
      'the longest rule is right in 6 of 6 impossible rounds; at most half',
      'the changed rule is right in 6 of 6 impossible rounds; at most half',
    ]);
  });

  test('the correct rule mustn’t echo the screen or be the only one that isn’t a budget', () => {
    const rules = [{ text: 'Each try carries its key' }, { ...secondRule }, { ...thirdRule }];
    expect(lintRounds(repeatSixTimes(withClaim(impossibleRound, { rules }))).join()).toMatch(
      /least budget-like rule is right in 6 of 6.*most familiar rule is right in 6/,
    );
  });

  test('the changed rule mustn’t be offered only in rounds whose goal is reachable', () => {
    const roundWithChangedRule = withClaim(possibleRound, {
      rules: [firstRule, secondRule, { ...thirdRule, isChanged: true }],
    });
    expect(lintRounds([...repeatSixTimes(impossibleRound), ...repeatSixTimes(roundWithChangedRule)])).toEqual([
      expect.stringContaining('gives them away'),
    ]);
  });
});

test('a round that repeats the previous solution gets a warning, unless it’s optional', () => {
  const repeatedRound = { ...possibleRound, id: 'again' };
  expect(findRepeatedRoundWarnings(buildCourse([possibleRound, impossibleRound, repeatedRound]))).toMatchObject([
    { path: 'rounds[2]' },
  ]);
  expect(findRepeatedRoundWarnings(buildCourse([possibleRound, { ...repeatedRound, isOptional: true }]))).toEqual([]);
});

test('a round that another round replaces must be kept as an extra round', () => {
  const lintWithReplacedRound = (overrides: Partial<Round>) =>
    lintFixtureAfter(({ puzzles }) => {
      const round = validPuzzle().rounds[0]!;
      puzzles.push({
        ...validPuzzle(),
        rounds: [
          { ...round, id: 'new', replaces: round.id },
          { ...round, ...overrides },
        ],
      });
    });
  expect(lintWithReplacedRound({ isExtra: true })).toEqual([]);
  expect(lintWithReplacedRound({})).toEqual([expect.stringContaining('further down')]);
});
