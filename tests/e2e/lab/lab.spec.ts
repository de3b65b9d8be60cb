/** The lab on a phone, by touch: running a cluster, injecting faults on the board, and sharing a link to a moment. */
import type { Page } from '@playwright/test';
import { expect, waitForInstall, open, test } from '../support/app-test.ts';
import { labNode, tapNode } from '../support/lab.ts';
import { buttonNamed } from '../support/own-cards.ts';

const phoneViewport = { width: 360, height: 740 };
test.use({ viewport: phoneViewport });

/** Returns the board's text for every node, followed by the run's current time and move number. */
const readRunState = async (page: Page): Promise<readonly string[]> => [
  ...(await page.locator('[data-node]').allTextContents()),
  (await page.getByText(/^\S+ ms · move [\d,]+$/).textContent()) ?? '',
];

test('a learner can inject faults into a running cluster, take over, go back, and share the moment with an offline device', async ({
  page,
  browser,
  site,
}) => {
  await open(page, 'lab/');
  await expect(buttonNamed(page, 'Pause')).toBeVisible();
  await expect(buttonNamed(page, 'Crash all five')).toBeInViewport({ ratio: 1 });
  // The run keeps playing while the learner cuts off two of the five servers.
  for (const name of ['D', 'E']) {
    await tapNode(page, name, 'Cut off');
    await expect(labNode(page, name)).toHaveText(/cut off$/);
  }
  await buttonNamed(page, 'Pause').tap();

  while (await buttonNamed(page, 'Messages (0)').isVisible()) await buttonNamed(page, 'Next step').tap();
  await page.getByRole('button', { name: /^Messages \(/ }).tap();
  await buttonNamed(page, 'Lose').first().tap();
  await expect(page.locator('[data-narration]')).toContainText('is lost on its way to');
  await tapNode(page, 'A', 'Split the network');
  await page.getByRole('checkbox', { name: 'Client' }).check();
  await buttonNamed(page, 'Split Client and A from the rest').tap();
  await expect(labNode(page, 'A')).toContainText('cut off from B, C, D, E');
  const runState = await readRunState(page);
  await buttonNamed(page, 'Previous step').tap();
  expect(await readRunState(page)).not.toEqual(runState);
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(phoneViewport.width);
  await buttonNamed(page, 'Next step').tap();
  expect(await readRunState(page)).toEqual(runState);

  await buttonNamed(page, 'Share').tap();
  const link = (await page.getByRole('dialog').getByText('/lab/#').textContent()) ?? '';

  const context = await browser.newContext({ viewport: phoneViewport, hasTouch: true });
  const otherDevice = await context.newPage();
  await open(otherDevice, site.url);
  await waitForInstall(otherDevice);
  await context.setOffline(true);
  await open(otherDevice, link);
  await expect(buttonNamed(otherDevice, 'Play')).toBeVisible();
  expect(await readRunState(otherDevice)).toEqual(runState);
  await context.close();
});

test('a single cut link can be set up and its effect fixed with the keyboard alone, and each step is announced', async ({
  page,
}) => {
  await open(page, 'lab/#protocol=raft&size=3&seed=1&rounds=50&loss=0&copies=0&time=900');
  const press = (name: string) => buttonNamed(page, name).press('Enter');
  const liveRegion = page.getByRole('status');
  await page.getByRole('button', { name: 'B, leader, term 1' }).press('Enter');
  await press('Cut one link');
  await press('Cut the link to C');
  await expect(liveRegion).toContainText('B and C is cut');
  await expect(labNode(page, 'B')).toBeFocused();
  await expect(async () => {
    await page.keyboard.press('ArrowRight');
    expect(await liveRegion.textContent()).toMatch(/^B steps down, because it sees A’s higher term/);
  }).toPass({ intervals: [0] });
  await press('Compare');
  await press('Turn on Pre-Vote and CheckQuorum');
  await expect(page.locator(':focus')).toContainText(/unable to commit a write falls from \d+ ms to 0 ms\./);
  await expect(page.getByRole('dialog')).toContainText(/your run.*can’t commit.*changed run.*can commit/);
  await expect(page.getByRole('row', { name: /^Leaders that stepped down [1-9]\d* 0$/ })).toBeVisible();
  await press('Watch: Changed run');
  await expect(page.locator('main header').first()).toContainText('Raft + Pre-Vote + CheckQuorum');
  await expect(async () => {
    await page.keyboard.press('ArrowRight');
    expect(await liveRegion.textContent()).toMatch(
      /^A ignores C’s vote request, because it has just heard from the leader/,
    );
  }).toPass({ intervals: [0] });
  await expect(labNode(page, 'B')).toHaveText('B, leader, term 1, cut off from C');
});
