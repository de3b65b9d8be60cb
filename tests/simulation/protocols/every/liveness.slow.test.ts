import { describe, expect, it } from 'vitest';
import { catalog } from '#simulation/protocols/catalog.ts';
import { SEEDS } from '../../../support/protocol-runs.ts';
import { unsettledRun } from '../../../support/unsettled-run.ts';
import { expectationsOf } from './expectations.ts';

describe.each(Object.entries(catalog))(`%s, in each of ${SEEDS} seeded runs`, async (id, load) => {
  const { example, sizes = [undefined] } = await load();
  const { promise, settlesBy } = expectationsOf(id);
  for (const size of sizes) {
    it(`${promise}${size === undefined ? '' : `, with ${size} nodes`}`, () => {
      expect(unsettledRun(example(undefined, size), settlesBy)).toBe('');
    });
  }
});
