import { expect, test } from 'vitest';
import { formatIssue } from '#authoring/issue.ts';
import { lintCourse } from '#authoring/lint/lint-course.ts';
import { findAdvisoryWarnings } from '#authoring/lint/warnings.ts';
import { checkAllPuzzleGames } from '#authoring/prove/puzzle-issues.ts';
import { computeLegacyDigest } from '#authoring/release/digests.ts';
import { MAX_PROOF_STATES } from '#simulation/puzzles/prove.ts';
import { fixturePuzzle, puzzleWithClaims } from '#tests/support/fixture-puzzle.ts';
import { parseFixture, validFixture, validPuzzle, type CourseFixture } from '../fixture.ts';

const [sound] = validPuzzle().rounds;
const hints = ['A nudge.', 'The idea.', 'The first moves.'];
const first = { parts: undefined, reasons: undefined, live: '{ferries} have met.', hints, hintMoves: 1 };
const impossible = { kind: 'impossible', depth: 2, digest: 'a', bounds: ['two ferries'], states: 9 };

function withRound(round: object): CourseFixture {
  const fixture = validFixture();
  fixture.puzzles.push(Object.assign(validPuzzle(), { rounds: [{ ...sound, ...round }] }));
  return fixture;
}

test('a round of the first release keeps all its texts, and gets no reasons', () => {
  expect(parseFixture(withRound(first)).puzzles[0]?.value.rounds).toEqual([{ ...sound, hints, reasons: [] }]);
});

test('it follows the rules without reasons, even if it is impossible', () => {
  expect(lintCourse(parseFixture(withRound({ ...first, truth: impossible }))).map(formatIssue)).toEqual([]);
});

test('its proof may be longer than a phone repeats', () => {
  const truth = { ...impossible, states: MAX_PROOF_STATES + 1, sources: 'b' };
  const { system, goal } = fixturePuzzle.rounds[0] ?? {};
  expect(checkAllPuzzleGames(parseFixture(withRound({ ...first, live: '', system, goal, truth })))).toEqual([]);
});

test('an impossible round with a claim loses its own list of marks, and one with reasons keeps it', () => {
  const claim = puzzleWithClaims.rounds[0]?.claim;
  const ending = { truth: impossible, marks: ['waits'], causes: ['sent'] };
  const read = (round: object) => parseFixture(withRound({ ...ending, ...round })).puzzles[0]?.value.rounds[0];
  expect(read({ reasons: undefined, claim })).toEqual({ ...sound, reasons: undefined, claim, truth: impossible });
  expect(read({})).toMatchObject(ending);
});

test('its conversion does not look like an edit', () => {
  const fixture = withRound(first);
  const digest = computeLegacyDigest(fixture.puzzles[0] ?? {});
  fixture.released = { 'both-ways-at-once': { kind: 'puzzle', rev: '1.0', digest } };
  expect(findAdvisoryWarnings(parseFixture(fixture))).toEqual([]);
});

test.each([
  ['reasons', { reasons: undefined }],
  ['reasons', { reasons: [] }],
  ['hints', { hints }],
  ['live', { live: first.live }],
])('a round in the present format is still refused for its %s', (key, change) => {
  expect(() => parseFixture(withRound(change))).toThrow(key);
});
