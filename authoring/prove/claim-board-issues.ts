import type { Claim, Round } from '#content/puzzles/puzzle.ts';
import { finalBoard, messagePhrase } from '#view/figures/play/final-board.ts';
import { sceneryOf } from '#view/figures/stage/scenery.ts';
import { targetsOn } from '#view/figures/stage/target-labels.ts';
import { testOf } from '#simulation/puzzles/game-condition.ts';
import type { Game } from '#simulation/puzzles/game.ts';
import { entryFor, reasonFor } from '#simulation/puzzles/judge.ts';
import { nearMissOf } from '#simulation/puzzles/round-paths.ts';
import { replayAll } from '#simulation/simulator/replay.ts';
import { asFlaw, type ContentIssue, type Located, issueIf } from '../issue.ts';

/** The try of a claim must fail, and the facts that the claim names must be on the board where the try ends. */
export function claimBoardIssues(
  round: Located<Round>,
  claim: Claim,
  game: Game,
  hides: readonly string[] | undefined,
): readonly ContentIssue[] {
  // This is the board of `claimBoard`, without the random games that tell the stage how much room it needs.
  const { replay } = replayAll(game.system, nearMissOf(game, round.value));
  const { state: last } = finalBoard(game, replay, claim.evidence);
  const state = { ...last, messages: last.messages.filter(({ isIdle }) => !isIdle) };
  const scenery = sceneryOf([{ board: game.board(replay.states[0]) }], claim.hides ?? hides);
  const targets = claim.facts ? targetsOn(state, scenery.hides) : [];
  const right = targets.filter((words) => reasonFor(claim, words).why === undefined);
  return [
    ...issueIf(replay.states.some(testOf(round.value.goal, game)), round, 'nearMiss', 'this try reaches the goal'),
    ...issueIf(
      !replay.states.every((each) => game.isWithin(each)),
      round,
      'nearMiss',
      'this try breaks a limit of the round',
    ),
    ...(claim.evidence ?? []).flatMap((piece) =>
      asFlaw(
        issueIf(
          !state.messages.some((message) => messagePhrase(message).includes(piece)),
          round,
          'claim.evidence',
          `no message of the try says “${piece}”`,
        ),
      ),
    ),
    ...(claim.facts ?? []).flatMap((entry, index) =>
      asFlaw(
        issueIf(
          !targets.some((words) => entryFor(claim, words) === entry),
          round,
          `claim.facts[${index}].says`,
          `it is not the first entry that fits any target; the targets: ${targets.join('; ')}`,
        ),
      ),
    ),
    ...asFlaw(
      issueIf(
        // Every fair answer has to count, but a blind tap should still be a gamble.
        right.length * 3 > targets.length * 2,
        round,
        'claim.facts',
        `${right.length} of the ${targets.length} targets on the board are right; at most two thirds`,
      ),
    ),
  ];
}
