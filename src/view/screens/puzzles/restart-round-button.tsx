import { Button } from '#view/ui/controls/button.tsx';
import { isAtStart } from '#simulation/puzzles/attempt.ts';
import type { StageProps } from './stage-props.ts';

interface StartAgainProps extends StageProps {
  readonly onClose: () => void;
}

/** Returns to the position in which the round opens. It stands in each dialog to which a player may turn who is stuck. */
export function StartAgain({ model, roundInPlay, attempt, onClose }: StartAgainProps) {
  return (
    <Button
      isOff={isAtStart(roundInPlay, attempt)}
      onClick={() => {
        model.apply({ kind: 'follow', path: roundInPlay.start });
        onClose();
      }}
    >
      Start again
    </Button>
  );
}
