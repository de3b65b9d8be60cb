import type { Page } from '@playwright/test';
import { randomFrom } from '#base/random.ts';
import { siteBytes } from '#build/site-bytes.ts';
import { answersFor } from '#simulation/design/answers.ts';
import type { DesignModel, SettingValues, SetUp } from '#simulation/design/model.ts';
import type { DesignRequest } from '#simulation/design/replies.ts';
import { completeSettings } from '#simulation/design/model-settings.ts';
import { models } from '#tests/simulation/design/configs.ts';
import { dist } from '#tests/support/built-site.ts';
import { type Bench, inChromium } from './bench-run.ts';
import { counted, type Measured, median, milliseconds } from './measure.ts';
import { processorMsOf } from './cpu-time.ts';
import { SLOWER } from './throttle.ts';

const RANDOM_SET_UPS_PER_RUN = 4;

/** Runs the built app's own worker on the defaults, on random set-ups and on the largest set-up of every model. */
export function benchDesign({ patience: { runs, scale } }: Bench): AsyncIterable<Measured> {
  const file = siteBytes(dist).files.find((each) => /^assets\/design-search-.*\.js$/.test(each));
  return inChromium(dist, async function* (browser, url) {
    const page = await browser.newPage({ serviceWorkers: 'block' });
    await page.goto(`${url}version.json`);
    const all: number[] = [];
    for (const model of models) {
      const random = randomSettings(model, scale === 1 ? runs * RANDOM_SET_UPS_PER_RUN : 0);
      const defaults = setUpOf(model, completeSettings(model));
      const largest = setUpOf(model, scale === 1 ? largestSettings(model, random) : defaults.settings);
      const times: number[] = [];
      for (const setUp of [defaults, ...random.map((settings) => setUpOf(model, settings)), largest]) {
        times.push(await verdictMs(page, `${url}${file}`, setUp));
      }
      all.push(...times);
      const states = counted(answersFor(model, largest).states);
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

const setUpOf = ({ id }: DesignModel, settings: SettingValues): SetUp => ({ model: id, settings, ruledOut: [] });

const spread = (times: readonly number[]): string =>
  `${milliseconds(median(times))} · ${milliseconds(Math.max(...times))}`;

function randomSettings(model: DesignModel, count: number): readonly SettingValues[] {
  const random = randomFrom(1);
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
      sizes.set(key, model.refusal?.(settings) ? 0 : answersFor(model, setUpOf(model, settings)).states);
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
async function verdictMs(page: Page, url: string, setUp: SetUp): Promise<number> {
  const ask = ([address, asked]: readonly [string, DesignRequest]) =>
    new Promise<void>((resolve, reject) => {
      const worker = new Worker(address, { type: 'module' });
      worker.addEventListener('error', ({ message }) => reject(new Error(message)));
      worker.addEventListener('message', () => resolve(worker.terminate()));
      worker.postMessage(asked);
    });
  return SLOWER * (await processorMsOf(page, () => page.evaluate(ask, [url, { setUp, changes: [] }] as const)));
}
