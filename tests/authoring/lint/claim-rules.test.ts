import { describe, expect, test } from 'vitest';
import { formatIssue } from '#authoring/issue.ts';
import { checkRoundClaim } from '#authoring/lint/claim-rules.ts';
import { checkGuessableClaims } from '#authoring/lint/guessable-claims.ts';
import type { LintIndex } from '#authoring/lint/lint-index.ts';
import { checkRoundGame } from '#authoring/prove/puzzle-issues.ts';
import { findRepeatedRoundWarnings } from '#authoring/prove/repeated-rounds.ts';
import type { Course } from '#authoring/course.ts';
import type { Claim, Round } from '#content/puzzles/puzzle.ts';
import { puzzleWithClaims } from '#tests/support/fixture-puzzle.ts';
import { parseFixture, lintFixtureAfter, validFixture, validPuzzle } from '../fixture.ts';

type Claimed = Round & { readonly claim: Claim };
const [, possible, impossible] = puzzleWithClaims.rounds as unknown as [Claimed, Claimed, Claimed];

const withClaim = (round: Claimed, change: Partial<Claim>): Claimed => ({
  ...round,
  claim: { ...round.claim, ...change },
});
const [first, second, third] = possible.claim.rules as [Claim['rules'][0], Claim['rules'][0], Claim['rules'][0]];

function issuesOf(value: Claimed): string {
  const round = { file: '', path: '', value };
  return [...checkRoundClaim(round, value.claim), ...checkRoundGame(round)].map(formatIssue).join('\n');
}

test('sound claims have no issues', () => expect([possible, impossible].map(issuesOf)).toEqual(['', '']));

test.each<[string, Claimed]>([
  ['a claim needs a good try', { ...possible, nearMiss: undefined }],
  ['nearMiss[0]: no move says this here', { ...possible, nearMiss: ['The shop closes'] }],
  ['this try reaches the goal', { ...possible, goal: { atLeast: 1, of: 'charges' } }],
  ['only a round with a change', { ...possible, change: undefined, rule: 'no keys' }],
  ['each rule and fact needs a `why`', withClaim(possible, { facts: [{ says: 'Customer' }] })],
  ['a rule or a fact is right', withClaim(impossible, { facts: [] })],
  ['not the first entry that fits any target', withClaim(impossible, { facts: [{ says: 'Bank: keys' }] })],
  ['targets on the board are right; at most two thirds', withClaim(impossible, { facts: [{ says: ':' }] })],
  ['no message of the try says', withClaim(possible, { evidence: ['refund'] })],
  [
    'at most one of them may be right',
    withClaim(impossible, { rules: [{ text: first.text }, { text: second.text }, third] }),
  ],
  ['times as long as the shortest', withClaim(impossible, { rules: [{ text: 'Keys' }, second, third] })],
])('the check says “%s”', (said, round) => expect(issuesOf(round)).toContain(said));

const courseWith = (rounds: Round[]): Course => ({
  ...parseFixture(validFixture()),
  puzzles: [{ file: 'puzzle', path: '', value: { ...puzzleWithClaims, rounds } }],
});

describe('over a whole course', () => {
  const six = (round: Round): Round[] => Array.from({ length: 6 }, () => round);
  const said = (rounds: Round[]) =>
    checkGuessableClaims(courseWith(rounds), {} as LintIndex).map(({ reason }) => reason);

  test('the right rule is not always the changed one, the longest or the shortest', () => {
    expect(said([...six(impossible), ...six(possible)])).toEqual([]);
    expect(said(six(withClaim(impossible, { rules: [first, second, { text: third.text, isChanged: true }] })))).toEqual(
      [
        'the longest rule is right in 6 of 6 impossible rounds; at most half',
        'the changed rule is right in 6 of 6 impossible rounds; at most half',
      ],
    );
  });

  test('in a strict course with guides, the right rule neither echoes the screen nor is the only one that is no budget', () => {
    const rules = [{ text: 'Each try carries its key' }, { ...second }, { ...third }];
    const course = courseWith(six({ ...withClaim(impossible, { rules }), guide: {} }));
    const strict = { ...course, track: { ...course.track, value: { ...course.track.value, isStrict: true as const } } };
    const saidOf = (each: Course) => checkGuessableClaims(each, {} as LintIndex).map(({ reason }) => reason);
    expect(saidOf(strict).join()).toMatch(
      /least budget-like rule is right in 6 of 6.*most familiar rule is right in 6/,
    );
    expect(saidOf(course).join()).not.toMatch(/budget|familiar/);
    const withoutGuides = { ...courseWith(six(withClaim(impossible, { rules }))), track: strict.track };
    expect(saidOf(withoutGuides).join()).not.toMatch(/budget|familiar/);
  });

  test('the changed rule is not only offered where the goal can be reached', () => {
    const offering = withClaim(possible, { rules: [first, second, { ...third, isChanged: true }] });
    expect(said([...six(impossible), ...six(offering)])).toEqual([expect.stringContaining('gives them away')]);
  });
});

test('a round that repeats the solution before it gets a warning, unless it is optional', () => {
  const again = { ...possible, id: 'again' };
  expect(findRepeatedRoundWarnings(courseWith([possible, impossible, again]))).toMatchObject([{ path: 'rounds[2]' }]);
  expect(findRepeatedRoundWarnings(courseWith([possible, { ...again, isOptional: true }]))).toEqual([]);
});

test('a round for which another stands in has to stay as an extra one', () => {
  const issuesWith = (old: Partial<Round>) =>
    lintFixtureAfter(({ puzzles }) => {
      const round = validPuzzle().rounds[0]!;
      puzzles.push({
        ...validPuzzle(),
        rounds: [
          { ...round, id: 'new', replaces: round.id },
          { ...round, ...old },
        ],
      });
    });
  expect(issuesWith({ isExtra: true })).toEqual([]);
  expect(issuesWith({})).toEqual([expect.stringContaining('has to stay further down in the list')]);
});

test('a strict course has no round with reasons', () => {
  const issues = lintFixtureAfter(({ puzzles, track }) => {
    track.isStrict = true;
    puzzles.push(validPuzzle());
  });
  expect(issues).toContainEqual(expect.stringContaining('rounds[0]: in a strict course, every round has a claim'));
});
