import type { ComponentChildren } from 'preact';
import type { BackupModel } from '#view/features/backup/backup-model.ts';
import { useIsStorageAtRisk } from '#view/features/saving/install-steps.tsx';
import { isPersistenceGranted } from '#view/features/saving/storage-persistence.ts';
import { useServices } from '#device/services/services.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { Disclosure } from '#view/ui/controls/disclosure.tsx';
import { announce } from '#view/ui/layout/live-region.tsx';
import { Sheet } from '#view/ui/layout/sheet.tsx';
import { DeleteEverything } from './delete-everything.tsx';
import type { StorageSettingsModel } from './storage-settings-model.ts';
import { PageSection } from '#view/features/page/settings-page.tsx';
import { MissingImagesNotice } from './missing-images.tsx';
import { StoredImagesPanel } from './stored-images-panel.tsx';
import styles from './settings-screen.module.css';

/** The first few characters of a device ID are enough to tell devices apart. */
const SHORT_ID_LENGTH = 6;

interface StorageSectionProps {
  readonly model: StorageSettingsModel;
  readonly backup: BackupModel;
  readonly missingImageCount: number;
}

/** Shows what's stored on this device and whether the browser may evict it, and lets the learner delete it. */
export function StorageSection({ model, backup, missingImageCount }: StorageSectionProps) {
  const { summary, storage } = model.state.value;
  const isBusy = model.state.value.isBusy || backup.state.value.isBusy;
  return (
    <PageSection title="On this device">
      <MissingImagesNotice missingCount={missingImageCount} />
      <Sheet tone="list">
        {storage && (
          <div class={`stack ${styles.settings}`}>
            <PersistenceStatus model={model} isPersisted={storage.isPersisted || isPersistenceGranted.value} />
          </div>
        )}
        <Disclosure summary="Technical details">
          <dl class={styles.facts}>
            {storage && storage.usedBytes !== null && (
              <DetailRow name="Space used">
                {formatBytes(storage.usedBytes)}
                {storage.quotaBytes !== null && ` of ${formatBytes(storage.quotaBytes)}`}
              </DetailRow>
            )}
            {summary && <DetailRow name="Saved answers and changes">{summary.events}</DetailRow>}
            {summary && (
              <DetailRow name="This device">
                <code>{summary.device.slice(0, SHORT_ID_LENGTH)}</code>
              </DetailRow>
            )}
            <DetailRow name="Version">{import.meta.env.VERSION}</DetailRow>
            <DetailRow name="Build">
              <code>{import.meta.env.BUILD_ID}</code>
            </DetailRow>
          </dl>
          <StoredImagesPanel isBusy={isBusy} />
        </Disclosure>
        <DeleteEverything model={model} backup={backup} />
      </Sheet>
    </PageSection>
  );
}

const PERSISTED_MESSAGE = 'The browser keeps your progress until you delete it.';
const NOT_PERSISTED_MESSAGE =
  'The browser hasn’t agreed to keep it yet. It often does once Quorum is installed or has been used for a few days. Until then, keep a backup.';
const EVICTION_WARNING =
  'This browser deletes your progress and its automatic copies if you don’t open Quorum for seven days, or if the device runs out of space. Install Quorum as described below, or keep a backup.';

/**
 * Says whether the browser may evict the learner's data, and offers to request persistent storage where that can help.
 */
function PersistenceStatus({
  model,
  isPersisted,
}: {
  readonly model: StorageSettingsModel;
  readonly isPersisted: boolean;
}) {
  const needsHttps = useServices().device.install.value === 'needsHttps';
  const { wasPersistenceGranted, isBusy } = model.state.value;
  const isEvictedAfterSevenDays = useIsStorageAtRisk();
  const requestPersistence = async () => {
    await model.requestPersistence();
    announce(model.state.value.storage?.isPersisted ? PERSISTED_MESSAGE : NOT_PERSISTED_MESSAGE);
  };
  if (isEvictedAfterSevenDays) return <p>{EVICTION_WARNING}</p>;
  if (isPersisted) return <p>{PERSISTED_MESSAGE}</p>;
  if (needsHttps) return <p>Without HTTPS, the browser can’t promise to keep your progress, so keep a backup.</p>;
  return (
    <>
      <p>The browser may clear your progress if the device runs out of space.</p>
      {wasPersistenceGranted === false && <p class="quiet">{NOT_PERSISTED_MESSAGE}</p>}
      <Button isDisabled={isBusy} onClick={() => void requestPersistence()}>
        Ask the browser to keep it
      </Button>
    </>
  );
}

function DetailRow({ name, children }: { readonly name: string; readonly children: ComponentChildren }) {
  return (
    <div>
      <dt>{name}</dt>
      <dd>{children}</dd>
    </div>
  );
}

const units = ['bytes', 'KB', 'MB', 'GB', 'TB'];

/** Formats a size as "640 bytes", "1.2 MB" or "48 MB". Two significant digits are precise enough here. */
export function formatBytes(bytes: number): string {
  let value = bytes;
  let unitIndex = 0;
  // The thresholds here and below allow for rounding, which would otherwise give "1000 KB" or "10.0 MB".
  while (value >= 999.5 && unitIndex < units.length - 1) {
    value /= 1000;
    unitIndex += 1;
  }
  const digits = unitIndex > 0 && value < 9.95 ? value.toFixed(1) : String(Math.round(value));
  return `${digits} ${units[unitIndex]}`;
}
