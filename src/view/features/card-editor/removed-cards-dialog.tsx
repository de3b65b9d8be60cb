import type { VNode } from 'preact';
import { formatCount } from '#base/plural.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { ConfirmDialog } from '#view/ui/controls/confirm-dialog.tsx';

interface RemovedCardsDialogProps {
  /** How many reviewed cards the edit removes. */
  readonly count: number;
  readonly onSave: () => void;
  readonly onClose: () => void;
}

/** Asks before saving an edit that removes cards which the learner has reviewed. */
export function RemovedCardsDialog({ count, onSave, onClose }: RemovedCardsDialogProps): VNode {
  return (
    <ConfirmDialog
      title={`Remove ${formatCount(count, 'reviewed card')}?`}
      action="Save anyway"
      alternative={<Button onClick={onClose}>Keep editing</Button>}
      onConfirm={onSave}
      onClose={onClose}
    >
      <p>
        Each blank or direction is a card with its own schedule. This edit removes {formatCount(count, 'card')} that
        you’ve reviewed, and any card that it adds starts as new.
      </p>
    </ConfirmDialog>
  );
}
