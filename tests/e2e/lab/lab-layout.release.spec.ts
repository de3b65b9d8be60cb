/** The lab fits on a small phone, and its controls stay still while a run plays. */
import type { Page } from '@playwright/test';
import { expect, open, test } from '../support/app-test.ts';
import { labNode, tapNode } from '../support/lab.ts';
import { buttonNamed } from '../support/own-cards.ts';

const phoneViewport = { width: 360, height: 740 };
test.use({ viewport: phoneViewport });

const narration = (page: Page) => page.locator('[data-narration]');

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

test('an unsafe change offers the run that breaks it without scrolling', async ({ page }) => {
  await open(page, 'lab/#protocol=quorum-register&seed=1&loss=0&copies=0');
  await buttonNamed(page, 'Compare').tap();
  await buttonNamed(page, 'Turn off “A read writes its value back before it returns”').tap();
  await expect(buttonNamed(page, 'Show the run that breaks it')).toBeInViewport({ ratio: 1 });
});
