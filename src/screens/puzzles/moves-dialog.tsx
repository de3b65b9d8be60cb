import type { Run } from '#content/figure.ts';
import { GrowingDiagram } from '#figures/table/growing-diagram.tsx';
import { OtherWays } from '#figures/table/other-ways.tsx';
import { Button } from '#ui/controls/button.tsx';
import { Dialog } from '#ui/controls/dialog.tsx';
import type { PlaceProps } from './place-props.ts';
import { ShareLink } from './share-link.tsx';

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
      <Button
        isOff={attempt.play.replay.moves.length === 0}
        onClick={() => {
          model.apply({ kind: 'goBack', length: 0 });
          onClose();
        }}
      >
        Start again
      </Button>
      <ShareLink {...place} />
    </Dialog>
  );
}
