import type { Claim, Round } from '#content/puzzles/puzzle.ts';
import { buildFinalBoard, formatMessageEvidence } from '#view/figures/play/final-board.ts';
import { buildScenery } from '#view/figures/stage/scenery.ts';
import { listBoardTargets } from '#view/figures/stage/target-labels.ts';
import { compileCondition } from '#simulation/puzzles/game-condition.ts';
import type { Game } from '#simulation/puzzles/game.ts';
import { findClaimFact, judgeClaimAnswer } from '#simulation/puzzles/judge.ts';
import { resolveNearMissPath } from '#simulation/puzzles/round-paths.ts';
import { replayAll } from '#simulation/simulator/replay.ts';
import { markAsFlaw, type ContentIssue, type Located, issueIf } from '../issue.ts';

/** The try of a claim must fail, and the facts that the claim names must be on the board where the try ends. */
export function checkClaimBoard(
  round: Located<Round>,
  claim: Claim,
  game: Game,
  hides: readonly string[] | undefined,
): readonly ContentIssue[] {
  // This is the board of `claimBoard`, without the random games that tell the stage how much room it needs.
  const { replay } = replayAll(game.system, resolveNearMissPath(game, round.value));
  const { state: last } = buildFinalBoard(game, replay, claim.evidence);
  const state = { ...last, messages: last.messages.filter(({ isIdle }) => !isIdle) };
  const scenery = buildScenery([{ board: game.board(replay.states[0]) }], claim.hides ?? hides);
  const targets = claim.facts ? listBoardTargets(state, scenery.hides) : [];
  const right = targets.filter((words) => judgeClaimAnswer(claim, words).why === undefined);
  return [
    ...issueIf(
      replay.states.some(compileCondition(round.value.goal, game)),
      round,
      'nearMiss',
      'this try reaches the goal',
    ),
    ...issueIf(
      !replay.states.every((each) => game.isWithin(each)),
      round,
      'nearMiss',
      'this try breaks a limit of the round',
    ),
    ...(claim.evidence ?? []).flatMap((piece) =>
      markAsFlaw(
        issueIf(
          !state.messages.some((message) => formatMessageEvidence(message).includes(piece)),
          round,
          'claim.evidence',
          `no message of the try says “${piece}”`,
        ),
      ),
    ),
    ...(claim.facts ?? []).flatMap((entry, index) =>
      markAsFlaw(
        issueIf(
          !targets.some((words) => findClaimFact(claim, words) === entry),
          round,
          `claim.facts[${index}].says`,
          `it is not the first entry that fits any target; the targets: ${targets.join('; ')}`,
        ),
      ),
    ),
    ...markAsFlaw(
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
