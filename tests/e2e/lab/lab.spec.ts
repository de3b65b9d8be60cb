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
const narration = (page: Page) => page.locator('[data-narration]');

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
  await expect(narration(page)).toContainText('is lost on its way to');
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

test('the configuration dialog rejects an impossible quorum, and offers the run that breaks an unsafe one', async ({
  page,
}) => {
  await open(page, 'lab/');
  await expect(page.locator('main header').first()).toContainText('Raft');
  await expect(page.getByRole('list', { name: 'Active faults' })).toHaveCount(0);
  for (const name of ['Protocol: Raft', 'Quorum register', 'Start your own run', 'Configure']) {
    await buttonNamed(page, name).tap();
  }
  const dialog = page.getByRole('dialog');
  const enterValue = async (label: RegExp, value: string) => {
    await dialog.getByRole('textbox', { name: label }).fill(value);
    await page.keyboard.press('Enter');
  };
  await enterValue(/^R:/, '4');
  await expect(dialog.getByText(/^R = 4 is more than N = 3/)).toBeVisible();
  expect(page.url()).not.toContain('options');
  await dialog.getByRole('combobox', { name: /^N:/ }).selectOption('5');
  await expect(dialog.getByText(/every read sees the latest finished write/)).toBeVisible();
  await enterValue(/^R:/, '2');
  await dialog.getByRole('button', { name: 'Show the run that breaks it' }).tap();
  await expect(page.locator('main header').first()).toContainText('Quorum register');
  await expect(page.getByText(/^Unsafe: R \+ W = 5 is not more than N = 5.* Step through/)).toBeVisible();
  const violation = page.getByRole('region', { name: 'Safety check' }).getByText(/That violates/);
  while ((await violation.count()) === 0) await buttonNamed(page, 'Next step').tap();
  await expect(violation).toContainText('Linearizability');
});

test('all seven servers of a busy cluster stay in view, even when some of them are cut off', async ({ page }) => {
  await open(page, 'lab/#protocol=raft&size=7&seed=1&rounds=50&time=900');
  await tapNode(page, 'F', 'Cut off');
  await tapNode(page, 'G', 'Crash');
  const elements = [labNode(page, 'A'), labNode(page, 'G'), page.getByRole('table', { name: 'Logs' }), narration(page)];
  for (let step = 0; step < 8; step++) {
    await buttonNamed(page, 'Next step').tap();
    for (const element of elements) await expect(element).toBeInViewport({ ratio: 0.99 });
  }
});

test('the nodes and the buttons stay where they are while faults come and go and an entry is overwritten', async ({
  page,
}) => {
  /** Encodes the faults that cut or heal every link between node 1 (B) and the other servers. */
  const buildLinkFaults = (timeMs: number, kind: string) =>
    [0, 2, 3, 4].map((peer) => `${timeMs}~${kind}~1~${peer}`).join('_');
  const faults = `${buildLinkFaults(900, 'cut')}_${buildLinkFaults(2000, 'heal')}`;
  await open(page, `lab/#protocol=raft&size=5&seed=1&rounds=50&loss=0&copies=0&faults=${faults}&time=850`);
  const elements = [labNode(page, 'E'), narration(page), buttonNamed(page, 'Next step')];
  const getBoxes = () => Promise.all(elements.map((element) => element.boundingBox()));
  await expect(labNode(page, 'E')).toBeVisible();
  const initialBoxes = await getBoxes();
  const overwrittenEntriesRow = page.getByRole('rowheader', { name: 'B had' });
  for (let taps = 0; taps < 40 && !(await overwrittenEntriesRow.isVisible()); taps++) {
    await page.keyboard.press('ArrowRight');
    expect(await getBoxes()).toEqual(initialBoxes);
  }
  await expect(overwrittenEntriesRow).toBeInViewport({ ratio: 0.99 });
});

test('on a phone in landscape, the whole lab is in view', async ({ page }) => {
  await page.setViewportSize({ width: phoneViewport.height, height: phoneViewport.width });
  await open(page, 'lab/');
  await buttonNamed(page, 'Start your own run').tap();
  const logs = page.getByRole('table', { name: 'Logs' });
  for (const element of [labNode(page, 'A'), labNode(page, 'E'), logs, narration(page), buttonNamed(page, 'Play')]) {
    await expect(element).toBeInViewport({ ratio: 0.99 });
  }
  expect(await page.evaluate(() => document.documentElement.scrollHeight)).toBe(phoneViewport.width);
});

test('a log whose entries have all scrolled out of view says where it ends', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await open(page, 'lab/');
  await buttonNamed(page, 'Cut off two of five').click();
  await buttonNamed(page, 'No').click();
  for (let step = 0; step < 8; step++) await buttonNamed(page, 'Next step').click();
  await expect(page.getByRole('row', { name: 'D ends at entry 4' })).toBeVisible();
});
