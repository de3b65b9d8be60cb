/** Tells the player whether the solver can still reach the goal from their position. */
import { formatCount } from '#base/plural.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { countOpeningMoves } from '#simulation/puzzles/attempt.ts';
import { hasMultiMoveTaps, type Tap } from '#simulation/puzzles/guide/taps.ts';
import type { PuzzleStageProps } from '../stage-props.ts';
import type { GoalReachability } from './use-path-to-goal.ts';

/** The player's request: `reach` asks whether the goal is still reachable, and `move` asks for a move. */
export type SolverQuestion = 'reach' | 'move';

/** Returns the tap that contains the move at this index. */
const findTapContaining = ({ attempt }: PuzzleStageProps, moveIndex: number): Tap | undefined =>
  attempt.taps.findLast(({ from }) => from <= moveIndex);

/** Names the move at this index as the board numbers it: by tap, starting from 1 after the round's opening. */
function formatMoveName({ roundInPlay, attempt }: PuzzleStageProps, moveIndex: number): string {
  const openingMoveCount = countOpeningMoves(roundInPlay, attempt);
  const playerTaps = attempt.taps.filter(({ from }) => from >= openingMoveCount && from <= moveIndex);
  return moveIndex < openingMoveCount ? `move ${moveIndex + 1} of the opening` : `move ${playerTaps.length}`;
}

/**
 * Words the solver's answer. The goal is reachable from here (`open`), was reachable until an earlier move (`lost`), or
 * never was (`never`).
 */
export function describeReachability(
  stageProps: PuzzleStageProps,
  reachability: GoalReachability,
  question: SolverQuestion,
): string {
  switch (reachability.kind) {
    case 'open':
      return hasMultiMoveTaps(stageProps.roundInPlay.round.guide)
        ? 'Yes, you can still reach the goal from here.'
        : `Yes. The shortest solution from here takes ${formatCount(reachability.path.length, 'more move')}.`;
    case 'lost': {
      const { states, moves } = stageProps.attempt.play.replay;
      const { openUntil: losingMoveIndex } = reachability;
      const answer = question === 'move' ? 'No move helps from here.' : 'Not from here.';
      return `${answer} The goal became unreachable at ${formatMoveName(stageProps, losingMoveIndex)}: ${stageProps.roundInPlay.game.describeMove(states[losingMoveIndex], moves[losingMoveIndex])}.`;
    }
    case 'never': {
      const advice = 'Tap Impossible, and say why.';
      return question === 'move'
        ? `No move leads to the goal. ${advice}`
        : `No, and no other moves would have got you there. ${advice}`;
    }
    case 'failed':
      return reachability.why;
    default:
      return 'The solver couldn’t check every possibility in two seconds.';
  }
}

interface RewindToSolvableButtonProps extends PuzzleStageProps {
  readonly reachability: GoalReachability | null;
  readonly onClose: () => void;
}

/** Rewinds to just before the tap that made the goal unreachable. Renders nothing unless there was such a tap. */
export function RewindToSolvableButton({ reachability, onClose, ...stageProps }: RewindToSolvableButtonProps) {
  if (reachability?.kind !== 'lost') return null;
  const goBack = () => {
    stageProps.model.apply({
      kind: 'goBack',
      length: findTapContaining(stageProps, reachability.openUntil)?.from ?? reachability.openUntil,
    });
    onClose();
  };
  return <Button onClick={goBack}>Go back to before {formatMoveName(stageProps, reachability.openUntil)}</Button>;
}
