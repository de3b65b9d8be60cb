import type { Page } from '@playwright/test';
import { createRandom } from '#base/random.ts';
import { measureSiteBytes } from '#build/site-bytes.ts';
import { computeDesignAnswers } from '#simulation/design/answers.ts';
import type { DesignModel, SettingValues, DesignConfig } from '#simulation/design/model.ts';
import type { DesignRequest } from '#simulation/design/replies.ts';
import { completeSettings } from '#simulation/design/model-settings.ts';
import { allDesignModels } from '#tests/simulation/design/configs.ts';
import { distFolder } from '#tests/support/built-site.ts';
import { type BenchContext, measureInChromium } from './bench-run.ts';
import { formatRoundedNumber, type BenchResult, median, formatBenchMs } from './measure.ts';
import { measureCpuMs } from './cpu-time.ts';
import { CPU_SLOWDOWN_FACTOR } from './throttle.ts';

const RANDOM_SET_UPS_PER_RUN = 4;

/** Runs the built app's own worker on the defaults, on random set-ups and on the largest set-up of every model. */
export function benchDesign({ effort: { runs, scale } }: BenchContext): AsyncIterable<BenchResult> {
  const file = measureSiteBytes(distFolder).files.find((each) => /^assets\/design-search-.*\.js$/.test(each));
  return measureInChromium(distFolder, async function* (browser, url) {
    const page = await browser.newPage({ serviceWorkers: 'block' });
    await page.goto(`${url}version.json`);
    const all: number[] = [];
    for (const model of allDesignModels) {
      const random = randomSettings(model, scale === 1 ? runs * RANDOM_SET_UPS_PER_RUN : 0);
      const defaults = setUpOf(model, completeSettings(model));
      const largest = setUpOf(model, scale === 1 ? largestSettings(model, random) : defaults.settings);
      const times: number[] = [];
      for (const setUp of [defaults, ...random.map((settings) => setUpOf(model, settings)), largest]) {
        times.push(await verdictMs(page, `${url}${file}`, setUp));
      }
      all.push(...times);
      const states = formatRoundedNumber(computeDesignAnswers(model, largest).states);
      yield {
        what: `design, ${model.id}: median · worst (up to ${states} states)`,
        measured: spread(times),
        budget: '',
      };
    }
    const what = `design: the verdict at a quarter of the speed, ${all.length} set-ups, median · worst`;
    yield { what, measured: spread(all), budget: '≤ 1 s · 5 s' };
  });
}

const setUpOf = ({ id }: DesignModel, settings: SettingValues): DesignConfig => ({ model: id, settings, ruledOut: [] });

const spread = (times: readonly number[]): string =>
  `${formatBenchMs(median(times))} · ${formatBenchMs(Math.max(...times))}`;

function randomSettings(model: DesignModel, count: number): readonly SettingValues[] {
  const random = createRandom(1);
  const drawn: SettingValues[] = [];
  while (drawn.length < count) {
    const settings: Record<string, string> = {};
    for (const { id, choices } of model.settings) {
      const offered = choices(settings);
      const choice = offered[Math.floor(random() * offered.length)];
      if (choice) settings[id] = choice.value;
    }
    if (!model.refusal?.(settings)) drawn.push(settings);
  }
  return drawn;
}

/** Climbs from the largest known set-up, one setting at a time, to more states. It may miss the very largest. */
function largestSettings(model: DesignModel, known: readonly SettingValues[]): SettingValues {
  const sizes = new Map<string, number>();
  const sizeOf = (settings: SettingValues): number => {
    const key = JSON.stringify(settings);
    if (!sizes.has(key)) {
      sizes.set(key, model.refusal?.(settings) ? 0 : computeDesignAnswers(model, setUpOf(model, settings)).states);
    }
    return sizes.get(key) ?? 0;
  };
  const largestOf = (all: readonly SettingValues[]): SettingValues =>
    all.reduce((one, other) => (sizeOf(other) > sizeOf(one) ? other : one));
  let largest = largestOf([completeSettings(model), ...known]);
  for (const { id, choices } of [...model.settings, ...model.settings]) {
    const from = largest;
    largest = largestOf([from, ...choices(from).map(({ value }) => completeSettings(model, { ...from, [id]: value }))]);
  }
  return largest;
}

/**
 * The verdict is the worker's first reply, and the alternatives follow while the learner reads it. The time includes
 * starting the worker and loading its code, as it does whenever a learner changes a setting.
 */
async function verdictMs(page: Page, url: string, setUp: DesignConfig): Promise<number> {
  const ask = ([address, asked]: readonly [string, DesignRequest]) =>
    new Promise<void>((resolve, reject) => {
      const worker = new Worker(address, { type: 'module' });
      worker.addEventListener('error', ({ message }) => reject(new Error(message)));
      worker.addEventListener('message', () => resolve(worker.terminate()));
      worker.postMessage(asked);
    });
  return (
    CPU_SLOWDOWN_FACTOR * (await measureCpuMs(page, () => page.evaluate(ask, [url, { setUp, changes: [] }] as const)))
  );
}
