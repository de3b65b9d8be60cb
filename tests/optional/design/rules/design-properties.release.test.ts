import { expect, test, vi } from 'vitest';
import { computeAnswer } from '#optional/design/rules/answers.ts';
import { MAX_SEARCH_FAULTS } from '#optional/design/rules/faults.ts';
import { createHarmFinder } from '#optional/design/rules/harm-finder.ts';
import { countFindingFaults } from '#optional/design/rules/risks.ts';
import { expectDesignProperties } from '#tests/optional/design/rules/properties.ts';
import { allDesignModels, listOfferedSettings } from '#tests/optional/design/rules/configs.ts';
import { sampleCases, chooseSweepSize } from '#tests/support/sweep.ts';

interface HarmFinderModule {
  readonly createHarmFinder: typeof createHarmFinder;
}

vi.mock(import('#optional/design/rules/harm-finder.ts'), async (importOriginal) => {
  const { withCachedSearches } = await import('#tests/optional/design/rules/cached-searches.ts');
  return { createHarmFinder: withCachedSearches((await importOriginal()).createHarmFinder) };
});

/**
 * The configurations are tested in batches, so that a full sweep shows its progress and a failed batch can be rerun by
 * name.
 */
const BATCH_SIZE = 2_000;

const batches = allDesignModels.flatMap((model) => {
  const configs = sampleCases(listOfferedSettings(model), 40);
  return Array.from({ length: Math.ceil(configs.length / BATCH_SIZE) }, (_, index) => ({
    model,
    number: index + 1,
    setUps: configs.slice(index * BATCH_SIZE, (index + 1) * BATCH_SIZE),
  }));
});

test.each(batches)(
  'the configurations of $model.id satisfy the design properties, batch $number',
  { timeout: 3_600_000 },
  ({ model, setUps }) => {
    setUps.forEach((settings, index) => expectDesignProperties(model, settings, index));
  },
);

test.each(allDesignModels)('a cached search of $id agrees with a fresh one', { timeout: 3_600_000 }, async (model) => {
  const { createHarmFinder: createFreshFinder } = await vi.importActual<HarmFinderModule>(
    '#optional/design/rules/harm-finder.ts',
  );
  const computeFaultCounts = (createFinder: typeof createHarmFinder, settings: Record<string, string>) => {
    const finder = createFinder(model, { model: model.id, settings, ruledOut: [] });
    return model.questions
      .filter(({ id }) => id in finder.searches)
      .map((question) => computeAnswer(finder, question, MAX_SEARCH_FAULTS))
      .map(({ servers, zone, others, pairs }) => [
        countFindingFaults(servers),
        countFindingFaults(zone),
        others.length,
        pairs,
      ]);
  };
  // Test evenly spaced groups of four configurations. Neighbours in the list differ in their last settings, and any
  // of them may also hit results that the property tests have cached.
  const configs = listOfferedSettings(model);
  const stride = Math.ceil(configs.length / chooseSweepSize(2, 40));
  for (const settings of configs.filter((_, index) => (index + (stride >> 1)) % stride < 4)) {
    expect(computeFaultCounts(createHarmFinder, settings), JSON.stringify(settings)).toEqual(
      computeFaultCounts(createFreshFinder, settings),
    );
  }
});
