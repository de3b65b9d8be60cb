import { useServices } from '#device/services/services.ts';
import { ConfirmDialog } from '#view/ui/controls/confirm-dialog.tsx';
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
  if (!chosenBackup) return null;
  const { savedAt, images, missing, missingImages } = chosenBackup;
  return (
    <ConfirmDialog
      title="Restore this backup?"
      action="Restore progress"
      onConfirm={() => void model.restoreChosen()}
      onClose={model.cancel}
    >
      <p>
        {savedAt !== null && `This file was saved ${formatDateTime(savedAt, clock.now())}. `}
        It has {describeBackupContents(chosenBackup, images)}. Everything on this device is kept, and only what’s
        missing is added.
      </p>
      {missing > 0 && <Notice tone="bad">{describeTruncation(missing)}</Notice>}
      {missingImages.count > 0 && <Notice tone="bad">{describeUnrestoredImages(missingImages)}</Notice>}
      <SyncWarning />
    </ConfirmDialog>
  );
}
