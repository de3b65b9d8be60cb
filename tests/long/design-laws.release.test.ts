import { expect, test, vi } from 'vitest';
import { computeAnswer } from '#simulation/design/answers.ts';
import { MAX_SEARCH_FAULTS } from '#simulation/design/faults.ts';
import { createHarmFinder } from '#simulation/design/harm-finder.ts';
import { countFindingFaults } from '#simulation/design/risks.ts';
import { expectDesignProperties } from '#tests/simulation/design/properties.ts';
import { allDesignModels, listOfferedSettings } from '#tests/simulation/design/configs.ts';
import { sampleCases, chooseSweepSize } from '../support/sweep.ts';

interface HarmFinderModule {
  readonly createHarmFinder: typeof createHarmFinder;
}

vi.mock(import('#simulation/design/harm-finder.ts'), async (original) => {
  const { withCachedSearches } = await import('#tests/simulation/design/cached-searches.ts');
  return { createHarmFinder: withCachedSearches((await original()).createHarmFinder) };
});

/** A whole sweep shows its progress part by part, and a failed part can be run again by its name. */
const PART_SIZE = 2_000;

const parts = allDesignModels.flatMap((model) => {
  const all = sampleCases(listOfferedSettings(model), 40);
  return Array.from({ length: Math.ceil(all.length / PART_SIZE) }, (_, index) => ({
    model,
    number: index + 1,
    setUps: all.slice(index * PART_SIZE, (index + 1) * PART_SIZE),
  }));
});

test.each(parts)(
  'the set-ups of $model.id keep the laws, part $number',
  { timeout: 3_600_000 },
  ({ model, setUps }) => {
    setUps.forEach((settings, turn) => expectDesignProperties(model, settings, turn));
  },
);

test.each(allDesignModels)(
  'a remembered search of $id agrees with a fresh one',
  { timeout: 3_600_000 },
  async (model) => {
    const { createHarmFinder: createFreshFinder } = await vi.importActual<HarmFinderModule>(
      '#simulation/design/harm-finder.ts',
    );
    const countsOf = (create: typeof createHarmFinder, settings: Record<string, string>) => {
      const finder = create(model, { model: model.id, settings, ruledOut: [] });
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
    // Neighbours in the list differ in their last settings, and the others may meet what the laws have remembered.
    const all = listOfferedSettings(model);
    const stride = Math.ceil(all.length / chooseSweepSize(2, 40));
    for (const settings of all.filter((_, index) => (index + (stride >> 1)) % stride < 4)) {
      expect(countsOf(createHarmFinder, settings), JSON.stringify(settings)).toEqual(
        countsOf(createFreshFinder, settings),
      );
    }
  },
);
