/** The app fills the whole screen of an iPhone, so it has to keep clear of the camera and the rounded corners itself. */
import { openPuzzle } from '../support/puzzle-player.ts';
import type { Page } from '@playwright/test';
import { expect, open, test } from '../support/app-test.ts';
import { findStep } from '../support/open-step.ts';
import { findHorizontalOverflow } from '../support/overflow.ts';

const INSET_PX = 59;

/** The words that can be seen in the insets at the sides. */
const coveredWords = (page: Page): Promise<readonly string[]> =>
  page.evaluate((inset) => {
    const texts = document.createTreeWalker(document.querySelector('#app')!, NodeFilter.SHOW_TEXT);
    const covered: string[] = [];
    const range = document.createRange();
    while (texts.nextNode()) {
      range.selectNode(texts.currentNode);
      const { left, right, top, height } = range.getBoundingClientRect();
      const isSeenAt = (x: number): boolean =>
        document.elementFromPoint(x, top + height / 2) === texts.currentNode.parentElement;
      if ((left < inset && isSeenAt(left + 1)) || (right > innerWidth - inset && isSeenAt(right - 1))) {
        covered.push(texts.currentNode.textContent ?? '');
      }
    }
    return covered;
  }, INSET_PX);

for (const [width, height] of [
  [852, 393],
  [932, 430],
] as const) {
  test(`on an iPhone of ${width} px that lies on its side, the camera covers no words`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    const devTools = await page.context().newCDPSession(page);
    await devTools.send('Emulation.setSafeAreaInsetsOverride', {
      insets: { left: INSET_PX, right: INSET_PX, bottom: 21 },
    });
    const expectClear = async (name: string): Promise<void> => {
      expect.soft(await coveredWords(page), name).toEqual([]);
      expect.soft(await findHorizontalOverflow(page), name).toEqual([]);
    };
    await open(page, 'puzzles/all-eight/');
    await page.getByRole('button', { name: 'Start', exact: true }).waitFor();
    await expectClear('the situation before a board');
    await openPuzzle(page, 'puzzles/one-vote-each/');
    await expectClear('a puzzle');
    for (const path of ['', 'learn/', findStep(() => true).path, 'lab/', 'outages/', 'you/']) {
      await open(page, path);
      await expectClear(`/${path}`);
    }
  });
}
