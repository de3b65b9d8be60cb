import { Button } from '#view/ui/controls/button.tsx';
import { isAtRoundStart } from '#simulation/puzzles/attempt.ts';
import type { PuzzleStageProps } from './stage-props.ts';

interface StartAgainProps extends PuzzleStageProps {
  readonly onClose: () => void;
}

/** Returns to the position in which the round opens. It stands in each dialog to which a player may turn who is stuck. */
export function RestartRoundButton({ model, roundInPlay, attempt, onClose }: StartAgainProps) {
  return (
    <Button
      isDisabled={isAtRoundStart(roundInPlay, attempt)}
      onClick={() => {
        model.apply({ kind: 'follow', path: roundInPlay.start });
        onClose();
      }}
    >
      Start again
    </Button>
  );
}
