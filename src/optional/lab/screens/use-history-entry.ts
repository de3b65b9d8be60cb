/** Connects the lab's board to the browser's history, in which every entry has its own run. */
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { WhatIf } from '#content/simulations/what-if.ts';
import { serialiseLabSettings } from '#optional/lab/rules/settings-params.ts';
import { useServices } from '#device/services/services.ts';
import { useUrlSync } from '#view/features/page/use-url-sync.ts';
import { onPageLeave } from '#view/features/saving/on-page-leave.ts';
import type { LabModel } from './lab-model.ts';
import { enterHistoryEntry, saveEntryRun, type EntryRun } from './saved-run.ts';
import { parseLabFragment } from './settings-link.ts';

export interface LoadedLab {
  readonly model: LabModel;
  readonly whatIfs: readonly WhatIf[];
  /** The ID of the run in the history entry that the lab was opened at. */
  readonly firstRunId: string;
}

/** Keeps the settings in the URL's fragment, and saves the run whenever the learner might be leaving its entry. */
export function useHistoryEntry(lab: LoadedLab | null): void {
  const { navigation } = useServices();
  /** Set once a link, Back or Forward has led to another entry without leaving the lab. */
  const runIdRef = useRef<string | null>(null);
  const saveRun = (): void => {
    if (lab) saveEntryRun(runIdRef.current ?? lab.firstRunId, lab.model);
  };
  useUrlSync({
    fragment: lab?.model.urlFragment.value,
    onChange: ({ fragment }) => {
      if (!lab) return;
      saveRun();
      const entryRun = enterHistoryEntry(navigation);
      runIdRef.current = entryRun.id;
      const linkedSettings = parseLabFragment(fragment);
      const isOnBoard = linkedSettings && serialiseLabSettings(linkedSettings) === lab.model.urlFragment.peek();
      if (!isOnBoard) openEntryRun(lab, entryRun);
    },
  });
  useLayoutEffect(() => {
    const stopListening = onPageLeave(saveRun);
    return () => {
      stopListening();
      lab?.model.pause();
      saveRun();
    };
  }, [lab]);
}

/** Puts an entry's run or question on the board. If the entry has neither, the board stays as it is. */
export function openEntryRun({ model, whatIfs }: LoadedLab, { settings, ownRunSettings, isRestored }: EntryRun): void {
  if (settings === undefined) return;
  const whatIf = whatIfs.find(({ id }) => id === settings.ask);
  if (whatIf) model.ask(whatIf);
  else if (isRestored) model.startRun(settings);
  else model.openLink(settings);
  const guess = whatIf?.options.find(({ id }) => id === settings.guess);
  if (guess) model.submitGuess(guess.id, false);
  if (ownRunSettings) model.ownRunSettings.value = ownRunSettings;
}
