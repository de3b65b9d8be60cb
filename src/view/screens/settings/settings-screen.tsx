import { useLayoutEffect, useMemo, useState } from 'preact/hooks';
import { createBackupModel } from '#view/features/backup/backup-model.ts';
import { useServices } from '#device/services/services.ts';
import { useWatched } from '#view/features/page/screen-model.ts';
import type { Screen } from '#view/features/page/screen.ts';
import { StorageNotice } from '#view/features/saving/storage-notice.tsx';
import { YouPage } from '#view/features/page/progress-tab-page.tsx';
import { moveFocus } from '#view/ui/layout/focus.ts';
import { AboutPart } from './about-section.tsx';
import { BackupPart } from './backup-section.tsx';
import { createKeepingModel } from './storage-settings-model.ts';
import { useMissingPictures } from './missing-images.tsx';
import { OfflinePart } from './offline-section.tsx';
import { PacePart } from './pace-section.tsx';
import { ReadingPart } from './display-section.tsx';
import { createSettingsModel } from './settings-model.ts';
import { StoragePart } from './storage-section.tsx';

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
  const model = useWatched(createSettingsModel);
  const keeping = useWatched(createKeepingModel);
  const backup = useMemo(() => createBackupModel(services), []);
  const [areCopiesLoaded, setCopiesLoaded] = useState(false);
  useLayoutEffect(() => void backup.loadCopies().finally(() => setCopiesLoaded(true)), []);
  const missingPictures = useMissingPictures(keeping.state.value.isBusy || backup.state.value.isBusy);
  const settings = model.settings.value;
  const isLoaded =
    settings !== null && keeping.state.value.storage !== null && areCopiesLoaded && missingPictures !== null;
  useLayoutEffect(() => {
    // The target of a link didn't exist yet when the router looked for it.
    const target = isLoaded ? document.getElementById(services.navigation.address().fragment) : null;
    moveFocus(target);
    target?.scrollIntoView();
  }, [isLoaded]);
  return (
    <YouPage title="Settings" notice={<StorageNotice error={model.error.value} onRetry={() => void model.retry()} />}>
      {isLoaded && (
        <>
          <div class="stack">
            <PacePart model={model} settings={settings} />
            <ReadingPart model={model} />
          </div>
          <div class="stack">
            <BackupPart model={backup} keeping={keeping} />
            <StoragePart model={keeping} backup={backup} missingPictures={missingPictures} />
            <AboutPart />
            <OfflinePart />
          </div>
        </>
      )}
    </YouPage>
  );
}
