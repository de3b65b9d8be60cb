import { useLayoutEffect, useMemo, useState } from 'preact/hooks';
import { createBackupModel } from '#view/features/backup/backup-model.ts';
import { useServices } from '#device/services/services.ts';
import { useScreenModel } from '#view/features/page/screen-model.ts';
import type { Screen } from '#view/features/page/screen.ts';
import { StorageNotice } from '#view/features/saving/storage-notice.tsx';
import { SettingsPage } from '#view/features/page/settings-page.tsx';
import { useLateFragment } from '#view/features/page/use-late-fragment.ts';
import { AboutSection } from './about-section.tsx';
import { BackupSection } from './backup-section.tsx';
import { createStorageSettingsModel } from './storage-settings-model.ts';
import { useMissingImageCount } from './missing-images.tsx';
import { DeviceSection } from './device-section.tsx';
import { PaceSection } from './pace-section.tsx';
import { DisplaySection } from './display-section.tsx';
import { createSettingsModel } from './settings-model.ts';
import { StorageSection } from './storage-section.tsx';

export const settingsScreen: Screen<null> = {
  load: async () => null,
  title: () => 'Settings',
  View: SettingsView,
};

/**
 * Each section's height depends on its data, so the sections appear together once everything has loaded. That avoids
 * layout shifts that would move a button from under the learner's finger.
 */
function SettingsView() {
  const services = useServices();
  const model = useScreenModel(createSettingsModel);
  const storageModel = useScreenModel(() => createStorageSettingsModel(services, model.discardUnsaved));
  const backup = useMemo(() => createBackupModel(services), []);
  const [areSnapshotsLoaded, setSnapshotsLoaded] = useState(false);
  useLayoutEffect(() => void backup.loadSnapshots().finally(() => setSnapshotsLoaded(true)), []);
  const missingImageCount = useMissingImageCount(storageModel.state.value.isBusy || backup.state.value.isBusy);
  const settings = model.settings.value;
  const isLoaded =
    settings !== null && storageModel.state.value.storage !== null && areSnapshotsLoaded && missingImageCount !== null;
  useLateFragment(isLoaded);
  return (
    <SettingsPage
      title="Settings"
      notice={<StorageNotice error={model.error.value} onRetry={() => void model.retry()} />}
    >
      {isLoaded && (
        <>
          <div class="stack">
            <DeviceSection />
            <PaceSection model={model} settings={settings} />
            <DisplaySection model={model} />
          </div>
          <div class="stack">
            <BackupSection model={backup} storageModel={storageModel} />
            <StorageSection model={storageModel} backup={backup} missingImageCount={missingImageCount} />
            <AboutSection />
          </div>
        </>
      )}
    </SettingsPage>
  );
}
