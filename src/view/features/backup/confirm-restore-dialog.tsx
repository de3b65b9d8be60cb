import { formatCount } from '#base/plural.ts';
import { useServices } from '#device/services/services.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { Dialog } from '#view/ui/controls/dialog.tsx';
import { Notice } from '#view/ui/layout/notice.tsx';
import type { BackupModel } from './backup-model.ts';
import { formatBackupExtras, formatDateTime } from './backup-messages.ts';
import { describeUnrestoredImages } from './image-messages.ts';
import { SyncWarning } from './sync-warning.tsx';
import styles from './backup.module.css';

/** Asks the learner to confirm before the chosen file is restored. */
export function ConfirmRestoreDialog({ model }: { readonly model: BackupModel }) {
  const { clock } = useServices();
  const { chosen } = model.state.value;
  return (
    <Dialog
      title={chosen?.warning ? 'Restore another course?' : 'Restore this backup?'}
      isOpen={chosen !== null}
      onClose={model.cancel}
      actions={
        <>
          <Button onClick={model.cancel}>Cancel</Button>
          <Button {...(!chosen?.warning && { variant: 'go' })} onClick={() => void model.restoreChosen()}>
            {chosen?.warning ? 'Restore anyway' : 'Restore progress'}
          </Button>
        </>
      }
    >
      {chosen?.warning && <p class={styles.withFileName}>{chosen.warning}</p>}
      {chosen && (
        <p>
          {chosen.savedAt !== null && `This file was saved ${formatDateTime(chosen.savedAt, clock.now())}. `}
          It has your progress on {formatCount(chosen.sections, 'section')} and {formatCount(chosen.cards, 'card')}
          {formatBackupExtras(chosen.hasOwnCards, chosen.images)}. Everything on this device is kept, and only what’s
          missing is added.
        </p>
      )}
      {chosen && chosen.missingImages.count > 0 && (
        <Notice tone="bad">{describeUnrestoredImages(chosen.missingImages)}</Notice>
      )}
      <SyncWarning />
    </Dialog>
  );
}
