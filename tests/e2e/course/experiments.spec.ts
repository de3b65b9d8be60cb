/** Replays an article’s figure, and asks the device about every order of its events. */
import type { Page } from '@playwright/test';
import { expect, waitForInstall, open, test } from '#tests/e2e/support/app-test.ts';
import { findAxeViolations } from '#tests/e2e/support/axe.ts';
import { listCachedFiles } from '#tests/e2e/support/replaceable-site.ts';
import { listExperiments, pressByTouch, playExperiment } from '#tests/e2e/support/play-experiment.ts';

/** Installs the app and goes offline. It first waits for the deeper sections, because a device downloads them last. */
async function goOffline(page: Page): Promise<void> {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await open(page, '');
  await waitForInstall(page);
  for (const module of ['5.1', '5.2', '5.3']) {
    await expect.poll(async () => (await listCachedFiles(page)).join()).toContain(`deeper-${module}`);
  }
  await page.context().setOffline(true);
}

const clickReplay = (page: Page, runIndex: number): Promise<void> =>
  page.getByRole('button', { name: 'Replay' }).nth(runIndex).click();

test('offline, a question about a large system has a precomputed answer, and the device searches a small system itself', async ({
  page,
}) => {
  await goOffline(page);
  const outbox = listExperiments('5.1').find(({ path }) => path.includes('writing-to-two-systems'));
  if (outbox === undefined) throw new Error('the section on the outbox has no experiment');
  await playExperiment(page, outbox, pressByTouch);
  await clickReplay(page, 1);
  const panel = page.getByRole('group', { name: 'Every order' });
  await expect(panel).toContainText('ahead of time');
  await panel.getByRole('button', { name: /^Can / }).tap();
  await expect(panel.getByText(/^No, not in any of the orders/)).toBeVisible();
  await page.keyboard.press('Escape');
  await clickReplay(page, 0);
  await expect(panel).toContainText('Your device can try all of them.');
  await panel.getByRole('button', { name: /^Can / }).tap();
  await expect(panel.getByText(/^Yes, .* \d+ steps\.$/)).toBeVisible();
  expect(await findAxeViolations(page, { resultTypes: ['violations'] })).toEqual([]);
});

test('on a phone, a tall replay’s controls are in view, and the device proves that its rule holds', async ({
  page,
}) => {
  await page.setViewportSize({ width: 360, height: 740 });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const paxos = listExperiments('5.2').find(({ path }) => path.includes('what-flp-forbids'));
  if (paxos === undefined) throw new Error('the section on Paxos has no experiment');
  await playExperiment(page, paxos, pressByTouch);
  await clickReplay(page, 0);
  await expect(page.getByRole('button', { name: 'Next step' })).toBeInViewport({ ratio: 1 });
  const panel = page.getByRole('group', { name: 'Every order' });
  await expect(panel).toContainText('Your device can try all of them.');
  await panel.getByRole('button', { name: 'Can two different values be chosen?' }).tap();
  await expect(panel.getByText(/^No, not in any of the orders/)).toBeVisible();
});
