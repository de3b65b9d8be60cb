import { test } from 'vitest';
import { chooseSweepSize, sampleUntilRelease } from '#tests/support/sweep.ts';
import { expectLosslessPruning } from '#tests/optional/design/rules/properties.ts';
import { allDesignModels, sampleOfferedSettings } from '#tests/optional/design/rules/configs.ts';

test.each(allDesignModels)('the pruned search of $id agrees with the full search', { timeout: 3_600_000 }, (model) => {
  sampleUntilRelease(sampleOfferedSettings(model, chooseSweepSize(12, 200), 2), 2).forEach((settings, index) => {
    // Every second configuration allows only one kind of fault, because the easiest kind would hide how pruning affects
    // the others.
    const allowedFault = index % 2 === 1 ? model.faults[(index >> 1) % model.faults.length] : undefined;
    expectLosslessPruning(
      model,
      settings,
      model.faults.filter((kind) => allowedFault !== undefined && kind !== allowedFault),
    );
  });
});
