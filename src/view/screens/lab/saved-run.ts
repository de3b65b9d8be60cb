/**
 * The lab's URL only holds the configuration, because a run changes every frame. When the learner leaves, a link to the
 * current moment is saved in `sessionStorage`, so that Back, Forward or a reload can restore the run.
 */
import { useLayoutEffect } from 'preact/hooks';
import type { LabSettings } from '#simulation/lab/lab-settings.ts';
import { serialiseLabSettings } from '#simulation/lab/settings-params.ts';
import { writeWebStorage, readWebStorage } from '#device/services/device/web-storage.ts';
import type { HistoryStateKey, NavigationService } from '#device/services/device/navigation-service.ts';
import { useServices } from '#device/services/services.ts';
import { onWindowEvents } from '#view/ui/layout/window-event.ts';
import type { LabModel } from './lab-model.ts';
import { parseLabFragment } from './settings-link.ts';

/**
 * Marks a history entry that the lab has been open in. Following a link creates a new, unmarked entry, so a link always
 * opens the run that it describes rather than the saved one.
 */
const HAS_RUN_KEY: HistoryStateKey<boolean> = { name: 'hasLabRun' };

/** Returns the settings of the run that the learner left in this history entry, or else the settings in the URL. */
export function readInitialLabSettings(navigation: NavigationService): LabSettings | undefined {
  const { fragment } = navigation.currentUrl();
  // The saved value is two URL fragments, separated by a space: the configuration, and the link to the moment.
  const [savedConfig, savedMoment = ''] = (readWebStorage('sessionStorage', 'labRun') ?? '').split(' ');
  const isReturning = navigation.entryState(HAS_RUN_KEY) === true && savedConfig === fragment;
  return parseLabFragment(isReturning ? savedMoment : fragment);
}

/**
 * Saves the run whenever the learner might be leaving: on unmount, on `pagehide` and when the tab's visibility changes.
 */
export function useSaveRunOnLeave(model: LabModel | undefined): void {
  const { navigation } = useServices();
  const settings = model?.settings.value;
  useLayoutEffect(() => {
    if (settings && !navigation.entryState(HAS_RUN_KEY)) navigation.setEntryState(HAS_RUN_KEY, true);
  }, [settings]);
  useLayoutEffect(() => {
    if (!model) return undefined;
    const saveRun = (): void =>
      void writeWebStorage(
        'sessionStorage',
        'labRun',
        `${serialiseLabSettings(model.settings.peek())} ${serialiseLabSettings(model.getSettingsForMoment())}`,
      );
    const stopListening = onWindowEvents({ pagehide: saveRun });
    // A phone may discard a hidden tab without any further event.
    document.addEventListener('visibilitychange', saveRun);
    return () => {
      stopListening();
      document.removeEventListener('visibilitychange', saveRun);
      saveRun();
    };
  }, [model]);
}
