import { expect, test } from 'vitest';
import { formatIssue } from '#authoring/issue.ts';
import { createGameSync } from '#authoring/loaded-protocols.ts';
import { formatGuideReport } from '#authoring/prove/print-guide.ts';
import { proveGuide } from '#authoring/prove/prove-guide.ts';
import { checkPuzzleGames } from '#authoring/prove/puzzle-issues.ts';
import { mergeSharedGuide } from '#authoring/shared-guide.ts';
import type { ProvenRound } from '#content/compiled.ts';
import type { Guide } from '#content/puzzles/puzzle-guide.ts';
import { guidedPuzzle, fixtureGuides } from '#tests/support/fixture-puzzle.ts';

const [possible, impossible] = guidedPuzzle.rounds as [ProvenRound, ProvenRound];

function playOf(round: ProvenRound, change: Guide = {}) {
  const game = createGameSync(round.system);
  if (!game.ok) throw new Error(game.error.reason);
  return { round: { ...round, guide: { ...round.guide, ...change } }, game: game.value, start: [] };
}
const check = (round: ProvenRound, change?: Guide) => proveGuide(playOf(round, change), 1000);

test('a sound guide gets a proof with its fewest taps and the share of losing moves that it explains', () => {
  expect(check(possible).proof).toMatchObject({ path: [0, 0, 1, 1], alongSolutions: [1, 1] });
  expect(check(possible, { mistakes: [] }).proof).toMatchObject({ alongSolutions: [0, 1] });
  expect(check(impossible).errors).toEqual([]);
});

const [pay, timeOut] = fixtureGuides.twice.actions;
const early = { after: ['Customer’s request to pay 20 (try 1) reaches Shop'], why: 'Too early.' };
const everything = { ...pay!, moves: [...pay!.moves, ...timeOut!.moves, 'Customer’s {request} reaches Shop'] };

test.each<[string, ProvenRound, Guide]>([
  ['“Too early.” calls a winnable position lost', possible, { mistakes: [early] }],
  ['the buttons on the board can’t solve the round', possible, { actions: [pay!] }],
  ['a single tap solves the round', possible, { actions: [everything] }],
  ['no mistake explains why nearMiss fails', impossible, { mistakes: [] }],
  ['a mistake ends nearMiss early', impossible, { mistakes: [early] }],
  ['can’t reach the mistake of nearMiss', impossible, { more: ['Customer’s request times out'] }],
])('the solver says “%s”', (said, round, change) => {
  const { errors, proof } = check(round, change);
  expect(errors).toContainEqual(expect.stringContaining(said));
  expect(proof).toBeUndefined();
});

test('a false alarm is printed with the moves that still win', () => {
  const play = playOf(possible, { mistakes: [early] });
  expect(formatGuideReport(play, proveGuide(play, 1000)).join('\n')).toMatch(
    /still won by: Customer’s request times out \//,
  );
});

const proven = { ...possible, guideProof: check(possible).proof };
const issuesOf = (round: ProvenRound) =>
  checkPuzzleGames({ file: 'puzzle', path: '', value: { ...guidedPuzzle, rounds: [round] } }).map(formatIssue);
const withMistake = (change: object) => ({
  ...proven,
  guide: { ...fixtureGuides.twice, mistakes: [{ ...fixtureGuides.twice.mistakes[0]!, ...change }] },
});

test('the build asks for a new check when a guide’s rules change, but not when it is reworded', () => {
  expect(issuesOf(withMistake({ why: 'In other words.' }))).toEqual([]);
  expect(issuesOf(withMistake({ lacks: ['anything'] }))).toEqual([expect.stringContaining('run npm run prove')]);
});

test('the build names an unknown observation, and a highlight that nothing says', () => {
  expect(issuesOf(withMistake({ when: { is: 1, of: 'refunds' } }))[0]).toContain('“refunds” is not observed');
  expect(issuesOf({ ...proven, timeline: { highlights: ['Shop: refunds'] } })).toEqual([
    expect.stringMatching(/nothing says “Shop: refunds”; there are Customer: pays 20/),
  ]);
});

test('a round’s mistakes come before its puzzle’s, and its other keys replace them', () => {
  const { guide } = mergeSharedGuide(possible, { guide: { actions: [], counter: '', mistakes: [early] } });
  expect(guide).toEqual({ ...fixtureGuides.twice, counter: '', mistakes: [...fixtureGuides.twice.mistakes, early] });
});
