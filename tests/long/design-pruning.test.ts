import { test } from 'vitest';
import { chooseSweepSize, sampleUntilRelease } from '#tests/support/sweep.ts';
import { expectLosslessPruning } from '#tests/simulation/design/properties.ts';
import { allDesignModels, sampleOfferedSettings } from '#tests/simulation/design/configs.ts';

test.each(allDesignModels)('the pruned search of $id agrees with the whole one', { timeout: 3_600_000 }, (model) => {
  sampleUntilRelease(sampleOfferedSettings(model, chooseSweepSize(12, 200), 2), 2).forEach((settings, turn) => {
    // Every other turn allows one kind of fault only, since the easiest kind hides what pruning does to the others.
    const only = turn % 2 === 1 ? model.faults[(turn >> 1) % model.faults.length] : undefined;
    expectLosslessPruning(
      model,
      settings,
      model.faults.filter((kind) => only !== undefined && kind !== only),
    );
  });
});
