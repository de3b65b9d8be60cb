/** Tells the player what the search has found out about their position. */
import { formatCount } from '#base/plural.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { countOpeningMoves } from '#simulation/puzzles/attempt.ts';
import { hasMultiMoveTaps, type Tap } from '#simulation/puzzles/guide/taps.ts';
import type { PuzzleStageProps } from './stage-props.ts';
import type { GoalReachability } from './use-path-to-goal.ts';

/** What the player has asked: whether the goal is in reach, or for a move. */
export type SolverQuestion = 'reach' | 'move';

/** The tap that contains the move at this position. */
const tapAt = ({ attempt }: PuzzleStageProps, position: number): Tap | undefined =>
  attempt.taps.findLast(({ from }) => from <= position);

/** Names that tap as the board counts: the player’s own moves begin at 1 after those of the opening. */
function moveName({ roundInPlay, attempt }: PuzzleStageProps, position: number): string {
  const given = countOpeningMoves(roundInPlay, attempt);
  const own = attempt.taps.filter(({ from }) => from >= given && from <= position);
  return position < given ? `move ${position + 1} of the opening` : `move ${own.length}`;
}

export function describeReachability(
  stage: PuzzleStageProps,
  outlook: GoalReachability,
  question: SolverQuestion,
): string {
  switch (outlook.kind) {
    case 'open':
      return hasMultiMoveTaps(stage.roundInPlay.round.guide)
        ? 'Yes, you can still reach the goal from here.'
        : `Yes. The shortest solution from here takes ${formatCount(outlook.path.length, 'more move')}.`;
    case 'lost': {
      const { states, moves } = stage.attempt.play.replay;
      const { openUntil } = outlook;
      const answer = question === 'move' ? 'No move helps from here.' : 'Not from here.';
      return `${answer} The goal became unreachable at ${moveName(stage, openUntil)}: ${stage.roundInPlay.game.describeMove(states[openUntil], moves[openUntil])}.`;
    }
    case 'never': {
      const advice = stage.roundInPlay.round.reasons?.length === 0 ? 'Tap Impossible.' : 'Tap Impossible, and say why.';
      return question === 'move'
        ? `No move leads to the goal. ${advice}`
        : `No, and no other moves would have got you there. ${advice}`;
    }
    case 'failed':
      return outlook.why;
    default:
      return 'The solver couldn’t check every possibility in two seconds.';
  }
}

interface WayBackProps extends PuzzleStageProps {
  readonly outlook: GoalReachability | null;
  readonly onClose: () => void;
}

/** Leads back to the last position from which the goal could be reached. */
export function RewindToSolvableButton({ outlook, onClose, ...stage }: WayBackProps) {
  if (outlook?.kind !== 'lost') return null;
  const goBack = () => {
    stage.model.apply({ kind: 'goBack', length: tapAt(stage, outlook.openUntil)?.from ?? outlook.openUntil });
    onClose();
  };
  return <Button onClick={goBack}>Go back to before {moveName(stage, outlook.openUntil)}</Button>;
}
