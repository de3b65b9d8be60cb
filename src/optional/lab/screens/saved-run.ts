/**
 * The lab's URL doesn't follow a run as it plays. When the learner leaves, a link to the whole run is saved in
 * `sessionStorage`, so that Back, Forward or a reload can restore it.
 */
import { useLayoutEffect } from 'preact/hooks';
import type { LabSettings } from '#optional/lab/rules/lab-settings.ts';
import { serialiseLabSettings } from '#optional/lab/rules/settings-params.ts';
import { writeWebStorage, readWebStorage } from '#device/services/browser/web-storage.ts';
import type { HistoryStateKey, NavigationService } from '#device/services/browser/navigation-service.ts';
import { useServices } from '#device/services/services.ts';
import { onPageLeave } from '#view/features/saving/on-page-leave.ts';
import type { LabModel } from './lab-model.ts';
import { parseLabFragment } from './settings-link.ts';

/**
 * Marks a history entry that the lab has been open in. Following a link creates a new, unmarked entry, so a link always
 * opens the run that it describes rather than the saved one.
 */
const HAS_RUN_KEY: HistoryStateKey<boolean> = { name: 'hasLabRun' };

interface InitialRun {
  readonly settings: LabSettings | undefined;
  /** The learner's own run, if a what-if question had replaced it. */
  readonly ownRunSettings: LabSettings | undefined;
}

/** Returns the run that the learner left in this history entry, or else the run in the URL. */
export function readInitialRun(navigation: NavigationService): InitialRun {
  const { fragment } = navigation.currentUrl();
  // The saved value is a list of URL fragments, separated by spaces.
  const savedText = readWebStorage('sessionStorage', 'labRun') ?? '';
  const [savedUrl, savedRun = '', savedOwnRun = ''] = savedText.split(' ');
  const isReturning = navigation.entryState(HAS_RUN_KEY) === true && savedUrl === fragment;
  return {
    settings: parseLabFragment(isReturning ? savedRun : fragment),
    ownRunSettings: isReturning ? parseLabFragment(savedOwnRun) : undefined,
  };
}

/** Saves the run whenever the learner might be leaving. */
export function useSaveRunOnLeave(model: LabModel | undefined): void {
  const { navigation } = useServices();
  const settings = model?.settings.value;
  useLayoutEffect(() => {
    if (settings && !navigation.entryState(HAS_RUN_KEY)) navigation.setEntryState(HAS_RUN_KEY, true);
  }, [settings]);
  useLayoutEffect(() => {
    if (!model) return undefined;
    const saveRun = (): void => {
      const runs = [model.getSettingsForResuming(), model.ownRunSettings.peek()].filter((run) => run !== null);
      const url = model.urlFragment.peek() ?? serialiseLabSettings(model.settings.peek());
      writeWebStorage('sessionStorage', 'labRun', [url, ...runs.map(serialiseLabSettings)].join(' '));
    };
    const stopListening = onPageLeave(saveRun);
    return () => {
      stopListening();
      saveRun();
    };
  }, [model]);
}
