/** Answering never moves or restyles a footer's secondary actions, and their labels fit. */
import type { Page } from '@playwright/test';
import { expect, open, test } from '../support/app-test.ts';
import { LAPTOP_VIEWPORT } from '#tests/e2e/support/wide-layout.ts';
import { openStep, listUsedActions } from '../support/open-step.ts';
import { playOutage } from '../support/outage.ts';

test.use({ serviceWorkers: 'block', reducedMotion: 'reduce' });

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

/** A button's place in the footer, and its style. Fails if any label in the footer is cut or has a broken word. */
async function lookOf(page: Page, name: string): Promise<string> {
  const { look, cut } = await button(page, name).evaluate((element) => {
    const foot = element.closest<HTMLElement>('[data-foot]')!;
    foot.style.overflowWrap = 'normal';
    const { x, bottom, width, height } = element.getBoundingClientRect();
    const { fontSize, fontWeight, color, backgroundColor } = getComputedStyle(element);
    const box = [x, foot.getBoundingClientRect().bottom - bottom, width, height].map(Math.round);
    const tooWide = [...foot.querySelectorAll('a, button')].filter(
      (each) => each.scrollWidth > each.clientWidth || each.getBoundingClientRect().right > innerWidth,
    );
    return {
      look: [box, fontSize, fontWeight, color, backgroundColor].join(),
      cut: tooWide.map((each) => each.textContent),
    };
  });
  expect(cut).toEqual([]);
  return look;
}

async function expectSteady(page: Page, ...names: string[]): Promise<void> {
  const looks = () => Promise.all(names.map((name) => lookOf(page, name)));
  const before = await looks();
  await button(page, 'Show answer').click();
  await expect(button(page, 'Show answer')).toHaveCount(0);
  expect(await looks(), page.url()).toEqual(before);
}

for (const size of [{ width: 320, height: 640 }, { width: 640, height: 360 }, LAPTOP_VIEWPORT]) {
  test(`footers stay the same after an answer at ${size.width} × ${size.height}`, async ({ page }) => {
    await page.setViewportSize(size);
    for (const kind of listUsedActions().filter((each) => each !== 'own-words')) {
      await openStep(page, ({ ask }, at) => at > 0 && ask?.kind === kind);
      await expectSteady(page, 'Back');
    }
    await button(page, 'Read as one page').click();
    await button(page, 'Go to flashcards').click();
    await expectSteady(page, 'Back');

    await open(page, 'outages/zalando-2019/');
    const looks = new Set<string>();
    await playOutage(page, async (state) => void (state !== 'step 1' && looks.add(await lookOf(page, 'Back'))));
    expect([...looks]).toHaveLength(1);
  });
}

test('on a phone, a step’s actions stand apart, each on one line', async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 740 });
  await openStep(page, ({ ask }, at) => at > 0 && ask?.kind === 'dial');
  const labels = await page.locator('[data-foot] button').evaluateAll((buttons) =>
    buttons.map((each) => {
      const range = document.createRange();
      range.selectNodeContents(each);
      const { left, right } = each.getBoundingClientRect();
      return { left, right, lines: range.getClientRects().length };
    }),
  );
  expect(labels.map(({ lines }) => lines)).toEqual([1, 1, 1]);
  for (const [i, { left }] of labels.slice(1).entries()) expect(left - labels[i]!.right).toBeGreaterThanOrEqual(12);
});

test('Done is centred below the end of a review', async ({ page }) => {
  await page.setViewportSize(LAPTOP_VIEWPORT);
  await open(page, 'review/?concept=latency');
  const { x, width } = (await page.getByRole('link', { name: 'Done' }).boundingBox())!;
  expect(x + width / 2).toBeCloseTo(LAPTOP_VIEWPORT.width / 2, 0);
});
