import { useState } from 'preact/hooks';
import type { Reason } from '#content/puzzles/puzzle.ts';
import { Prose } from '#view/figures/prose.tsx';
import { Button } from '#view/ui/controls/button.tsx';
import { Dialog } from '#view/ui/controls/dialog.tsx';
import { OptionList } from '#view/ui/answers/option-list.tsx';

interface ClaimDialogProps {
  readonly reasons: readonly Reason[];
  readonly isOpen: boolean;
  readonly onClose: () => void;
  /** `reason` is `undefined` if the round has no reasons to choose from. */
  readonly onClaim: (reason: Reason | undefined) => void;
}

/**
 * Lets the player claim that a round is impossible by choosing a reason. It's only used by courses from earlier
 * releases, whose rounds have `reasons` instead of a `claim`. The dialog only knows the reasons, so it looks the same
 * whether or not the round can be solved. Rounds from the first release have an empty list, so for those it only asks
 * for confirmation.
 */
export function ClaimDialog({ reasons, isOpen, onClose, onClaim }: ClaimDialogProps) {
  const [chosenOptionId, setChosenOptionId] = useState<string | null>(null);
  // An option's ID is its reason's index.
  const reason = chosenOptionId === null ? undefined : reasons[Number(chosenOptionId)];
  const hasReasons = reasons.length > 0;
  const canSubmit = reason !== undefined || !hasReasons;
  const close = () => {
    setChosenOptionId(null);
    onClose();
  };
  const submitClaim = () => {
    if (!canSubmit) return;
    close();
    onClaim(reason);
  };
  return (
    <Dialog
      title={hasReasons ? 'Why is it impossible?' : 'Is it impossible?'}
      isOpen={isOpen}
      onClose={close}
      actions={
        <Button variant="go" isDisabled={!canSubmit} onClick={submitClaim}>
          It’s impossible
        </Button>
      }
    >
      {hasReasons ? (
        <OptionList
          legend="Choose the reason."
          options={reasons.map(({ text }, index) => ({ id: `${index}`, text: <Prose text={text} /> }))}
          chosen={chosenOptionId}
          onChoose={setChosenOptionId}
          onSubmit={submitClaim}
          hasDigitShortcuts
        />
      ) : (
        <p>You’re about to say that no moves lead to the goal. If you’re wrong, you can keep playing.</p>
      )}
    </Dialog>
  );
}
