import { Button } from '#view/ui/controls/button.tsx';
import { isAtRoundStart } from '#simulation/puzzles/attempt.ts';
import type { PuzzleStageProps } from '../stage-props.ts';

interface RestartRoundButtonProps extends PuzzleStageProps {
  readonly onClose: () => void;
}

/** Returns to the round's opening position, and closes the dialog that contains the button. */
export function RestartRoundButton({ model, roundInPlay, attempt, onClose }: RestartRoundButtonProps) {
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
