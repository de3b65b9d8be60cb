import type { Round } from '#content/puzzles/puzzle.ts';
import { buildClaimBoard } from '#view/figures/game-replay/claim-board.ts';
import { listQuotableEvidence } from '#view/figures/game-replay/final-board.ts';
import { describeLastMove } from '#view/figures/game-replay/describe-last-move.ts';
import { listBoardTargets } from '#view/figures/board/target-labels.ts';
import type { Game } from '#simulation/puzzles/game.ts';
import { judgeClaimAnswer } from '#simulation/puzzles/judge.ts';
import { describeMovePath } from '#simulation/puzzles/prove.ts';
import { lastState } from '#simulation/simulator/replay.ts';

/**
 * Describes a round's example attempt (`nearMiss`) and the board that it ends on. It only replays moves, and doesn't
 * search.
 */
export function formatNearMissReport(
  game: Game,
  round: Round,
  hiddenFacts: readonly string[] | undefined,
): readonly string[] {
  const { start = [], nearMiss = [], claim, truth } = round;
  const { replay, state, fixedLayout } = buildClaimBoard(game, round, hiddenFacts);
  const finalState = lastState(replay);
  const scriptedMoves = [...start, ...nearMiss];
  // The replay stops at the first move that can't be played.
  const playedCount = replay.moves.length;
  const formatVerdict = (target: string): string =>
    claim.facts ? ` → ${judgeClaimAnswer(claim, target).why ?? 'RIGHT'}` : '';
  const sections: Readonly<Record<string, readonly string[]>> = {
    'stored solution': truth?.kind === 'possible' ? describeMovePath(game, truth.path) : [],
    start: start.slice(0, playedCount),
    try: scriptedMoves.slice(start.length, playedCount),
    'CANNOT BE PLAYED': scriptedMoves.slice(playedCount, playedCount + 1),
    'last caption': playedCount === 0 ? [] : [describeLastMove(game, replay)],
    targets: listBoardTargets(state, fixedLayout.hides).map((target) => target + formatVerdict(target)),
    'moves from here': game.system.moves(finalState).map((move) => game.describeMove(finalState, move)),
    'evidence to quote': [...new Set(listQuotableEvidence(game, replay))],
  };
  return Object.entries(sections).flatMap(([title, lines]) =>
    lines.length === 0 ? [] : [`  ${title}:`, ...lines.map((line) => `    ${line}`)],
  );
}
