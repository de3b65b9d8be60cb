/** A change that's known to be unsafe must always come with a warning, for every protocol and from any settings. */
import { expect, test } from 'vitest';
import { assessLabSettings, validateLabSettings } from '#optional/lab/rules/assessment.ts';
import { listLabChanges } from '#optional/lab/rules/comparison/lab-changes.ts';
import { compareRuns, type RunComparison } from '#optional/lab/rules/comparison/compare.ts';
import { summariseComparison, listComparisonTotals } from '#optional/lab/rules/comparison/comparison-text.ts';
import { captureOriginalRun } from '#optional/lab/rules/comparison/original-run.ts';
import { getComparisonWarning } from '#optional/lab/rules/comparison/warning.ts';
import { createLabRun } from '#optional/lab/rules/lab-run.ts';
import { healthyNetwork, type LabSettings } from '#optional/lab/rules/lab-settings.ts';
import { fuzzForViolation } from '#optional/lab/rules/fuzz-run.ts';
import { protocolCatalog } from '#simulation/protocols/catalog.ts';
import type { CatalogEntry } from '#simulation/protocols/kit/catalog-entry.ts';
import { createLabModel } from '#optional/lab/screens/lab-model.ts';
import { openLabModel, getRunProgress, loadTestLabConfig } from '#tests/optional/lab/screens/open-lab.ts';
import { rerunWithChange } from './rerun.ts';

const entries = await Promise.all(Object.values(protocolCatalog).map((load) => load()));
const protocols = entries.map((entry) => [entry.id, entry] as const);

/** Lists the values to try for an option: both booleans, every number in a small range, or three sample durations. */
function listOptionValues({ options = {}, optionFields = {} }: CatalogEntry, option: string): readonly unknown[] {
  const defaultValue = options[option];
  if (typeof defaultValue !== 'number') return [true, false];
  const [min, max] = optionFields[option]?.range ?? [0, 7];
  return max > 20
    ? [defaultValue / 2, defaultValue, defaultValue * 2]
    : Array.from({ length: max - min + 1 }, (_, index) => min + index);
}

/** Covers each size with each value of each option, every pair of R and W, each broken rule, and two bad networks. */
function listSettingsToTry(entry: CatalogEntry): readonly LabSettings[] {
  const baseSettings: LabSettings = { protocol: entry.id, seed: 1, rounds: 1, ...healthyNetwork };
  const singleOptions = Object.keys(entry.optionFields ?? {}).flatMap((option) =>
    listOptionValues(entry, option).map((value) => ({ [option]: value })),
  );
  const quorumOptions = singleOptions.flatMap((optionValues) =>
    'r' in optionValues ? listOptionValues(entry, 'w').map((w) => ({ ...optionValues, w })) : [],
  );
  return [
    ...(entry.sizes ?? [undefined]).flatMap((size) =>
      [{}, ...singleOptions, ...quorumOptions].map((options) => ({ ...baseSettings, size, options })),
    ),
    ...Object.keys(entry.brokenRules).map((broken) => ({ ...baseSettings, broken })),
    { ...baseSettings, loss: 0.1 },
    { ...baseSettings, latency: [100, 100] as const },
  ].filter((settings) => validateLabSettings(entry, settings) === null);
}

/** The runs stop at time 0, so nothing goes wrong in them, and any warning has to come from the settings alone. */
async function compareAllChanges(settings: LabSettings): Promise<readonly RunComparison[]> {
  const labConfig = await loadTestLabConfig(settings);
  const original = { ...captureOriginalRun({ setUp: labConfig, run: createLabRun(labConfig) }), until: 0 };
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
  'in %s, every change to an unsafe configuration leads with a warning, and has a run that shows a violation',
  async (_, entry) => {
    const checkedSettings = new Set<string>();
    for (const settings of listSettingsToTry(entry)) {
      for (const comparison of await compareAllChanges(settings)) {
        const changedSettings = { ...settings, ...comparison.change.settingsOverride };
        const caseName = JSON.stringify([settings, comparison.change.id]);
        const warning = getComparisonWarning(comparison);
        if (!isUnsafe(entry, changedSettings)) {
          expect(warning?.unsafeConfig ?? null, caseName).toBe(
            isUnsafe(entry, settings) ? comparison.original.setUp : null,
          );
          if (assessLabSettings(entry, changedSettings)?.kind === 'stalls') {
            expect(warning?.label, caseName).toMatch(/stall$/);
          }
          continue;
        }
        expect(warning?.label, caseName).toBe(isUnsafe(entry, settings) ? 'Still unsafe' : 'Unsafe');
        expect(warning?.unsafeConfig, caseName).toBe(comparison.setUp);
        expect(listComparisonTotals(comparison)[0], caseName).toMatchObject({
          name: 'Known to be unsafe',
          changed: 'yes',
        });
        // For a broken rule, the screen searches for the run. `verdicts.proof.test.tsx` covers every rule.
        if (changedSettings.broken !== undefined || checkedSettings.has(JSON.stringify(changedSettings))) continue;
        checkedSettings.add(JSON.stringify(changedSettings));
        const model = createLabModel([entry], settings);
        model.showUnsafeRun(comparison.setUp);
        expect(getRunProgress(model).run.violation(), caseName).not.toBeNull();
      }
    }
  },
  120_000,
);

test.each(protocols)(
  'in %s, fuzzing finds no violation for any option that’s offered without a warning',
  async (protocol, entry) => {
    for (const comparison of await compareAllChanges({ protocol, seed: 1, ...healthyNetwork })) {
      const { options } = comparison.change.settingsOverride;
      if (options === undefined || getComparisonWarning(comparison)?.unsafeConfig) continue;
      const example = entry.example(undefined, undefined, options);
      for (let seed = 1; seed <= 10; seed++) expect(fuzzForViolation(example, seed), comparison.change.name).toBeNull();
    }
  },
);

test.each(protocols)(
  'in %s, every option and size has a specific explanation for when it makes no difference',
  async (protocol) => {
    for (const comparison of await compareAllChanges({ protocol, seed: 1, ...healthyNetwork })) {
      expect(summariseComparison(comparison).sentence, comparison.change.name).not.toMatch(
        /this setting|undefined| {2}/,
      );
    }
  },
);

test('a change that fixes an unsafe configuration says so, even if it only costs time in this run', async () => {
  const model = await openLabModel({ protocol: 'quorum-register', seed: 1, options: { writesBack: false } });
  const comparison = rerunWithChange(model, 'Turn on “A read writes its value back before it returns”');
  expect(getComparisonWarning(comparison)).toMatchObject({
    label: 'Unsafe without this change',
    text: expect.stringMatching(/^Reads do not write back/),
  });
});
