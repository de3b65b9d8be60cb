/** Checks the guides of the course's puzzle rounds. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { proveGuide } from '#authoring/prove/prove-guide.ts';
import { buildTapGraph, findNodesLeadingTo, type TapNode } from '#authoring/prove/tap-graph.ts';
import { mergeSharedGuide } from '#authoring/shared-guide.ts';
import type { ProvenRound } from '#content/compiled.ts';
import {
  applyAttemptAction,
  startRoundAttempt,
  findLosingTap,
  type RoundAttempt,
} from '#simulation/puzzles/attempt.ts';
import type { RoundInPlay } from '#simulation/puzzles/round-in-play.ts';
import { chooseHintTap } from '#simulation/puzzles/guide/hint.ts';
import { listTapChoices, buildGuidedOffer } from '#simulation/puzzles/guide/guided-offer.ts';
import { tapEndIndex } from '#simulation/puzzles/guide/taps.ts';
import { describeMovePath } from '#simulation/puzzles/prove.ts';
import { resolveOpeningPath } from '#simulation/puzzles/round-paths.ts';
import { lastState } from '#simulation/simulator/replay.ts';
import { chooseSweepSize, sampleUntilRelease } from '#tests/support/sweep.ts';
import { buildRoundGame, isQuickToSearch, coursePuzzles } from './course-rounds.ts';

const allPlays = coursePuzzles.flatMap((puzzle) =>
  puzzle.rounds.map((sourceRound) => {
    const round = mergeSharedGuide(sourceRound, puzzle) as ProvenRound;
    const game = buildRoundGame(sourceRound);
    return [`${puzzle.id} / ${round.id}`, { round, game, start: resolveOpeningPath(game, round) }] as const;
  }),
);
const timelinePlays = allPlays.filter(([, { game }]) => game.picture.kind === 'worlds');
const guidedPlays = allPlays.filter(([, { round }]) => round.guide);

test('every round on a timeline has a guide, except one that is too large to check', () => {
  expect(timelinePlays.filter((entry) => !guidedPlays.includes(entry)).map(([id]) => id)).toEqual([
    'two-values-chosen / quorum-of-one',
  ]);
});

test.each(sampleUntilRelease(guidedPlays, 10, ([, { round }]) => isQuickToSearch(round)))(
  'the solver confirms the stored guide proof of %s',
  (_, play) => expect(proveGuide(play, 2_000_000).proof).toEqual(play.round.guideProof),
  // The round with duelling proposers takes minutes.
  600_000,
);

test('the guides explain at least nine in ten losing moves along the shortest solutions', () => {
  const coverages = guidedPlays.flatMap(([, { round }]) =>
    round.truth.kind === 'possible' ? [round.guideProof!.alongSolutions!] : [],
  );
  expect(coverages.filter(([explainedCount, totalCount]) => explainedCount < 0.9 * totalCount)).toEqual([]);
});

const corePlays = timelinePlays.filter(([id]) =>
  coursePuzzles.some((puzzle) => !puzzle.isExtra && id.startsWith(`${puzzle.id} / `)),
);

// The content check makes sure that each of these mistakes has a `cause`.
test.each(corePlays)('no tap in %s leads to a dead end without a mistake', (_, play) => {
  const tapGraph = buildTapGraph(play, () => false);
  // A possible round names a mistake at the tap that loses it. In an impossible round, one only has to lie ahead.
  const isEnding = ({ isGoal, next = [] }: TapNode): boolean =>
    play.round.truth.kind === 'possible' ? isGoal : next.some(({ taps }) => taps.at(-1)?.mistake);
  const openNodes = findNodesLeadingTo(tapGraph, isEnding);
  const silentNodes = tapGraph.nodes.filter((node) => !openNodes.has(node));
  expect(silentNodes.map(({ path }) => describeMovePath(play.game, path).join(' / '))).toEqual([]);
});

/** Plays one tap for each number in `picks`, which selects from the taps on offer and wraps around. */
function playTaps(play: RoundInPlay, picks: readonly number[]): RoundAttempt {
  return picks.reduce((attempt, pick) => {
    const choices = listTapChoices(buildGuidedOffer(play, play.round.guide, lastState(attempt.play.replay)));
    const choice = choices[pick % choices.length];
    return choice ? applyAttemptAction(play, attempt, choice) : attempt;
  }, startRoundAttempt(play));
}

describe.each(guidedPlays)('%s', (_, play) => {
  const { guideProof, truth } = play.round;

  test('reopens a saved attempt in the same position and with the same mistake, and fills in every placeholder', async () => {
    await fc.assert(
      fc.property(fc.array(fc.nat(20), { minLength: 3, maxLength: 10 }), (picks) => {
        const attempt = playTaps(play, picks);
        const path = attempt.play.replay.indexes;
        const reloadedAttempt = startRoundAttempt(play, { path, hints: 0, wrongClaims: 0 });
        expect(tapEndIndex(reloadedAttempt.taps.at(-1))).toBe(path.length);
        expect(findLosingTap(reloadedAttempt)?.mistake?.definition).toBe(findLosingTap(attempt)?.mistake?.definition);
        expect(attempt.taps.map(({ says, mistake }) => `${says} ${mistake?.explanation}`).join()).not.toMatch(/[{}]/);
      }),
      { numRuns: chooseSweepSize(8, 300), seed: 1 },
    );
  });

  test.runIf(truth.kind === 'possible')('is solved by its hints, each of which points at a button on the board', () => {
    const path = guideProof!.path!;
    let attempt = startRoundAttempt(play);
    while (!attempt.isSolved) {
      const { replay } = attempt.play;
      const hint = chooseHintTap(play, replay, path.slice(replay.indexes.length));
      expect(hint.kind).not.toBe('singleMoves');
      attempt = applyAttemptAction(play, attempt, hint);
      expect(attempt.play.replay.indexes).toEqual(path.slice(0, attempt.play.replay.indexes.length));
    }
  });
});
