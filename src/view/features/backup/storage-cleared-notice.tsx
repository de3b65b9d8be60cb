import { useEffect, useMemo } from 'preact/hooks';
import { useServices } from '#device/services/services.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { announce } from '#view/ui/layout/live-region.tsx';
import { Notice } from '#view/ui/layout/notice.tsx';
import { ConfirmRestoreDialog } from './confirm-restore-dialog.tsx';
import { createBackupModel } from './backup-model.ts';
import { BackupOutcome } from './backup-outcome.tsx';
import { formatEventCount } from './backup-messages.ts';
import { formatDateTime } from '#view/features/formatting/format-date.ts';
import { FileButton } from './file-button.tsx';

const MESSAGE = 'This browser’s storage was cleared, and your progress went with it. New answers are being saved.';

/**
 * Tells the learner, on any page, that the browser has cleared its storage, and offers to restore their progress from a
 * snapshot or a backup file.
 */
export function StorageClearedNotice({ onClose }: { readonly onClose: () => void }) {
  const services = useServices();
  const model = useMemo(() => createBackupModel(services), []);
  useEffect(() => {
    announce(MESSAGE);
    void model.loadSnapshots();
  }, []);
  const { snapshots, outcome, isBusy } = model.state.value;
  // Offer the snapshot with the most events, which isn't always the newest.
  const largestSnapshot = snapshots.toSorted((a, b) => b.events - a.events)[0];
  const close = () => {
    services.device.acceptLog();
    onClose();
  };
  if (outcome?.isSuccess) return <BackupOutcome model={model} onDismiss={close} />;
  return (
    <>
      <Notice
        onDismiss={close}
        actions={
          <div class="ways">
            {largestSnapshot && (
              <Button isDisabled={isBusy} onClick={() => void model.restoreSnapshot(largestSnapshot)}>
                Restore {formatEventCount(largestSnapshot.events)}
              </Button>
            )}
            <FileButton isDisabled={isBusy} onChoose={(file) => void model.choose(file)}>
              Use a backup file
            </FileButton>
          </div>
        }
      >
        {MESSAGE}{' '}
        {largestSnapshot && `Quorum still has a copy from ${formatDateTime(largestSnapshot.at, services.clock.now())}.`}
      </Notice>
      <BackupOutcome model={model} />
      <ConfirmRestoreDialog model={model} />
    </>
  );
}
