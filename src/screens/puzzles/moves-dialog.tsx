import type { Run } from '#content/figure.ts';
import { GrowingDiagram } from '#figures/table/growing-diagram.tsx';
import { OtherWays } from '#figures/table/other-ways.tsx';
import { Dialog } from '#ui/controls/dialog.tsx';
import type { PlaceProps } from './place-props.ts';
import { ShareLink } from './share-link.tsx';
import { StartAgain } from './start-again.tsx';

interface MovesDialogProps extends PlaceProps {
  readonly run: Run;
  readonly isOpen: boolean;
  readonly onClose: () => void;
}

/** The moves made so far as messages over time, and the ways back. */
export function MovesDialog({ run, isOpen, onClose, ...place }: MovesDialogProps) {
  const { model, attempt } = place;
  return (
    <Dialog title="What has happened" isOpen={isOpen} onClose={onClose}>
      <GrowingDiagram run={run} title="The run so far" />
      <OtherWays
        play={attempt.play}
        onFollow={(way) => {
          model.apply({ kind: 'follow', way });
          onClose();
        }}
      />
      <StartAgain {...place} onClose={onClose} />
      <ShareLink {...place} />
    </Dialog>
  );
}
