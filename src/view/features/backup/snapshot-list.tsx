import { useServices } from '#device/services/services.ts';
import { Button } from '#view/ui/controls/button.tsx';
import type { BackupModel } from './backup-model.ts';
import { formatEventCount, formatDateTime, snapshotReasonLabels } from './backup-messages.ts';
import { SyncWarning } from './sync-warning.tsx';
import styles from './backup.module.css';

/** The copies that the app made by itself, each with a button to restore it. */
export function SnapshotList({ model }: { readonly model: BackupModel }) {
  const { clock } = useServices();
  const { copies, isBusy } = model.state.value;
  return (
    <>
      <SyncWarning />
      <ul class={`lines ${styles.copies}`}>
        {copies.map((copy) => (
          <li key={copy.at}>
            <div>
              <span class={styles.moment} id={`copy-${copy.at}`}>
                {formatDateTime(copy.at, clock.now())}
              </span>
              <span class="quiet">
                {snapshotReasonLabels[copy.reason]} · {formatEventCount(copy.events)}
              </span>
            </div>
            <Button isDisabled={isBusy} describedBy={`copy-${copy.at}`} onClick={() => void model.bringBack(copy)}>
              Restore this copy
            </Button>
          </li>
        ))}
      </ul>
    </>
  );
}
