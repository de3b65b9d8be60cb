import { chromium, type Page } from '@playwright/test';
import { serve } from '#build/hosting/serve.mjs';
import { createRandom } from '#base/random.ts';
import { measureSiteBytes } from './site-bytes.ts';
import { computeDesignAnswers } from '#optional/design/rules/answers.ts';
import type { DesignModel, SettingValues, DesignConfig } from '#optional/design/rules/model.ts';
import type { DesignRequest } from '#optional/design/rules/replies.ts';
import { completeSettings } from '#optional/design/rules/model-settings.ts';
import type { PageMessage } from '#device/workers/serve-tasks.ts';
import { allDesignModels } from '#tests/optional/design/rules/configs.ts';
import { distFolder } from '#tests/support/built-site.ts';
import { type BenchContext, getBenchLaunchOptions } from './bench-run.ts';
import { formatRoundedNumber, type BenchResult, median, formatBenchMs } from './measure.ts';
import { measurePhoneCpuMs } from './cpu-time.ts';

const MAX_RANDOM_CONFIGS = 12;

/**
 * Times the built app's design worker on each model's default configuration, some random ones, and the one with the
 * most states that we can find.
 */
export async function* benchDesignVerdict({ effort: { turns, scale } }: BenchContext): AsyncIterable<BenchResult> {
  const workerFile = measureSiteBytes(distFolder).files.find((path) => /^assets\/design-search-.*\.js$/.test(path));
  const browser = await chromium.launch(await getBenchLaunchOptions());
  const { url, close } = await serve({ root: distFolder });
  try {
    const page = await browser.newPage({ serviceWorkers: 'block' });
    await page.goto(`${url}version.json`);
    const allTimes: number[] = [];
    for (const model of allDesignModels) {
      const defaults = completeSettings(model);
      const randomSettings = generateRandomSettings(model, scale < 1 ? 0 : Math.min(turns, MAX_RANDOM_CONFIGS));
      const largest = scale < 1 ? defaults : findLargestSettings(model, randomSettings);
      const times: number[] = [];
      for (const settings of [defaults, ...randomSettings, largest]) {
        times.push(await measureVerdictMs(page, `${url}${workerFile}`, buildConfig(model, settings)));
      }
      allTimes.push(...times);
      const states = formatRoundedNumber(computeDesignAnswers(model, buildConfig(model, largest)).states);
      const what = `${model.id}: median · worst (up to ${states} states)`;
      yield { what, measured: formatMedianAndMax(times), budget: '' };
    }
    const what = `all ${allTimes.length} configurations: median · worst`;
    yield { what, measured: formatMedianAndMax(allTimes), budget: '≤ 1 s · 5 s' };
  } finally {
    await Promise.all([browser.close(), close()]);
  }
}

const buildConfig = ({ id }: DesignModel, settings: SettingValues): DesignConfig => ({
  model: id,
  settings,
  ruledOut: [],
});

const formatMedianAndMax = (times: readonly number[]): string =>
  `${formatBenchMs(median(times))} · ${formatBenchMs(Math.max(...times))}`;

/** Returns `count` random combinations of settings that the model accepts. They're the same on every run. */
function generateRandomSettings(model: DesignModel, count: number): readonly SettingValues[] {
  const random = createRandom(1);
  const samples: SettingValues[] = [];
  while (samples.length < count) {
    const settings: Record<string, string> = {};
    for (const { id, choices } of model.settings) {
      const availableChoices = choices(settings);
      const choice = availableChoices[Math.floor(random() * availableChoices.length)];
      if (choice) settings[id] = choice.value;
    }
    if (!model.refusal?.(settings)) samples.push(settings);
  }
  return samples;
}

/**
 * Hill-climbs towards the settings with the most states, changing one setting at a time in two passes. It starts from
 * the largest of the defaults and `candidates`, and may miss the true maximum.
 */
function findLargestSettings(model: DesignModel, candidates: readonly SettingValues[]): SettingValues {
  const stateCounts = new Map<string, number>();
  const countStates = (settings: SettingValues): number => {
    const key = JSON.stringify(settings);
    if (!stateCounts.has(key)) {
      stateCounts.set(
        key,
        model.refusal?.(settings) ? 0 : computeDesignAnswers(model, buildConfig(model, settings)).states,
      );
    }
    return stateCounts.get(key) ?? 0;
  };
  const pickLargest = (options: readonly SettingValues[]): SettingValues =>
    options.reduce((a, b) => (countStates(b) > countStates(a) ? b : a));
  let largest = pickLargest([completeSettings(model), ...candidates]);
  for (const { id, choices } of [...model.settings, ...model.settings]) {
    const currentSettings = largest;
    largest = pickLargest([
      currentSettings,
      ...choices(currentSettings).map(({ value }) => completeSettings(model, { ...currentSettings, [id]: value })),
    ]);
  }
  return largest;
}

/**
 * Returns the CPU time until the worker's verdict, scaled to a phone's speed. The verdict is the worker's first reply,
 * and the alternatives follow while the learner reads it. The time includes starting the worker and loading its code,
 * because that happens whenever a learner changes a setting.
 */
async function measureVerdictMs(page: Page, url: string, config: DesignConfig): Promise<number> {
  const ask = ([workerUrl, request]: readonly [string, DesignRequest]) =>
    new Promise<void>((resolve, reject) => {
      const worker = new Worker(workerUrl, { type: 'module' });
      worker.addEventListener('error', ({ message }) => reject(new Error(message)));
      worker.addEventListener('message', () => resolve(worker.terminate()));
      worker.postMessage({ kind: 'call', task: 'analyseDesign', request } satisfies PageMessage);
    });
  return measurePhoneCpuMs(page, () => page.evaluate(ask, [url, { setUp: config, changes: [] }] as const));
}
