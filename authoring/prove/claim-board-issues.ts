import type { Claim, Round } from '#content/puzzles/puzzle.ts';
import { buildFinalBoard, formatMessageEvidence } from '#view/figures/game-replay/final-board.ts';
import { buildFixedLayout } from '#view/figures/board/fixed-layout.ts';
import { listBoardTargets } from '#view/figures/board/target-labels.ts';
import { compileCondition } from '#simulation/puzzles/game-condition.ts';
import type { Game } from '#simulation/puzzles/game.ts';
import { findClaimFact, judgeClaimAnswer } from '#simulation/puzzles/judge.ts';
import { resolveNearMissPath } from '#simulation/puzzles/round-paths.ts';
import { replayAll } from '#simulation/simulator/replay.ts';
import { markAsFlaw, type ContentIssue, type Located, issueIf } from '../issue.ts';

/**
 * Checks the board that's shown when a player claims that a round is impossible. The round's example attempt
 * (`nearMiss`) must fail, and the facts and messages that the claim refers to must be on the board when it ends.
 * `hiddenFacts` is the puzzle's `hides`, which the claim can override.
 */
export function checkClaimBoard(
  round: Located<Round>,
  claim: Claim,
  game: Game,
  hiddenFacts: readonly string[] | undefined,
): readonly ContentIssue[] {
  // This builds the same board as `buildClaimBoard`, but skips the random games that measure how much space the stage
  // needs.
  const { replay } = replayAll(game.system, resolveNearMissPath(game, round.value));
  const { state: finalState } = buildFinalBoard(game, replay, claim.evidence);
  const state = { ...finalState, messages: finalState.messages.filter(({ isIdle }) => !isIdle) };
  const fixedLayout = buildFixedLayout([{ board: game.board(replay.states[0]) }], claim.hides ?? hiddenFacts);
  // The targets are the facts and messages that the player can tap as an answer. A correct one has no `why`.
  const targets = claim.facts ? listBoardTargets(state, fixedLayout.hides) : [];
  const correctTargets = targets.filter((target) => judgeClaimAnswer(claim, target).why === undefined);
  return [
    ...issueIf(
      replay.states.some(compileCondition(round.value.goal, game)),
      round,
      'nearMiss',
      'this try reaches the goal',
    ),
    ...issueIf(
      !replay.states.every((visitedState) => game.isWithin(visitedState)),
      round,
      'nearMiss',
      'this try breaks a limit of the round',
    ),
    ...(claim.evidence ?? []).flatMap((fragment) =>
      markAsFlaw(
        issueIf(
          !state.messages.some((message) => formatMessageEvidence(message).includes(fragment)),
          round,
          'claim.evidence',
          `no message of the try says “${fragment}”`,
        ),
      ),
    ),
    ...(claim.facts ?? []).flatMap((fact, index) =>
      markAsFlaw(
        issueIf(
          !targets.some((target) => findClaimFact(claim, target) === fact),
          round,
          `claim.facts[${index}].says`,
          `it is not the first entry that fits any target; the targets: ${targets.join('; ')}`,
        ),
      ),
    ),
    ...markAsFlaw(
      issueIf(
        // Every reasonable answer has to count as correct, but a random tap should still have a fair chance of being
        // wrong.
        correctTargets.length * 3 > targets.length * 2,
        round,
        'claim.facts',
        `${correctTargets.length} of the ${targets.length} targets on the board are right; at most two thirds`,
      ),
    ),
  ];
}
