/** A comparison as the settings of a link, and back. The link holds the original run and the change. */
import type { CatalogEntry } from '#simulation/protocols/kit/catalog-entry.ts';
import type { LabSettings } from '../lab-settings.ts';
import { restoreLabRun, startLabRun, type LabStartResult } from '../start-run.ts';
import { listLabChanges, getBaseLabSettings } from './lab-changes.ts';
import { compareRuns, type RunComparison } from './compare.ts';
import { captureOriginalRun } from './original-run.ts';

export const toComparisonSettings = ({ original, change, joins }: RunComparison): LabSettings => ({
  ...getBaseLabSettings(original.setUp),
  ...original.location,
  change: { id: change.id, joins },
});

/** Starts the run that the settings name, which is the changed one if they say where that stands. */
export function startRunWithComparison(
  entries: readonly CatalogEntry[],
  wanted: LabSettings,
): LabStartResult & { readonly comparison: RunComparison | null } {
  const start = startLabRun(entries, wanted);
  if (wanted.change === undefined || start.started === null || start.error !== null) {
    return { ...start, comparison: null };
  }
  const { id, joins } = wanted.change;
  const original = captureOriginalRun(start.started);
  const change = listLabChanges(original).find((each) => each.id === id);
  if (change?.added.length !== joins.length || joins.some((node) => node >= original.setUp.names.length)) {
    return {
      ...start,
      comparison: null,
      error: 'The change in this link can’t be applied, so this is the run without it.',
    };
  }
  const comparison = compareRuns(original, change, joins);
  if (wanted.changed === undefined) return { ...start, comparison };
  const { setUp } = comparison;
  const { run, error } = restoreLabRun(setUp, wanted.changed);
  return { settings: setUp.settings, started: { setUp, run }, error, comparison };
}
