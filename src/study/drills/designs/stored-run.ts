import { assert } from '#base/assert.ts';
import stored from './stored-runs.json' with { type: 'json' };
import type { DrillConfig, DrillSubject } from './subject.ts';

/**
 * The search results for one subject, which `npm run content:drills` writes. A run is a sequence of events that ends in
 * a threat's harm.
 */
export interface StoredRuns {
  /** The description of each run that the search found. */
  readonly texts: readonly string[];
  /** For each threat, one entry per configuration: the index of its run in `texts`, or -1 if the search found none. */
  readonly found: Readonly<Record<string, readonly number[]>>;
}

const runsByModel: Readonly<Record<string, StoredRuns>> = stored;

/**
 * Returns the description of a run in which the threat occurs with this configuration, or `undefined` if it can't
 * occur.
 */
export function findStoredRun(
  { model, settings }: DrillSubject,
  config: DrillConfig,
  threat: string,
): string | undefined {
  // The configuration's index in `listSubjectConfigs`, computed as a mixed-radix number.
  const configIndex = settings.reduce(
    (partialIndex, { id, choices }) =>
      partialIndex * choices.length + choices.findIndex(({ value }) => value === config[id]),
    0,
  );
  const textIndex = runsByModel[model]?.found[threat]?.[configIndex];
  assert(textIndex !== undefined, `the runs of ${model} are stored`);
  // An index of -1 gives `undefined`.
  return runsByModel[model]?.texts[textIndex];
}
