/** Converts a comparison to and from link settings. The link contains the original run and the change. */
import type { CatalogEntry } from '#simulation/protocols/kit/catalog-entry.ts';
import type { LabSettings } from '../lab-settings.ts';
import { restoreLabRun, SLOW_REPLAY_MESSAGE, startLabRun, type LabStartResult } from '../start-run.ts';
import { listLabChanges, getBaseLabSettings } from './lab-changes.ts';
import { compareRuns, type RunComparison } from './compare.ts';
import { captureOriginalRun } from './original-run.ts';

export const toComparisonSettings = ({ original, change, joins }: RunComparison): LabSettings => ({
  ...getBaseLabSettings(original.setUp),
  ...original.location,
  change: { id: change.id, joins },
});

/**
 * Starts the run that the settings describe, and compares it with the changed run if they include a `change`. If they
 * also include a location in the changed run, `started` is that run instead.
 */
export function startRunWithComparison(
  entries: readonly CatalogEntry[],
  settings: LabSettings,
  hasTime = (): boolean => true,
): LabStartResult & { readonly comparison: RunComparison | null } {
  const startResult = startLabRun(entries, settings, hasTime);
  if (settings.change === undefined || startResult.started === null || startResult.error !== null) {
    return { ...startResult, comparison: null };
  }
  const { id, joins } = settings.change;
  const original = captureOriginalRun(startResult.started);
  const change = listLabChanges(original).find((candidate) => candidate.id === id);
  // This is also true if there's no such change.
  if (change?.added.length !== joins.length || joins.some((node) => node >= original.setUp.names.length)) {
    return {
      ...startResult,
      comparison: null,
      error: 'The change in this link can’t be applied, so this is the run without it.',
    };
  }
  const comparison = compareRuns(original, change, joins, hasTime);
  if (!hasTime()) return { ...startResult, comparison: null, error: SLOW_REPLAY_MESSAGE };
  if (settings.changed === undefined) return { ...startResult, comparison };
  const { setUp } = comparison;
  const { run, error } = restoreLabRun(setUp, settings.changed, hasTime);
  return { settings: setUp.settings, started: { setUp, run }, error, comparison };
}
