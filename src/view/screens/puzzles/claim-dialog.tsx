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
  readonly onClaim: (reason: Reason | undefined) => void;
}

/**
 * The claim in the courses of earlier releases, where the player chooses a reason. The dialog knows only the reasons, so
 * it looks the same whether the round can be solved or not. A round from the first release has no reasons, so there
 * the dialog only asks whether the player is sure.
 */
export function ClaimDialog({ reasons, isOpen, onClose, onClaim }: ClaimDialogProps) {
  const [chosen, setChosen] = useState<string | null>(null);
  const reason = chosen === null ? undefined : reasons[Number(chosen)];
  const hasReasons = reasons.length > 0;
  const isReady = reason !== undefined || !hasReasons;
  const close = () => {
    setChosen(null);
    onClose();
  };
  const claim = () => {
    if (!isReady) return;
    close();
    onClaim(reason);
  };
  return (
    <Dialog
      title={hasReasons ? 'Why is it impossible?' : 'Is it impossible?'}
      isOpen={isOpen}
      onClose={close}
      actions={
        <Button variant="go" isDisabled={!isReady} onClick={claim}>
          It’s impossible
        </Button>
      }
    >
      {hasReasons ? (
        <OptionList
          legend="Choose the reason."
          options={reasons.map(({ text }, index) => ({ id: `${index}`, text: <Prose text={text} /> }))}
          chosen={chosen}
          onChoose={setChosen}
          onSubmit={claim}
          hasDigitShortcuts
        />
      ) : (
        <p>You’re about to say that no moves lead to the goal. If you’re wrong, you can keep playing.</p>
      )}
    </Dialog>
  );
}
