/**
 * A guide chooses a puzzle round's buttons, groups its moves into taps and explains the player's mistakes. A round's
 * `nearMiss` is an attempt that fails to reach the goal.
 */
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

const [possibleRound, impossibleRound] = guidedPuzzle.rounds as [ProvenRound, ProvenRound];

function buildRoundInPlay(round: ProvenRound, overrides: Guide = {}) {
  const game = createGameSync(round.system);
  if (!game.ok) throw new Error(game.error.reason);
  return { round: { ...round, guide: { ...round.guide, ...overrides } }, game: game.value, start: [] };
}
/** Proves the round's guide with `overrides` applied. The search gives up after 1,000 positions. */
const proveWithGuide = (round: ProvenRound, overrides?: Guide) => proveGuide(buildRoundInPlay(round, overrides), 1000);

test('a valid guide gets a proof with its fewest taps and the share of losing moves that it explains', () => {
  expect(proveWithGuide(possibleRound).proof).toMatchObject({ path: [0, 0, 1, 1], alongSolutions: [1, 1] });
  expect(proveWithGuide(possibleRound, { mistakes: [] }).proof).toMatchObject({ alongSolutions: [0, 1] });
  expect(proveWithGuide(impossibleRound).errors).toEqual([]);
});

const [payAction, timeOutAction] = fixtureGuides.twice.actions;
const prematureMistake = { after: ['Customer’s request to pay 20 (try 1) reaches Shop'], why: 'Too early.' };
const oneTapAction = {
  ...payAction!,
  moves: [...payAction!.moves, ...timeOutAction!.moves, 'Customer’s {request} reaches Shop'],
};

test.each<[string, ProvenRound, Guide]>([
  ['“Too early.” calls a winnable position lost', possibleRound, { mistakes: [prematureMistake] }],
  ['the buttons on the board can’t solve the round', possibleRound, { actions: [payAction!] }],
  ['a single tap solves the round', possibleRound, { actions: [oneTapAction] }],
  ['no mistake explains why nearMiss fails', impossibleRound, { mistakes: [] }],
  ['a mistake ends nearMiss early', impossibleRound, { mistakes: [prematureMistake] }],
  ['can’t reach the mistake of nearMiss', impossibleRound, { more: ['Customer’s request times out'] }],
])('the solver reports “%s”', (message, round, overrides) => {
  const { errors, proof } = proveWithGuide(round, overrides);
  expect(errors).toContainEqual(expect.stringContaining(message));
  expect(proof).toBeUndefined();
});

test('a mistake that’s flagged while the round can still be won is printed with the winning moves', () => {
  const play = buildRoundInPlay(possibleRound, { mistakes: [prematureMistake] });
  expect(formatGuideReport(play, proveGuide(play, 1000)).join('\n')).toMatch(
    /still won by: Customer’s request times out \//,
  );
});

const provenRound = { ...possibleRound, guideProof: proveWithGuide(possibleRound).proof };
const lintRound = (round: ProvenRound) =>
  checkPuzzleGames({ file: 'puzzle', path: '', value: { ...guidedPuzzle, rounds: [round] } }).map(formatIssue);
const buildRoundWithMistake = (overrides: object) => ({
  ...provenRound,
  guide: { ...fixtureGuides.twice, mistakes: [{ ...fixtureGuides.twice.mistakes[0]!, ...overrides }] },
});

test('the build asks for a new proof when a guide’s rules change, but not when it’s reworded', () => {
  expect(lintRound(buildRoundWithMistake({ why: 'In other words.' }))).toEqual([]);
  expect(lintRound(buildRoundWithMistake({ lacks: ['anything'] }))).toEqual([
    expect.stringContaining('run npm run prove'),
  ]);
});

test('the build reports an unknown observation, and a highlight that matches nothing', () => {
  expect(lintRound(buildRoundWithMistake({ when: { is: 1, of: 'refunds' } }))[0]).toContain(
    '“refunds” is not observed',
  );
  expect(lintRound({ ...provenRound, timeline: { highlights: ['Shop: refunds'] } })).toEqual([
    expect.stringMatching(/nothing says “Shop: refunds”; there are Customer: pays 20/),
  ]);
});

test('a round’s mistakes come before its puzzle’s, and its other guide keys override the puzzle’s', () => {
  const { guide } = mergeSharedGuide(possibleRound, {
    guide: { actions: [], counter: '', mistakes: [prematureMistake] },
  });
  expect(guide).toEqual({
    ...fixtureGuides.twice,
    counter: '',
    mistakes: [...fixtureGuides.twice.mistakes, prematureMistake],
  });
});
