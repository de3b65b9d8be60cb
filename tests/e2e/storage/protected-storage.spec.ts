/** The app asks the browser to protect its storage whenever the log holds something, and shows no number on its icon. */
import type { Page } from '@playwright/test';
import { expect, morningAfter, open } from '../support/app-test.ts';
import { test } from '../support/devices-test.ts';
import { fillNewCard, buttonNamed, saveCard } from '../support/own-cards.ts';
import { restoreStudiedWeeks } from '../support/studied-weeks.ts';
import { joinSync } from '../support/syncing.ts';

test.use({ serviceWorkers: 'block' });

/** Stands in for the browser's decision, and returns how often it has been asked. A prompt that is ignored never answers. */
async function answerWith(page: Page, answer: 'yes' | 'no' | 'prompt'): Promise<() => number> {
  let requests = 0;
  await page.exposeFunction('countRequest', () => void requests++);
  await page.addInitScript((answer) => {
    navigator.storage.persist = () => {
      Reflect.get(globalThis, 'countRequest')();
      return answer === 'prompt' ? new Promise(() => {}) : Promise.resolve(answer === 'yes');
    };
  }, answer);
  return () => requests;
}

/** Opens the settings, and waits until the app has had the time for its chores. */
async function rest(page: Page): Promise<void> {
  // Clearing the badge is the chore that follows the one that asks.
  await page.addInitScript(
    () => (navigator.clearAppBadge = async () => void Reflect.set(globalThis, 'hasChoresRun', true)),
  );
  await open(page, 'you/settings/');
  await buttonNamed(page, 'Ask the browser to keep it').waitFor();
  await expect.poll(() => page.evaluate(() => 'hasChoresRun' in globalThis)).toBe(true);
  for (let turn = 0; turn < 10; turn++) {
    await page.evaluate(() => new Promise((resolve) => requestIdleCallback(resolve)));
  }
}

test('an import asks for protection, and an empty log does not', async ({ page }) => {
  const requests = await answerWith(page, 'no');
  await rest(page);
  expect(requests()).toBe(0);
  await open(page, 'cards/import/');
  await page.getByText('Paste text instead').click();
  await page.getByLabel('paste rows').fill('Lease?\tA lock\nWAL?\tA log');
  await buttonNamed(page, 'Preview rows').tap();
  await buttonNamed(page, 'Import 2 cards').tap();
  await expect.poll(requests).toBe(1);
});

test('a restore asks for protection, and the settings say that it was granted', async ({ page, site }) => {
  await answerWith(page, 'yes');
  await restoreStudiedWeeks(page, site.url);
  await expect(page.getByText('The browser keeps your progress until you delete it.')).toBeVisible();
});

test('a device that joins asks for protection', async ({ page, newDevice, code }) => {
  const phone = await newDevice();
  await fillNewCard(page, 'Lease?', 'A lock');
  await saveCard(page);
  await joinSync(page, code);
  const requests = await answerWith(phone, 'no');
  await joinSync(phone, code);
  await expect.poll(requests).toBe(1);
});

test('a prompt that was ignored returns only after a month', async ({ page }) => {
  const requests = await answerWith(page, 'prompt');
  await fillNewCard(page, 'Lease?', 'A lock');
  await saveCard(page);
  await expect.poll(requests).toBe(1);
  await page.clock.setFixedTime(morningAfter(2));
  await rest(page);
  expect(requests()).toBe(1);
  // A page that saw the new date could ask while it unloads, and that request wouldn't be counted.
  await page.goto('about:blank');
  await page.clock.setFixedTime(morningAfter(30));
  await open(page, '');
  await expect.poll(requests).toBe(2);
});

test('the number that an earlier release put on the icon is removed, and an iPhone is offered no new one', async ({
  page,
  site,
}) => {
  await page.addInitScript(() => {
    Object.defineProperty(navigator, 'userAgent', { value: 'iPhone' });
    Object.assign(navigator, {
      standalone: true,
      setAppBadge: async (count: number) => sessionStorage.setItem('badge', String(count)),
      clearAppBadge: async () => sessionStorage.setItem('badge', 'none'),
    });
  });
  await restoreStudiedWeeks(page, site.url);
  await open(page, '');
  await page.getByRole('link', { name: /^Review \d+ cards/ }).waitFor();
  await expect.poll(() => page.evaluate(() => sessionStorage.getItem('badge'))).toBe('none');
  await open(page, 'you/settings/');
  await expect(page.locator('main')).toContainText('Daily reminder');
  await expect(page.locator('main')).not.toContainText(/\bicon\b/);
});
