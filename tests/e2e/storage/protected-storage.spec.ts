/** The app asks the browser for persistent storage whenever the log isn't empty. */
import type { Page } from '@playwright/test';
import { expect, morningAfter, open } from '../support/app-test.ts';
import { test } from '../support/devices-test.ts';
import { fillNewCard, buttonNamed, saveCard } from '../support/own-cards.ts';
import { restoreStudiedWeeks } from '../support/studied-weeks.ts';
import { joinSync } from '../support/syncing.ts';

test.use({ serviceWorkers: 'block' });

/**
 * Stubs `navigator.storage.persist()`, and returns a function that says how often it has been called. `prompt` imitates
 * a permission prompt that's ignored, so the call never resolves.
 */
async function stubPersist(page: Page, decision: 'yes' | 'no' | 'prompt'): Promise<() => number> {
  let requestCount = 0;
  await page.exposeFunction('countRequest', () => void requestCount++);
  await page.addInitScript((stubbedDecision) => {
    navigator.storage.persist = () => {
      Reflect.get(globalThis, 'countRequest')();
      return stubbedDecision === 'prompt' ? new Promise(() => {}) : Promise.resolve(stubbedDecision === 'yes');
    };
  }, decision);
  return () => requestCount;
}

/** Opens Settings, and waits until the app has had time to run its idle tasks. */
async function waitForIdleTasks(page: Page): Promise<void> {
  // The app listens for `appinstalled` at startup, and again in the idle task that requests persistence. So the second
  // listener shows that the task has started.
  await page.addInitScript(() => {
    const addListener = addEventListener;
    let listenerCount = 0;
    Reflect.set(globalThis, 'addEventListener', (...args: Parameters<typeof addEventListener>) => {
      if (args[0] === 'appinstalled' && ++listenerCount === 2) Reflect.set(globalThis, 'hasTaskStarted', true);
      addListener(...args);
    });
  });
  await open(page, 'you/settings/');
  await buttonNamed(page, 'Ask the browser to keep it').waitFor();
  await expect.poll(() => page.evaluate(() => 'hasTaskStarted' in globalThis)).toBe(true);
  for (let i = 0; i < 10; i++) {
    await page.evaluate(() => new Promise((resolve) => requestIdleCallback(resolve)));
  }
}

test('an import requests persistent storage, but an empty log doesn’t', async ({ page }) => {
  const getRequestCount = await stubPersist(page, 'no');
  await waitForIdleTasks(page);
  expect(getRequestCount()).toBe(0);
  await open(page, 'cards/import/');
  await page.getByText('Paste text instead').click();
  await page.getByLabel('paste rows').fill('Lease?\tA lock\nWAL?\tA log');
  await buttonNamed(page, 'Preview rows').tap();
  await buttonNamed(page, 'Import 2 cards').tap();
  await expect.poll(getRequestCount).toBe(1);
});

test('a restore requests persistent storage, and Settings says that it was granted', async ({ page, site }) => {
  await stubPersist(page, 'yes');
  await restoreStudiedWeeks(page, site.url);
  await expect(page.getByText(/browser keeps your progress/)).toBeVisible();
});

test('a device that joins sync requests persistent storage', async ({ page, newDevice, code }) => {
  const phone = await newDevice();
  await fillNewCard(page, 'Lease?', 'A lock');
  await saveCard(page);
  await joinSync(page, code);
  const getRequestCount = await stubPersist(phone, 'no');
  await joinSync(phone, code);
  await expect.poll(getRequestCount).toBe(1);
});

test('an ignored permission prompt is only shown again after a month', async ({ page }) => {
  const getRequestCount = await stubPersist(page, 'prompt');
  await fillNewCard(page, 'Lease?', 'A lock');
  await saveCard(page);
  await expect.poll(getRequestCount).toBe(1);
  await page.clock.setFixedTime(morningAfter(2));
  await waitForIdleTasks(page);
  expect(getRequestCount()).toBe(1);
  // Leave first. A page that saw the new date could make the request while unloading, which wouldn't be counted.
  await page.goto('about:blank');
  await page.clock.setFixedTime(morningAfter(30));
  await open(page, '');
  await expect.poll(getRequestCount).toBe(2);
});
