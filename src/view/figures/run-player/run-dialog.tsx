import { useLayoutEffect } from 'preact/hooks';
import { rejectExcludedImport } from '#base/excluded-import.ts';
import type { Run } from '#content/figures/figure.ts';
import { RunView } from './run-view.tsx';
import { useRunPlayer } from './use-run-player.ts';
import { Dialog } from '#view/ui/controls/dialog.tsx';
import { Deferred } from '#view/ui/layout/deferred.tsx';

const loadProofPanel = import.meta.env.WITHOUT_LAB
  ? rejectExcludedImport
  : async () => (await import('#view/figures/proof/proof-panel.tsx')).ProofPanel;

interface RunDialogProps {
  readonly run: Run;
  readonly title: string;
  /** How many events are already drawn when playback starts. */
  readonly from?: number | undefined;
  readonly onClose: () => void;
}

/**
 * Plays a run with a sentence for each event. If the run came from a simulation, the learner can also take it over in
 * the lab or search every order of events.
 */
export function RunDialog({ run, title, from = 0, onClose }: RunDialogProps) {
  const player = useRunPlayer(run.events.length, from);
  useLayoutEffect(() => player.play(), []);
  return (
    <Dialog title={title} isOpen onClose={onClose} closesOnBackdropClick>
      <div class="stack">
        <RunView run={run} title={title} player={player} isPlayable />
        {run.simulation && <Deferred load={loadProofPanel} props={{ question: run.simulation }} />}
      </div>
    </Dialog>
  );
}
