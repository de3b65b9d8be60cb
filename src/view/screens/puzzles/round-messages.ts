/** What the board says and announces about the player's last tap. */
import { useEffect, useRef } from 'preact/hooks';
import { lastMoveWords } from '#view/figures/play/describe-last-move.ts';
import { withSelectedMove } from '#view/figures/board/move-list.tsx';
import { timersLeft } from '#view/figures/timeline/budgets.ts';
import { lossIn } from '#simulation/puzzles/attempt.ts';
import { liveText } from '#simulation/puzzles/game-condition.ts';
import type { GoalPart } from '#simulation/puzzles/judge.ts';
import { lastState, type Replay } from '#simulation/simulator/replay.ts';
import { announce } from '#view/ui/layout/live-region.tsx';
import { countWords } from './round-footer.tsx';
import type { StageProps } from './stage-props.ts';
import type { RoundBoard } from './use-round-board.ts';

export const DEAD_END = 'Dead end.';

/** Every round opens with this, so it doesn't give away which rounds it applies to. */
export const MAY_BE_IMPOSSIBLE = 'Some goals are impossible.';

/** Why the last tap lost the attempt, if it did. */
export const whyLost = ({ attempt }: StageProps): string | undefined => attempt.taps.at(-1)?.mistake?.why;

/** What the last tap did, and what's left if the board has nothing more to tap. */
export function tapWords({ roundInPlay, attempt }: StageProps, { moves, allMoves }: RoundBoard): string {
  const tap = attempt.taps.at(-1);
  const last = tap && (tap.says ?? `${lastMoveWords(roundInPlay.game, attempt.play.replay)}.`);
  const advice = lossIn(attempt) ? 'Try another way' : 'Undo, get a hint';
  const end =
    allMoves.length > 0 ? 'Any other moves are under More.' : `No moves left. ${advice}, or declare it impossible.`;
  return [last, moves.length === 0 && end].filter(Boolean).join(' ');
}

/** The limit that decides the round. Empty if there is none. */
export function counterWords(
  { roundInPlay: { game } }: StageProps,
  { guide }: RoundBoard,
  shown: Replay<unknown, unknown>,
): string {
  const state = lastState(shown);
  return guide?.counter === undefined ? timersLeft(game, state) : liveText(guide.counter, game, state);
}

/** Screen readers hear what a tap did, which parts of the goal it has reached, and then what they can do next. */
export function useSpokenTaps(stage: StageProps, board: RoundBoard, parts: readonly GoalPart[]): void {
  const path = stage.attempt.play.replay.indexes;
  const before = useRef({ path, parts });
  useEffect(() => {
    const known = before.current;
    before.current = { path, parts };
    if (known.path === path) return;
    const why = whyLost(stage);
    const reached = parts.filter(({ isReached }, index) => isReached && !known.parts[index]?.isReached);
    const result = [tapWords(stage, board), ...reached.map(({ text }) => `Reached: ${text}.`)].join(' ');
    if (path.length < known.path.length) announce(withSelectedMove(`Back at ${countWords(stage)}.`));
    else if (why) announce(`${DEAD_END} ${why} You can try another way, keep playing, or declare it impossible.`);
    else announce(board.moves.length === 0 ? result : withSelectedMove(result));
  }, [path]);
}
