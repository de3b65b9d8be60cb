import { useState } from 'preact/hooks';
import type { BackupModel } from '#view/features/backup/backup-model.ts';
import { OutcomeNotice } from '#view/features/backup/outcome-notice.tsx';
import { useServices } from '#device/services/services.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { ConfirmDialog } from '#view/ui/controls/confirm-dialog.tsx';
import { Deferred } from '#view/ui/layout/deferred.tsx';
import type { StorageSettingsModel } from './storage-settings-model.ts';
import styles from './settings-screen.module.css';

interface DeleteEverythingProps {
  readonly model: StorageSettingsModel;
  readonly backup: BackupModel;
}

/** The "Delete everything" button and its confirmation dialog, which offers a backup and a final sync first. */
export function DeleteEverything({ model, backup }: DeleteEverythingProps) {
  const { sync, optional } = useServices();
  const [isOpen, setOpen] = useState(false);
  const { deletionOutcome, hasDesignReviews, hasLab } = model.state.value;
  // Deleting has to wait for a backup that is still being prepared or shared.
  const isBusy = model.state.value.isBusy || backup.state.value.isBusy;
  /** Opens the confirmation dialog. */
  const ask = () => {
    model.clearDeletionOutcome();
    backup.clearOutcome();
    setOpen(true);
  };
  const confirmDeletion = async () => {
    await model.deleteEverything();
    backup.clearOutcome();
    setOpen(false);
    await backup.loadSnapshots();
  };
  return (
    <>
      <div class={styles.deleting}>
        <OutcomeNotice outcome={deletionOutcome} />
        <Button variant="quiet" isDisabled={model.state.value.isBusy} onClick={ask}>
          Delete everything…
        </Button>
      </div>
      {isOpen && deletionOutcome === null && (
        <ConfirmDialog
          title="Delete everything?"
          action="Delete everything"
          variant="danger"
          isDisabled={isBusy}
          alternative={
            <Button isDisabled={isBusy} onClick={() => void backup.save()}>
              Save a backup first
            </Button>
          }
          onConfirm={() => void confirmDeletion()}
          onClose={() => setOpen(false)}
        >
          <p>This deletes from this device:</p>
          <ul class={styles.goes}>
            <li>what you’ve read, and where you left off</li>
            <li>your review history, and which cards you reworded or suspended</li>
            <li>your check results and confidence ratings</li>
            <li>your own cards and their images, notes{hasDesignReviews && ', design reviews'} and written answers</li>
            {hasLab && <li>your puzzles and saved lab configurations</li>}
            <li>settings{sync.isOn() && ', and the sync code, which turns off sync here'}</li>
            <li>the automatic copies of your progress</li>
          </ul>
          <p class="quiet">
            You can’t undo this without a backup. It doesn’t affect the course, your backup files, your other devices or
            what you’ve studied in another course.
          </p>
          {sync.isOn() && (
            <Deferred load={optional.loadLeaveSyncWarning} props={{}}>
              <p>Some of your progress may not have reached your storage yet.</p>
            </Deferred>
          )}
          <OutcomeNotice outcome={backup.state.value.outcome} />
        </ConfirmDialog>
      )}
    </>
  );
}
