import { useServices } from '#device/services/services.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { Dialog } from '#view/ui/controls/dialog.tsx';
import { Notice } from '#view/ui/layout/notice.tsx';
import type { BackupModel } from './backup-model.ts';
import { describeBackupContents, describeTruncation } from './backup-messages.ts';
import { formatDateTime } from '#view/features/formatting/format-date.ts';
import { describeUnrestoredImages } from './image-messages.ts';
import { SyncWarning } from './sync-warning.tsx';

/** Asks the learner to confirm before the chosen file is restored. */
export function ConfirmRestoreDialog({ model }: { readonly model: BackupModel }) {
  const { clock } = useServices();
  const { chosenBackup } = model.state.value;
  return (
    <Dialog
      title="Restore this backup?"
      isOpen={chosenBackup !== null}
      onClose={model.cancel}
      actions={
        <>
          <Button onClick={model.cancel}>Cancel</Button>
          <Button variant="go" onClick={() => void model.restoreChosen()}>
            Restore progress
          </Button>
        </>
      }
    >
      {chosenBackup && (
        <p>
          {chosenBackup.savedAt !== null &&
            `This file was saved ${formatDateTime(chosenBackup.savedAt, clock.now())}. `}
          It has {describeBackupContents(chosenBackup, chosenBackup.images)}. Everything on this device is kept, and
          only what’s missing is added.
        </p>
      )}
      {chosenBackup && chosenBackup.missing > 0 && (
        <Notice tone="bad">{describeTruncation(chosenBackup.missing)}</Notice>
      )}
      {chosenBackup && chosenBackup.missingImages.count > 0 && (
        <Notice tone="bad">{describeUnrestoredImages(chosenBackup.missingImages)}</Notice>
      )}
      <SyncWarning />
    </Dialog>
  );
}
