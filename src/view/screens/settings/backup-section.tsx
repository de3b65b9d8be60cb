import { useEffect, useState } from 'preact/hooks';
import { ConfirmRestoreDialog } from '#view/features/backup/confirm-restore-dialog.tsx';
import type { BackupModel } from '#view/features/backup/backup-model.ts';
import { BackupOutcome } from '#view/features/backup/backup-outcome.tsx';
import { SnapshotList } from '#view/features/backup/snapshot-list.tsx';
import { FileButton } from '#view/features/backup/file-button.tsx';
import { OutcomeNotice } from '#view/features/backup/outcome-notice.tsx';
import { href } from '#device/services/browser/navigation-service.ts';
import type { ImageStore } from '#device/storage/images/image-store.ts';
import { useServices } from '#device/services/services.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { Dialog } from '#view/ui/controls/dialog.tsx';
import { Disclosure } from '#view/ui/controls/disclosure.tsx';
import { Deferred } from '#view/ui/layout/deferred.tsx';
import { Sheet } from '#view/ui/layout/sheet.tsx';
import type { StorageSettingsModel } from './storage-settings-model.ts';
import { PageSection } from '#view/features/page/settings-page.tsx';
import styles from './settings-screen.module.css';

interface BackupSectionProps {
  readonly model: BackupModel;
  readonly storageModel: StorageSettingsModel;
}

/** Lets the learner save their progress to a file, send it to another device, or restore a backup. */
export function BackupSection({ model, storageModel }: BackupSectionProps) {
  const { snapshots, isBusy } = model.state.value;
  // If another app has shared a file with Quorum, treat the file as a backup that the learner has chosen.
  useEffect(() => void model.chooseSharedFile(), []);
  return (
    <PageSection title="Backup" id="backup">
      <Sheet tone="list">
        <div class={`stack roomy ${styles.settings}`}>
          <p>
            Without <a href={href('/you/sync/')}>sync</a>, your progress is on this device only.
          </p>
          <div class={`buttons even ${styles.backup}`}>
            <SaveButton model={model} />
            <FileButton isDisabled={isBusy} onChoose={(file) => void model.choose(file)}>
              Restore a backup
            </FileButton>
          </div>
          <BackupOutcome model={model} />
        </div>
        {snapshots.length > 0 && (
          <Disclosure summary="Earlier copies on this device">
            <p class="quiet">
              Quorum makes these copies automatically. Restore one if some of your progress is missing.
            </p>
            <SnapshotList model={model} />
          </Disclosure>
        )}
        <ExportOptions model={storageModel} />
      </Sheet>
      <ConfirmRestoreDialog model={model} />
    </PageSection>
  );
}

const canShareFiles = (): boolean =>
  navigator.canShare?.({ files: [new File([''], 'backup.txt', { type: 'text/plain' })] }) ?? false;

/** Chromium refuses to share a ZIP file even though `canShare` accepts one, and only Chromium has `userAgentData`. */
const canShareZipFiles = (): boolean => !('userAgentData' in navigator);

async function hasImages(images: ImageStore): Promise<boolean> {
  const sizes = await images.sizes();
  return sizes.ok && sizes.value.size > 0;
}

/** Saves the backup straight away, unless the device can also share it, in which case it asks which to do. */
function SaveButton({ model }: { readonly model: BackupModel }) {
  const [isDialogOpen, setDialogOpen] = useState(false);
  const { images } = useServices();
  const askOrSave = async (): Promise<void> => {
    // A backup with images is a ZIP file.
    if (canShareFiles() && (canShareZipFiles() || !(await hasImages(images)))) setDialogOpen(true);
    else await model.save();
  };
  const closeAndRun = (action: () => Promise<void>) => () => {
    setDialogOpen(false);
    void action();
  };
  return (
    <>
      <Button variant="go" isDisabled={model.state.value.isBusy} onClick={() => void askOrSave()}>
        Save a backup
      </Button>
      <Dialog title="Where should it go?" isOpen={isDialogOpen} onClose={() => setDialogOpen(false)}>
        <p>Restoring a backup only adds what is missing, so you can also use one to switch between devices.</p>
        <div class="ways">
          <Button variant="go" onClick={closeAndRun(model.save)}>
            Save as a file
          </Button>
          <Button onClick={closeAndRun(model.send)}>Send to another device</Button>
        </div>
      </Dialog>
    </>
  );
}

const loadExportDialog = async () => (await import('#view/features/card-export/export-dialog.tsx')).ExportDialog;

function ExportOptions({ model }: { readonly model: StorageSettingsModel }) {
  const { exportOutcome, cardsToExport, hasDesignReviews, isBusy } = model.state.value;
  return (
    <Disclosure summary="Export to other apps">
      <div class="ways">
        <Button isDisabled={isBusy} onClick={() => void model.openCardExport()}>
          Cards for Anki
        </Button>
        <Button isDisabled={isBusy} onClick={() => void model.saveExport('reviews')}>
          Review log (CSV)
        </Button>
        {hasDesignReviews && (
          <Button isDisabled={isBusy} onClick={() => void model.saveExport('design-reviews')}>
            Design reviews (Markdown)
          </Button>
        )}
      </div>
      <OutcomeNotice outcome={exportOutcome} />
      <p class="quiet">These files can’t restore your progress, so they aren’t backups.</p>
      {cardsToExport && (
        <Deferred
          load={loadExportDialog}
          props={{
            cards: cardsToExport.cards.filter(({ isDeleted }) => !isDeleted).map(({ card }) => card),
            list: cardsToExport,
            includesCourseCardsByDefault: false,
            onClose: model.closeCardExport,
          }}
        />
      )}
    </Disclosure>
  );
}
