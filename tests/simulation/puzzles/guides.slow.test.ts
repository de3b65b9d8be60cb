/** The guides of the course's rounds. */
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { proveGuide } from '#authoring/prove/prove-guide.ts';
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
import { resolveOpeningPath } from '#simulation/puzzles/round-paths.ts';
import { lastState } from '#simulation/simulator/replay.ts';
import { chooseSweepSize, sampleUntilRelease } from '#tests/support/sweep.ts';
import { buildRoundGame, isQuickToSearch, coursePuzzles } from './course-rounds.ts';

const allPlays = coursePuzzles.flatMap((puzzle) =>
  puzzle.rounds.map((written) => {
    const round = mergeSharedGuide(written, puzzle) as ProvenRound;
    const game = buildRoundGame(written);
    return [`${puzzle.id} / ${round.id}`, { round, game, start: resolveOpeningPath(game, round) }] as const;
  }),
);
const onTimeline = allPlays.filter(([, { game }]) => game.picture.kind === 'worlds');
const plays = allPlays.filter(([, { round }]) => round.guide);

test('every round on a timeline has a guide, except one that is too large to check', () => {
  expect(onTimeline.filter((each) => !plays.includes(each)).map(([id]) => id)).toEqual([
    'two-values-chosen / quorum-of-one',
  ]);
});

test.each(sampleUntilRelease(plays, 10, ([, { round }]) => isQuickToSearch(round)))(
  'the solver confirms the stored check of the guide of %s',
  (_, play) => expect(proveGuide(play, 2_000_000).proof).toEqual(play.round.guideProof),
  // The duel of two proposers takes minutes.
  600_000,
);

test('the guides explain at least nine in ten losing moves along the shortest solutions', () => {
  const shares = plays.flatMap(([, { round }]) =>
    round.truth.kind === 'possible' ? [round.guideProof!.alongSolutions!] : [],
  );
  expect(shares.filter(([explained, all]) => explained < 0.9 * all)).toEqual([]);
});

function afterTaps(play: RoundInPlay, wanted: readonly number[]): RoundAttempt {
  return wanted.reduce((attempt, pick) => {
    const choices = listTapChoices(buildGuidedOffer(play, play.round.guide, lastState(attempt.play.replay)));
    const choice = choices[pick % choices.length];
    return choice ? applyAttemptAction(play, attempt, choice) : attempt;
  }, startRoundAttempt(play));
}

describe.each(plays)('%s', (_, play) => {
  const { guideProof, truth } = play.round;

  test('opens a stored attempt in the same position, lost for the same reason, and fills in every name', () => {
    fc.assert(
      fc.property(fc.array(fc.nat(20), { minLength: 3, maxLength: 10 }), (wanted) => {
        const attempt = afterTaps(play, wanted);
        const path = attempt.play.replay.indexes;
        const reloaded = startRoundAttempt(play, { path, hints: 0, wrongClaims: 0 });
        expect(tapEndIndex(reloaded.taps.at(-1))).toBe(path.length);
        expect(findLosingTap(reloaded)?.mistake?.written).toBe(findLosingTap(attempt)?.mistake?.written);
        expect(attempt.taps.map(({ says, mistake }) => `${says} ${mistake?.why}`).join()).not.toMatch(/[{}]/);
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
