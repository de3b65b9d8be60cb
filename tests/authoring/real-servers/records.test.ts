import { expect, it } from 'vitest';
import { allRealServerRuns } from '#authoring/real-servers/all-runs.ts';
import { recordedRuns } from '../../support/records.ts';

it('every recordable run has exactly one record, for the correct system', () => {
  const listRunLabels = (runs: readonly { readonly id: string; readonly system: string }[]) =>
    runs.map(({ id, system }) => `${system}: ${id}`).toSorted();
  expect(listRunLabels(recordedRuns)).toEqual(listRunLabels(allRealServerRuns));
});

it('every record explains at least one of its steps', () => {
  expect(recordedRuns.filter(({ steps }) => !steps.some(({ says }) => says)).map(({ id }) => id)).toEqual([]);
});
