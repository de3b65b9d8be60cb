/** No change that is known to be unsafe may look free, in any protocol and from any setting. */
import { expect, test } from 'vitest';
import { assessLabSettings, validateLabSettings } from '#simulation/lab/assessment.ts';
import { listLabChanges } from '#simulation/lab/comparison/lab-changes.ts';
import { compareRuns, type RunComparison } from '#simulation/lab/comparison/compare.ts';
import { summariseComparison, listComparisonTotals } from '#simulation/lab/comparison/comparison-text.ts';
import { captureOriginalRun } from '#simulation/lab/comparison/original-run.ts';
import { getComparisonWarning } from '#simulation/lab/comparison/warning.ts';
import { createLabRun } from '#simulation/lab/lab-run.ts';
import { healthyNetwork, type LabSettings } from '#simulation/lab/lab-settings.ts';
import { fuzzForViolation } from '#simulation/lab/fuzz-run.ts';
import { protocolCatalog } from '#simulation/protocols/catalog.ts';
import type { CatalogEntry } from '#simulation/protocols/kit/catalog-entry.ts';
import { createLabModel } from '#view/screens/lab/lab-model.ts';
import { openLabModel, getRunProgress, loadTestLabConfig } from '#tests/view/screens/lab/open-lab.ts';
import { rerunWithChange } from './rerun.ts';

const entries = await Promise.all(Object.values(protocolCatalog).map((load) => load()));
const protocols = entries.map((entry) => [entry.id, entry] as const);

/** Every value of a small number, and some values of a length of time. */
function valuesOf({ options = {}, optionFields = {} }: CatalogEntry, option: string): readonly unknown[] {
  const usual = options[option];
  if (typeof usual !== 'number') return [true, false];
  const [least, most] = optionFields[option]?.range ?? [0, 7];
  return most > 20 ? [usual / 2, usual, usual * 2] : Array.from({ length: most - least + 1 }, (_, at) => least + at);
}

/** Each size with each value of each option, every pair of R and W, each broken rule, and two bad networks. */
function settingsOf(entry: CatalogEntry): readonly LabSettings[] {
  const first: LabSettings = { protocol: entry.id, seed: 1, rounds: 1, ...healthyNetwork };
  const single = Object.keys(entry.optionFields ?? {}).flatMap((option) =>
    valuesOf(entry, option).map((value) => ({ [option]: value })),
  );
  const quorums = single.flatMap((r) => ('r' in r ? valuesOf(entry, 'w').map((w) => ({ ...r, w })) : []));
  return [
    ...(entry.sizes ?? [undefined]).flatMap((size) =>
      [{}, ...single, ...quorums].map((options) => ({ ...first, size, options })),
    ),
    ...Object.keys(entry.brokenRules).map((broken) => ({ ...first, broken })),
    { ...first, loss: 0.1 },
    { ...first, latency: [100, 100] as const },
  ].filter((settings) => validateLabSettings(entry, settings) === null);
}

/** The runs end at once, so they show no harm, and every warning has to come from what is known. */
async function comparisonsOf(settings: LabSettings): Promise<readonly RunComparison[]> {
  const setUp = await loadTestLabConfig(settings);
  const original = { ...captureOriginalRun({ setUp, run: createLabRun(setUp) }), until: 0 };
  return listLabChanges(original).map((change) =>
    compareRuns(
      original,
      change,
      change.added.map(() => 0),
    ),
  );
}

const isUnsafe = (entry: CatalogEntry, settings: LabSettings): boolean =>
  settings.broken !== undefined || assessLabSettings(entry, settings)?.kind === 'unsafe';

test.each(protocols)(
  'in %s, every change to an unsafe set-up says so first, and has a run that breaks it',
  async (_, entry) => {
    const shown = new Set<string>();
    for (const settings of settingsOf(entry)) {
      for (const comparison of await comparisonsOf(settings)) {
        const changed = { ...settings, ...comparison.change.part };
        const where = JSON.stringify([settings, comparison.change.id]);
        const warning = getComparisonWarning(comparison);
        if (!isUnsafe(entry, changed)) {
          expect(warning?.unsafe ?? null, where).toBe(isUnsafe(entry, settings) ? comparison.original.setUp : null);
          if (assessLabSettings(entry, changed)?.kind === 'stalls') expect(warning?.label, where).toMatch(/stall$/);
          continue;
        }
        expect(warning?.label, where).toBe(isUnsafe(entry, settings) ? 'Still unsafe' : 'Unsafe');
        expect(warning?.unsafe, where).toBe(comparison.setUp);
        expect(listComparisonTotals(comparison)[0], where).toMatchObject({
          name: 'Known to be unsafe',
          changed: 'yes',
        });
        // The screen searches for the run of a broken rule, which the tests of the verdicts try for every rule.
        if (changed.broken !== undefined || shown.has(JSON.stringify(changed))) continue;
        shown.add(JSON.stringify(changed));
        const model = createLabModel([entry], settings);
        model.showUnsafeRun(comparison.setUp);
        expect(getRunProgress(model).run.violation(), where).not.toBeNull();
      }
    }
  },
  120_000,
);

test.each(protocols)('in %s, unlucky runs break no option that comes without a warning', async (protocol, entry) => {
  for (const comparison of await comparisonsOf({ protocol, seed: 1, ...healthyNetwork })) {
    const { options } = comparison.change.part;
    if (options === undefined || getComparisonWarning(comparison)?.unsafe) continue;
    const example = entry.example(undefined, undefined, options);
    for (let seed = 1; seed <= 10; seed++) expect(fuzzForViolation(example, seed), comparison.change.name).toBeNull();
  }
});

test.each(protocols)(
  'in %s, every option and the size have their own reason for changing nothing',
  async (protocol) => {
    for (const comparison of await comparisonsOf({ protocol, seed: 1, ...healthyNetwork })) {
      expect(summariseComparison(comparison).sentence, comparison.change.name).not.toMatch(
        /this setting|undefined| {2}/,
      );
    }
  },
);

test('a change that mends a set-up says what it is good for, although it only costs time in this run', async () => {
  const model = await openLabModel({ protocol: 'quorum-register', seed: 1, options: { writesBack: false } });
  const comparison = rerunWithChange(model, 'Turn on “A read writes its value back before it returns”');
  expect(getComparisonWarning(comparison)).toMatchObject({
    label: 'Unsafe without this change',
    text: expect.stringMatching(/^Reads do not write back/),
  });
});
