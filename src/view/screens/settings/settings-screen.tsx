import { useLayoutEffect, useMemo, useState } from 'preact/hooks';
import { createBackupModel } from '#view/features/backup/backup-model.ts';
import { useServices } from '#device/services/services.ts';
import { useScreenModel } from '#view/features/page/screen-model.ts';
import type { Screen } from '#view/features/page/screen.ts';
import { StorageNotice } from '#view/features/saving/storage-notice.tsx';
import { ProgressTabPage } from '#view/features/page/progress-tab-page.tsx';
import { moveFocus } from '#view/ui/layout/focus.ts';
import { AboutSection } from './about-section.tsx';
import { BackupSection } from './backup-section.tsx';
import { createStorageSettingsModel } from './storage-settings-model.ts';
import { useMissingImageCount } from './missing-images.tsx';
import { OfflineSection } from './offline-section.tsx';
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
 * Everything that the learner can set or save. The parts' heights depend on their data, so they appear together once
 * all of it has loaded, and no button moves away from under a finger.
 */
function SettingsView() {
  const services = useServices();
  const model = useScreenModel(createSettingsModel);
  const keeping = useScreenModel(createStorageSettingsModel);
  const backup = useMemo(() => createBackupModel(services), []);
  const [areCopiesLoaded, setCopiesLoaded] = useState(false);
  useLayoutEffect(() => void backup.loadCopies().finally(() => setCopiesLoaded(true)), []);
  const missingPictures = useMissingImageCount(keeping.state.value.isBusy || backup.state.value.isBusy);
  const settings = model.settings.value;
  const isLoaded =
    settings !== null && keeping.state.value.storage !== null && areCopiesLoaded && missingPictures !== null;
  useLayoutEffect(() => {
    // The target of a link didn't exist yet when the router looked for it.
    const target = isLoaded ? document.getElementById(services.navigation.currentUrl().fragment) : null;
    moveFocus(target);
    target?.scrollIntoView();
  }, [isLoaded]);
  return (
    <ProgressTabPage
      title="Settings"
      notice={<StorageNotice error={model.error.value} onRetry={() => void model.retry()} />}
    >
      {isLoaded && (
        <>
          <div class="stack">
            <PaceSection model={model} settings={settings} />
            <DisplaySection model={model} />
          </div>
          <div class="stack">
            <BackupSection model={backup} storageModel={keeping} />
            <StorageSection model={keeping} backup={backup} missingImageCount={missingPictures} />
            <AboutSection />
            <OfflineSection />
          </div>
        </>
      )}
    </ProgressTabPage>
  );
}
