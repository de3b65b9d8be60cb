import { expect, test } from 'vitest';
import { formatIssue } from '#authoring/issue.ts';
import { lintCourse } from '#authoring/lint/lint-course.ts';
import { findAdvisoryWarnings } from '#authoring/lint/warnings.ts';
import { checkAllPuzzleGames } from '#authoring/prove/puzzle-issues.ts';
import { computeLegacyDigest } from '#authoring/release/digests.ts';
import { MAX_PROOF_STATES } from '#simulation/puzzles/prove.ts';
import { fixturePuzzle, puzzleWithClaims } from '#tests/support/fixture-puzzle.ts';
import { parseFixture, validFixture, validPuzzle, type CourseFixture } from '../fixture.ts';

const [validRound] = validPuzzle().rounds;
const hints = ['A nudge.', 'The idea.', 'The first moves.'];
/** Overrides that put a round into the first release's format. */
const legacyFields = { parts: undefined, reasons: undefined, live: '{ferries} have met.', hints, hintMoves: 1 };
const impossibleTruth = { kind: 'impossible', depth: 2, digest: 'a', bounds: ['two ferries'], states: 9 };

function buildFixtureWithRound(overrides: object): CourseFixture {
  const fixture = validFixture();
  fixture.puzzles.push(Object.assign(validPuzzle(), { rounds: [{ ...validRound, ...overrides }] }));
  return fixture;
}

test('a legacy round keeps all its text and gets no reasons', () => {
  expect(parseFixture(buildFixtureWithRound(legacyFields)).puzzles[0]?.value.rounds).toEqual([
    { ...validRound, hints, reasons: [] },
  ]);
});

test('a legacy round passes the linter without reasons, even if it’s impossible', () => {
  expect(
    lintCourse(parseFixture(buildFixtureWithRound({ ...legacyFields, truth: impossibleTruth }))).map(formatIssue),
  ).toEqual([]);
});

test('a legacy round’s proof may have more states than a phone can re-check', () => {
  const truth = { ...impossibleTruth, states: MAX_PROOF_STATES + 1, sources: 'b' };
  const { system, goal } = fixturePuzzle.rounds[0] ?? {};
  expect(
    checkAllPuzzleGames(parseFixture(buildFixtureWithRound({ ...legacyFields, live: '', system, goal, truth }))),
  ).toEqual([]);
});

test('an impossible round drops its list of marks if it has a claim, but keeps it if it has reasons', () => {
  const claim = puzzleWithClaims.rounds[0]?.claim;
  const endingFields = { truth: impossibleTruth, marks: ['waits'], causes: ['sent'] };
  const parseRound = (overrides: object) =>
    parseFixture(buildFixtureWithRound({ ...endingFields, ...overrides })).puzzles[0]?.value.rounds[0];
  expect(parseRound({ reasons: undefined, claim })).toEqual({
    ...validRound,
    reasons: undefined,
    claim,
    truth: impossibleTruth,
  });
  expect(parseRound({})).toMatchObject(endingFields);
});

test('converting a legacy puzzle doesn’t count as an edit', () => {
  const fixture = buildFixtureWithRound(legacyFields);
  const digest = computeLegacyDigest(fixture.puzzles[0] ?? {});
  fixture.released = { 'both-ways-at-once': { kind: 'puzzle', rev: '1.0', digest } };
  expect(findAdvisoryWarnings(parseFixture(fixture))).toEqual([]);
});

test.each([
  ['reasons', { reasons: undefined }],
  ['reasons', { reasons: [] }],
  ['hints', { hints }],
  ['live', { live: legacyFields.live }],
])('a round in the current format is still rejected for invalid %s', (key, overrides) => {
  expect(() => parseFixture(buildFixtureWithRound(overrides))).toThrow(key);
});
