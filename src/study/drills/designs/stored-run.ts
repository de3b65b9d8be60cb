import { assert } from '#base/assert.ts';
import stored from './stored-runs.json' with { type: 'json' };
import type { DrillConfig, DrillSubject } from './subject.ts';

/** What the search has found for one subject. */
export interface StoredRuns {
  readonly texts: readonly string[];
  /** For each threat and each set-up, the index of its run in `texts`, or -1 if the search found none. */
  readonly found: Readonly<Record<string, readonly number[]>>;
}

const runsByModel: Readonly<Record<string, StoredRuns>> = stored;

/** Tells how the threat comes true in this set-up. It is `undefined` if it cannot. */
export function findStoredRun(
  { model, settings }: DrillSubject,
  setUp: DrillConfig,
  threat: string,
): string | undefined {
  const position = settings.reduce(
    (before, { id, choices }) => before * choices.length + choices.findIndex(({ value }) => value === setUp[id]),
    0,
  );
  const index = runsByModel[model]?.found[threat]?.[position];
  assert(index !== undefined, `the runs of ${model} are stored`);
  return runsByModel[model]?.texts[index];
}
