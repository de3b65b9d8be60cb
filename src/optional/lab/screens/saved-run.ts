/**
 * The lab's URL doesn't follow a run as it plays. When the learner leaves a history entry, a link to its whole run is
 * saved in `sessionStorage`, so that Back, Forward or a reload can restore it.
 */
import type { LabSettings } from '#optional/lab/rules/lab-settings.ts';
import { serialiseLabSettings } from '#optional/lab/rules/settings-params.ts';
import { writeWebStorage, readWebStorage } from '#device/services/browser/web-storage.ts';
import type { HistoryStateKey, NavigationService } from '#device/services/browser/navigation-service.ts';
import type { LabModel } from './lab-model.ts';
import { parseLabFragment } from './settings-link.ts';

/** What a history entry opens with. */
export interface EntryRun {
  /** The ID to save the entry's run under. */
  readonly id: string;
  /** Whether these are the runs that the learner left here, rather than the one in the URL. */
  readonly isRestored: boolean;
  readonly settings: LabSettings | undefined;
  /** The learner's own run, if a what-if question had replaced it. */
  readonly ownRunSettings: LabSettings | undefined;
}

/**
 * Holds the ID of a history entry's run. Following a link creates an entry without one, so a link always opens the run
 * that it describes. Up to version 2.1.0, the value was `true`, and all entries shared one run.
 */
const RUN_ID_KEY: HistoryStateKey<string | true> = { name: 'hasLabRun' };

/** The oldest runs are dropped beyond this number, which is as many history entries as Chromium and Firefox keep. */
const MAX_SAVED_RUNS = 50;

/** The ID, and then URL fragments: the entry's own, its run's and, during a what-if question, the learner's own run's. */
type SavedRun = readonly string[];

/** Returns the run that the learner left in the current history entry, or else gives the entry an ID for a new one. */
export function enterHistoryEntry(navigation: NavigationService): EntryRun {
  const { fragment } = navigation.currentUrl();
  const entryId = String(navigation.entryState(RUN_ID_KEY));
  // The URL has to match too, because an entry inherits the previous one's ID if only the fragment has changed.
  const savedRun = readSavedRuns().find(([id, url]) => id === entryId && url === fragment);
  const [id = String(Math.random()), , run = fragment, ownRun = ''] = savedRun ?? [];
  if (!savedRun) navigation.setEntryState(RUN_ID_KEY, id);
  return {
    id,
    isRestored: savedRun !== undefined,
    settings: parseLabFragment(run),
    ownRunSettings: parseLabFragment(ownRun),
  };
}

export function saveEntryRun(id: string, model: LabModel): void {
  const url = model.urlFragment.peek();
  // The introduction has no URL, and starts afresh each time.
  if (url === undefined) return;
  const runs = [model.getSettingsForResuming(), model.ownRunSettings.peek()].filter((run) => run !== null);
  const otherRuns = readSavedRuns().filter(([otherId]) => otherId !== id);
  const savedRuns = [[id, url, ...runs.map(serialiseLabSettings)], ...otherRuns].slice(0, MAX_SAVED_RUNS);
  writeWebStorage('sessionStorage', 'labRun', savedRuns.map((savedRun) => savedRun.join(' ')).join('\n'));
}

/** Each run is a line of space-separated values, newest first. The line from version 2.1.0 has no ID. */
function readSavedRuns(): readonly SavedRun[] {
  const lines = readWebStorage('sessionStorage', 'labRun')?.split('\n') ?? [];
  return lines.map((line) => (line.startsWith('protocol=') ? `true ${line}` : line).split(' '));
}
