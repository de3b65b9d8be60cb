import type { Round } from '#content/puzzles/puzzle.ts';
import { buildClaimBoard } from '#view/figures/play/claim-board.ts';
import { listQuotableEvidence } from '#view/figures/play/final-board.ts';
import { describeLastMove } from '#view/figures/play/describe-last-move.ts';
import { listBoardTargets } from '#view/figures/stage/target-labels.ts';
import type { Game } from '#simulation/puzzles/game.ts';
import { judgeClaimAnswer } from '#simulation/puzzles/judge.ts';
import { describeMovePath } from '#simulation/puzzles/prove.ts';
import { lastState } from '#simulation/simulator/replay.ts';

/** Describes a round's good try and the board on which it ends, from what is written and without a search. */
export function formatNearMissReport(
  game: Game,
  round: Round,
  hides: readonly string[] | undefined,
): readonly string[] {
  const { start = [], nearMiss = [], claim, truth } = round;
  const { replay, state, scenery } = buildClaimBoard(game, round, hides);
  const end = lastState(replay);
  const written = [...start, ...nearMiss];
  const made = replay.moves.length;
  const answerTo = (words: string): string =>
    claim?.facts ? ` → ${judgeClaimAnswer(claim, words).why ?? 'RIGHT'}` : '';
  const sections: Readonly<Record<string, readonly string[]>> = {
    'stored solution': truth?.kind === 'possible' ? describeMovePath(game, truth.path) : [],
    start: start.slice(0, made),
    try: written.slice(start.length, made),
    'CANNOT BE PLAYED': written.slice(made, made + 1),
    'last caption': made === 0 ? [] : [describeLastMove(game, replay)],
    targets: listBoardTargets(state, scenery.hides).map((words) => words + answerTo(words)),
    'moves from here': game.system.moves(end).map((step) => game.describeMove(end, step)),
    'evidence to quote': [...new Set(listQuotableEvidence(game, replay))],
  };
  return Object.entries(sections).flatMap(([title, lines]) =>
    lines.length === 0 ? [] : [`  ${title}:`, ...lines.map((line) => `    ${line}`)],
  );
}
