/**
 * When a learner breaks a protocol rule in the lab, they can ask for a run that goes wrong as a result. This checks
 * that the lab finds one for every rule.
 */
import { expect, test } from 'vitest';
import { protocolCatalog } from '#simulation/protocols/catalog.ts';
import { sampleUntilRelease } from '#tests/support/sweep.ts';
import { openLabModel, getRunProgress } from '#tests/optional/lab/screens/open-lab.ts';

const protocols = await Promise.all(Object.values(protocolCatalog).map((load) => load()));
const rules = protocols.flatMap(({ id, brokenRules }) => Object.keys(brokenRules).map((rule) => [id, rule] as const));

test.each(sampleUntilRelease(rules, 12))(
  'the lab finds a run of %s that goes wrong without a rule: %s',
  async (protocol, broken) => {
    const model = await openLabModel({ protocol, broken, seed: 1 });
    await model.findHarmfulRun(
      () => false,
      async () => {},
    );
    expect(model.error.value).toBeNull();
    const { run } = getRunProgress(model);
    expect(run.violation()).not.toBeNull();
    expect(run.moveCount()).toBeLessThan(45);
  },
);
