import { expect, it } from 'vitest';
import { allFieldRuns } from '#authoring/field/all-runs.ts';
import { recordedRuns } from '../../support/records.ts';

it('keeps one record of the right system for each run that can be recorded', () => {
  const systems = (all: readonly { readonly id: string; readonly system: string }[]) =>
    all.map(({ id, system }) => `${system}: ${id}`).toSorted();
  expect(systems(recordedRuns)).toEqual(systems(allFieldRuns));
});

it('explains at least one step of each record', () => {
  expect(recordedRuns.filter(({ steps }) => !steps.some(({ says }) => says)).map(({ id }) => id)).toEqual([]);
});
