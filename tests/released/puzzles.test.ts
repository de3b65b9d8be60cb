/**
 * Checks that puzzle links and progress from earlier releases still work. They count moves from the initial state, even
 * in rounds that now open with a few moves already played.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { buildPuzzleIndex } from '#authoring/compile/puzzle-pages.ts';
import type { ProvenPuzzle, ProvenRound } from '#content/compiled.ts';
import { puzzle } from '#content/puzzles/puzzle.ts';
import { REPAIR_ROUND_ID } from '#content/puzzles/repair.ts';
import type { ProgressEvent } from '#study/progress/log/event.ts';
import { computePuzzleProgress } from '#study/progress/course/puzzle-progress.ts';
import { parseSharedRun } from '#simulation/puzzles/shared-run.ts';
import { resolveOpeningPath } from '#simulation/puzzles/round-paths.ts';
import { applyAttemptAction, startRoundAttempt, startSharedAttempt } from '#simulation/puzzles/attempt.ts';
import { loadGameOrThrow } from '#tests/support/loaded-game.ts';
import { allLinks, linesOf, releases, sample } from './samples.ts';

const folder = new URL('../../content/distributed-systems/puzzles/', import.meta.url);
const puzzles = readdirSync(folder).map((file) =>
  puzzle.parse(JSON.parse(readFileSync(new URL(file, folder), 'utf8'))),
);
const getPuzzle = (id: string) => puzzles.find((candidate) => candidate.id === id)!;

async function loadPlayableRound(puzzleId: string, roundId: string) {
  const round = getPuzzle(puzzleId).rounds.find(({ id }) => id === roundId) as ProvenRound;
  const game = await loadGameOrThrow(round.system);
  return { round, game, start: resolveOpeningPath(game, round) };
}

const events = releases.flatMap((release) =>
  linesOf(sample(`backup-${release}.jsonl`))
    // Skip the header line.
    .slice(1)
    .map((line) => JSON.parse(line) as ProgressEvent),
);
const sharedRuns = allLinks
  .filter((link) => /^\/puzzles\/.*#/.test(link))
  .map((link) => parseSharedRun(link.split('#')[1]!)!);

test('a released link opens the same position, even in a round that now starts later', async () => {
  const laterStartLinks = sharedRuns.filter((link) =>
    getPuzzle(link.puzzle).rounds.some(({ id, start }) => id === link.round && start),
  );
  // Make sure that the loop below has plenty of cases.
  expect(laterStartLinks.length).toBeGreaterThan(40);
  for (const link of laterStartLinks) {
    const attempt = startSharedAttempt(await loadPlayableRound(link.puzzle, link.round), link.moves);
    expect(attempt.play.replay.indexes, link.round).toEqual(link.moves);
  }
});

test('a stored attempt resumes where it was left, and can be undone back to the initial state', async () => {
  const attempts = events.flatMap((event) => (event.kind === 'puzzleAttempted' ? [event] : []));
  // The backups only have attempts at first rounds. To cover later rounds, treat each shared link as a saved attempt.
  const linkAttempts = sharedRuns.map((link) => ({ ...link, path: link.moves, hints: 0, wrongClaims: 0 }));
  expect(attempts).not.toEqual([]);
  for (const savedAttempt of [...attempts, ...linkAttempts]) {
    const roundInPlay = await loadPlayableRound(savedAttempt.puzzle, savedAttempt.round);
    const attempt = startRoundAttempt(roundInPlay, savedAttempt);
    expect(attempt.play.replay.indexes, savedAttempt.round).toEqual(savedAttempt.path);
    const { replay } = applyAttemptAction(roundInPlay, attempt, { kind: 'goBack', length: 0 }).play;
    expect(replay.states).toEqual([roundInPlay.game.system.init()]);
  }
});

/** The solves in the samples that took a detour, each with the par that its release had. */
const detours = [
  { round: 'three-ticks', moves: 10, par: 7 },
  { round: 'two-believers', moves: 11, par: 10 },
  { round: 'not-seen-yet', moves: 12, par: 9 },
];

test('every solved round still exists, and its par equals the recorded number of moves', () => {
  const solves = events.flatMap((event) => (event.kind === 'puzzleSolved' ? [event] : []));
  expect(solves.map(({ round }) => round)).toContain(REPAIR_ROUND_ID);
  for (const solve of solves) {
    const { rounds, repair } = getPuzzle(solve.puzzle);
    const provenOutcome = rounds.find(({ id }) => id === solve.round)?.truth;
    // A repair round, or a round whose goal is impossible, is solved in 0 moves. If the round no longer exists, the
    // `&&` gives `undefined` instead, which fails the assertion.
    const currentPar =
      solve.round === REPAIR_ROUND_ID
        ? repair && 0
        : provenOutcome?.kind === 'possible'
          ? provenOutcome.par
          : provenOutcome && 0;
    const detour = detours.find(({ round, moves }) => round === solve.round && moves === solve.moves);
    expect(currentPar, solve.round).toBe(detour?.par ?? solve.moves);
  }
});

test.each([
  ['reading-the-past', ['one-of-three', 'two-and-one', 'they-overlap']],
  ['the-stand-in', ['sloppy', 'strict', 'handed-off']],
  ['acknowledged-and-lost', ['asynchronous', 'semi-synchronous', 'quorum']],
])('%s stays solved for learners who finished it before it gained a repair round', (id, releasedRoundIds) => {
  const [summary] = buildPuzzleIndex([getPuzzle(id) as ProvenPuzzle]).puzzles;
  const solvedRound = { prediction: null, open: null, solves: [], isSolved: true };
  const rounds = Object.fromEntries(releasedRoundIds.map((round) => [round, solvedRound]));
  expect(summary!.hasRepair).toBe(true);
  expect(computePuzzleProgress(summary!, [{ puzzle: id, rounds, cards: [], lastAt: 0 }]).isSolved).toBe(true);
});
