import { useServices } from '#device/services/services.ts';
import { Button } from '#view/ui/controls/button.tsx';
import type { BackupModel } from './backup-model.ts';
import { formatEventCount, snapshotReasonLabels } from './backup-messages.ts';
import { formatDateTime } from '#view/features/formatting/format-date.ts';
import { SyncWarning } from './sync-warning.tsx';
import styles from './backup.module.css';

/** Lists the snapshots that the app took automatically, each with a button to restore it. */
export function SnapshotList({ model }: { readonly model: BackupModel }) {
  const { clock } = useServices();
  const { snapshots, isBusy } = model.state.value;
  return (
    <>
      <SyncWarning />
      <ul class={`lines ${styles.copies}`}>
        {snapshots.map((snapshot) => (
          <li key={snapshot.at}>
            <div>
              <span class={styles.moment} id={`copy-${snapshot.at}`}>
                {formatDateTime(snapshot.at, clock.now())}
              </span>
              <span class="quiet">
                {snapshotReasonLabels[snapshot.reason]} · {formatEventCount(snapshot.events)}
              </span>
            </div>
            <Button
              isDisabled={isBusy}
              describedBy={`copy-${snapshot.at}`}
              onClick={() => void model.restoreSnapshot(snapshot)}
            >
              Restore this copy
            </Button>
          </li>
        ))}
      </ul>
    </>
  );
}
