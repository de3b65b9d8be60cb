/** Times the answers in a check. Questions differ in their cost, so every version is asked the same ones. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Browser, expect } from '@playwright/test';
import type { CheckBank } from '#content/compiled.ts';
import { enterResponse } from '#tests/e2e/support/check-taker.ts';
import { fixCheckSeed } from '#tests/e2e/support/fixed-seed.ts';
import { readStoredRows } from '#tests/e2e/support/database.ts';
import { openApp } from '#tests/support/browser.ts';
import { phonePageOptions, throttleCpu } from './throttle.ts';
import { addStopwatch } from './stopwatch.ts';
import type { BenchSite } from './versions.ts';

const MODULE = '5.2';

/** The site's own bank, with only the first question of each objective that all the sites have. */
export function buildSharedBank(site: BenchSite, sites: readonly BenchSite[]): CheckBank {
  const banks = sites.map(bankOf);
  const shared = (banks[0]?.items ?? []).filter(({ id }) =>
    banks.every(({ items }) => items.some((item) => item.id === id)),
  );
  const chosen = shared.filter((item) => item === shared.find(({ objective }) => objective === item.objective));
  if (chosen.length === 0) throw new Error(`These versions share no question in the check of ${MODULE}.`);
  const bank = bankOf(site);
  const items = chosen.flatMap(({ id }) => bank.items.filter((item) => item.id === id));
  return { ...bank, items, drills: [], extraSteps: {} };
}

function bankOf({ name, root }: BenchSite): CheckBank {
  const file = readdirSync(join(root, 'content')).find((each) => each.startsWith(`check-${MODULE}-`));
  if (file === undefined) throw new Error(`There is no check of ${MODULE} in ${name}.`);
  return JSON.parse(readFileSync(join(root, 'content', file), 'utf8')) as CheckBank;
}

/** Times each tap that sends an answer, until its verdict is painted. */
export async function timeAnswers(browser: Browser, url: string, bank: CheckBank): Promise<readonly number[]> {
  // A service worker would serve the whole bank.
  const page = await browser.newPage({ ...phonePageOptions, serviceWorkers: 'block' });
  await Promise.all([addStopwatch(page), fixCheckSeed(page.context())]);
  await page.route('**/content/check-*.json', (route) => route.fulfill({ json: bank }));
  await openApp(page, `${url}check/${MODULE}/`);
  await page.getByRole('button', { name: 'Start', exact: true }).click();
  await expect.poll(() => readStoredRows(page, 'check')).toHaveLength(1);
  const drawn = (await readStoredRows(page, 'check')).flatMap(({ items }) => items);
  await throttleCpu(page);
  const times: number[] = [];
  for (const item of drawn.flatMap((id) => bank.items.filter((each) => each.id === id))) {
    if (times.length > 0) await page.getByRole('button', { name: 'Next', exact: true }).click();
    await page.getByRole('button', { name: 'Think so' }).waitFor();
    await enterResponse(page, item, true);
    times.push(await page.evaluate(sendInPage));
    await page.getByRole('img', { name: `${times.length} answered` }).waitFor();
  }
  await page.close();
  return times;
}

async function sendInPage(): Promise<number> {
  const send = await stopwatch.until(() => stopwatch.usable('Think so'));
  return stopwatch.timed(
    () => send.click(),
    // Older releases say "Right.".
    () => /(Correct|Right)\./.test(document.querySelector('main')?.textContent ?? ''),
  );
}
