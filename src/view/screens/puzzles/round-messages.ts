/** What the board says and announces about the player's last tap. */
import { useEffect, useRef } from 'preact/hooks';
import { describeLastMove } from '#view/figures/play/describe-last-move.ts';
import { appendFocusedMove } from '#view/figures/board/move-list.tsx';
import { describeTimersLeft } from '#view/figures/timeline/budgets.ts';
import { findLosingTap } from '#simulation/puzzles/attempt.ts';
import { interpolateObservations } from '#simulation/puzzles/game-condition.ts';
import type { GoalPartStatus } from '#simulation/puzzles/judge.ts';
import { lastState, type Replay } from '#simulation/simulator/replay.ts';
import { announce } from '#view/ui/layout/live-region.tsx';
import { formatPlayerMoveCount } from './round-footer.tsx';
import type { PuzzleStageProps } from './stage-props.ts';
import type { RoundBoard } from './use-round-board.ts';

export const DEAD_END_MESSAGE = 'Dead end.';

/** Every round opens with this, so it doesn't give away which rounds it applies to. */
export const MAY_BE_IMPOSSIBLE_MESSAGE = 'Some goals are impossible.';

/** Why the last tap lost the attempt, if it did. */
export const getDeadEndReason = ({ attempt }: PuzzleStageProps): string | undefined =>
  attempt.taps.at(-1)?.mistake?.why;

/** What the last tap did, and what's left if the board has nothing more to tap. */
export function describeLastTap({ roundInPlay, attempt }: PuzzleStageProps, { moves, allMoves }: RoundBoard): string {
  const tap = attempt.taps.at(-1);
  const last = tap && (tap.says ?? `${describeLastMove(roundInPlay.game, attempt.play.replay)}.`);
  const advice = findLosingTap(attempt) ? 'Try another way' : 'Undo, get a hint';
  const end =
    allMoves.length > 0 ? 'Any other moves are under More.' : `No moves left. ${advice}, or declare it impossible.`;
  return [last, moves.length === 0 && end].filter(Boolean).join(' ');
}

/** The limit that decides the round. Empty if there is none. */
export function formatRoundCounter(
  { roundInPlay: { game } }: PuzzleStageProps,
  { guide }: RoundBoard,
  shown: Replay<unknown, unknown>,
): string {
  const state = lastState(shown);
  return guide?.counter === undefined
    ? describeTimersLeft(game, state)
    : interpolateObservations(guide.counter, game, state);
}

/** Screen readers hear what a tap did, which parts of the goal it has reached, and then what they can do next. */
export function useTapAnnouncements(
  stage: PuzzleStageProps,
  board: RoundBoard,
  parts: readonly GoalPartStatus[],
): void {
  const path = stage.attempt.play.replay.indexes;
  const before = useRef({ path, parts });
  useEffect(() => {
    const known = before.current;
    before.current = { path, parts };
    if (known.path === path) return;
    const why = getDeadEndReason(stage);
    const reached = parts.filter(({ isReached }, index) => isReached && !known.parts[index]?.isReached);
    const result = [describeLastTap(stage, board), ...reached.map(({ text }) => `Reached: ${text}.`)].join(' ');
    if (path.length < known.path.length) announce(appendFocusedMove(`Back at ${formatPlayerMoveCount(stage)}.`));
    else if (why)
      announce(`${DEAD_END_MESSAGE} ${why} You can try another way, keep playing, or declare it impossible.`);
    else announce(board.moves.length === 0 ? result : appendFocusedMove(result));
  }, [path]);
}
