/** Tells the player what the search has found out about their position. */
import { counted } from '#base/plural.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { givenMoves } from '#simulation/puzzles/attempt.ts';
import { hasBundles, type Tap } from '#simulation/puzzles/guide/taps.ts';
import type { StageProps } from './stage-props.ts';
import type { GoalOutlook } from './use-path-to-goal.ts';

/** What the player has asked: whether the goal is in reach, or for a move. */
export type OutlookQuestion = 'reach' | 'move';

/** The tap that contains the move at this position. */
const tapAt = ({ attempt }: StageProps, position: number): Tap | undefined =>
  attempt.taps.findLast(({ from }) => from <= position);

/** Names that tap as the board counts: the player’s own moves begin at 1 after those of the opening. */
function moveName({ roundInPlay, attempt }: StageProps, position: number): string {
  const given = givenMoves(roundInPlay, attempt);
  const own = attempt.taps.filter(({ from }) => from >= given && from <= position);
  return position < given ? `move ${position + 1} of the opening` : `move ${own.length}`;
}

export function outlookWords(stage: StageProps, outlook: GoalOutlook, question: OutlookQuestion): string {
  switch (outlook.kind) {
    case 'open':
      return hasBundles(stage.roundInPlay.round.guide)
        ? 'Yes, you can still reach the goal from here.'
        : `Yes. The shortest solution from here takes ${counted(outlook.path.length, 'more move')}.`;
    case 'lost': {
      const { states, moves } = stage.attempt.play.replay;
      const { openUntil } = outlook;
      const answer = question === 'move' ? 'No move helps from here.' : 'Not from here.';
      return `${answer} The goal became unreachable at ${moveName(stage, openUntil)}: ${stage.roundInPlay.game.say(states[openUntil], moves[openUntil])}.`;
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

interface WayBackProps extends StageProps {
  readonly outlook: GoalOutlook | null;
  readonly onClose: () => void;
}

/** Leads back to the last position from which the goal could be reached. */
export function WayBack({ outlook, onClose, ...stage }: WayBackProps) {
  if (outlook?.kind !== 'lost') return null;
  const goBack = () => {
    stage.model.apply({ kind: 'goBack', length: tapAt(stage, outlook.openUntil)?.from ?? outlook.openUntil });
    onClose();
  };
  return <Button onClick={goBack}>Go back to before {moveName(stage, outlook.openUntil)}</Button>;
}
