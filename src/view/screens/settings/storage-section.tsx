import type { ComponentChildren } from 'preact';
import type { BackupModel } from '#view/features/backup/backup-model.ts';
import { useIsStorageAtRisk } from '#view/features/saving/install-steps.tsx';
import { isPersistenceGranted } from '#view/features/saving/storage-persistence.ts';
import { useServices } from '#device/services/services.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { Disclosure } from '#view/ui/controls/disclosure.tsx';
import { announce } from '#view/ui/layout/live-region.tsx';
import { Sheet } from '#view/ui/layout/sheet.tsx';
import { formatBytes } from './format-bytes.ts';
import { DeleteEverything } from './delete-everything.tsx';
import type { StorageSettingsModel } from './storage-settings-model.ts';
import { PageSection } from '#view/features/page/progress-tab-page.tsx';
import { MissingImagesNotice } from './missing-images.tsx';
import { StoredImagesPanel } from './stored-images-panel.tsx';
import styles from './settings-screen.module.css';

/** The first characters of a device's id are enough to tell it from another device. */
const SHORT_ID = 6;

interface StoragePartProps {
  readonly model: StorageSettingsModel;
  readonly backup: BackupModel;
  readonly missingImageCount: number;
}

/** Where the progress is stored, whether the browser may delete it, and how the learner can delete it. */
export function StorageSection({ model, backup, missingImageCount }: StoragePartProps) {
  const { summary, storage } = model.state.value;
  const isBusy = model.state.value.isBusy || backup.state.value.isBusy;
  return (
    <PageSection title="On this device">
      <MissingImagesNotice missing={missingImageCount} />
      <Sheet tone="list">
        {storage && (
          <div class={`stack ${styles.settings}`}>
            <Persistence model={model} isPersisted={storage.isPersisted || isPersistenceGranted.value} />
          </div>
        )}
        <Disclosure summary="Technical details">
          <dl class={styles.facts}>
            {storage && storage.usedBytes !== null && (
              <Fact name="Space used">
                {formatBytes(storage.usedBytes)}
                {storage.quotaBytes !== null && ` of ${formatBytes(storage.quotaBytes)}`}
              </Fact>
            )}
            {summary && <Fact name="Saved answers and changes">{summary.events}</Fact>}
            {summary && (
              <Fact name="This device">
                <code>{summary.device.slice(0, SHORT_ID)}</code>
              </Fact>
            )}
            <Fact name="Version">{import.meta.env.VERSION}</Fact>
            <Fact name="Build">
              <code>{import.meta.env.BUILD_ID}</code>
            </Fact>
          </dl>
          <StoredImagesPanel isBusy={isBusy} />
        </Disclosure>
        <DeleteEverything model={model} backup={backup} />
      </Sheet>
    </PageSection>
  );
}

const KEPT = 'The browser keeps your progress until you delete it.';
const NOT_KEPT =
  'The browser hasn’t agreed to keep it yet. It often does once Quorum is installed or has been used for a few days. Until then, keep a backup.';
const SEVEN_DAYS =
  'This browser deletes your progress and its automatic copies if you don’t open Quorum for seven days, or if the device runs out of space. Install Quorum as described below, or keep a backup.';

function Persistence({ model, isPersisted }: { readonly model: StorageSettingsModel; readonly isPersisted: boolean }) {
  const needsHttps = useServices().device.install.value === 'needsHttps';
  const { isKeepingGranted, isBusy } = model.state.value;
  const isAtRisk = useIsStorageAtRisk();
  const keep = async () => {
    await model.keep();
    announce(model.state.value.storage?.isPersisted ? KEPT : NOT_KEPT);
  };
  if (isAtRisk) return <p>{SEVEN_DAYS}</p>;
  if (isPersisted) return <p>{KEPT}</p>;
  if (needsHttps) return <p>Without HTTPS, the browser can’t promise to keep your progress, so keep a backup.</p>;
  return (
    <>
      <p>The browser may clear your progress if the device runs out of space.</p>
      {isKeepingGranted === false && <p class="quiet">{NOT_KEPT}</p>}
      <Button isDisabled={isBusy} onClick={() => void keep()}>
        Ask the browser to keep it
      </Button>
    </>
  );
}

function Fact({ name, children }: { readonly name: string; readonly children: ComponentChildren }) {
  return (
    <div>
      <dt>{name}</dt>
      <dd>{children}</dd>
    </div>
  );
}
