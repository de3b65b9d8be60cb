/**
 * The address names only the set-up, because a run changes in every frame. So the tab keeps a link to the moment at
 * which the reader left the lab, and the browser's buttons or a reload lead there again.
 */
import { useLayoutEffect } from 'preact/hooks';
import type { LabSettings } from '#simulation/lab/lab-settings.ts';
import { linkText } from '#simulation/lab/settings-params.ts';
import { keepText, keptText } from '#device/services/device/web-storage.ts';
import type { EntryKey, NavigationService } from '#device/services/device/navigation-service.ts';
import { useServices } from '#device/services/services.ts';
import { onWindowEvents } from '#view/ui/layout/window-event.ts';
import type { LabModel } from './lab-model.ts';
import { settingsIn } from './settings-link.ts';

/** A link opens a new entry of the history, which does not have this mark, so it always gives its own run. */
const HAS_RUN: EntryKey<boolean> = { name: 'hasLabRun' };

/** The run that the reader has left in this entry of the history, or else the one that the address names. */
export function settingsOnArrival(navigation: NavigationService): LabSettings | undefined {
  const { fragment } = navigation.address();
  const [setUp, moment = ''] = (keptText('sessionStorage', 'labRun') ?? '').split(' ');
  const isReturn = navigation.entryState(HAS_RUN) === true && setUp === fragment;
  return settingsIn(isReturn ? moment : fragment);
}

export function useKeptRun(model: LabModel | undefined): void {
  const { navigation } = useServices();
  const settings = model?.settings.value;
  useLayoutEffect(() => {
    if (settings && !navigation.entryState(HAS_RUN)) navigation.setEntryState(HAS_RUN, true);
  }, [settings]);
  useLayoutEffect(() => {
    if (!model) return undefined;
    const keep = (): void =>
      void keepText('sessionStorage', 'labRun', `${linkText(model.settings.peek())} ${linkText(model.settingsHere())}`);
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
