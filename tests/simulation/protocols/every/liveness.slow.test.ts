import { describe, expect, it } from 'vitest';
import { protocolCatalog } from '#simulation/protocols/catalog.ts';
import { SETTLING_SEED_COUNT } from '../../../support/protocol-runs.ts';
import { describeUnsettledRun } from '../../../support/unsettled-run.ts';
import { getExpectations } from './expectations.ts';

describe.each(Object.entries(protocolCatalog))(
  `%s, in each of ${SETTLING_SEED_COUNT} seeded runs`,
  async (id, load) => {
    const { example, sizes = [undefined] } = await load();
    const { promise, settlesBy } = getExpectations(id);
    for (const size of sizes) {
      it(`${promise}${size === undefined ? '' : `, with ${size} nodes`}`, () => {
        expect(describeUnsettledRun(example(undefined, size), settlesBy)).toBe('');
      });
    }
  },
);
