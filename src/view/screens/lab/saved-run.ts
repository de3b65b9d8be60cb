/**
 * The address names only the set-up, because a run changes in every frame. So the tab keeps a link to the moment at
 * which the reader left the lab, and the browser's buttons or a reload lead there again.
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

/** A link opens a new entry of the history, which does not have this mark, so it always gives its own run. */
const HAS_RUN: HistoryStateKey<boolean> = { name: 'hasLabRun' };

/** The run that the reader has left in this entry of the history, or else the one that the address names. */
export function readInitialLabSettings(navigation: NavigationService): LabSettings | undefined {
  const { fragment } = navigation.currentUrl();
  const [setUp, moment = ''] = (readWebStorage('sessionStorage', 'labRun') ?? '').split(' ');
  const isReturn = navigation.entryState(HAS_RUN) === true && setUp === fragment;
  return parseLabFragment(isReturn ? moment : fragment);
}

export function useSaveRunOnLeave(model: LabModel | undefined): void {
  const { navigation } = useServices();
  const settings = model?.settings.value;
  useLayoutEffect(() => {
    if (settings && !navigation.entryState(HAS_RUN)) navigation.setEntryState(HAS_RUN, true);
  }, [settings]);
  useLayoutEffect(() => {
    if (!model) return undefined;
    const keep = (): void =>
      void writeWebStorage(
        'sessionStorage',
        'labRun',
        `${serialiseLabSettings(model.settings.peek())} ${serialiseLabSettings(model.settingsHere())}`,
      );
    const stop = onWindowEvents({ pagehide: keep });
    // A phone may discard a hidden tab without any further event.
    document.addEventListener('visibilitychange', keep);
    return () => {
      stop();
      document.removeEventListener('visibilitychange', keep);
      keep();
    };
  }, [model]);
}
