/** Checks how the diagrams, dials and options of a step behave on a phone and on a laptop. */
import type { Locator, Page } from '@playwright/test';
import type { Step } from '#content/lessons/step.ts';
import { listAskOptions } from '#tests/support/step-options.ts';
import { expect, open } from '../support/app-test.ts';
import { waitForStep, waitForSection } from '../support/learner.ts';
import { readCoreSection, goToStep, hasThreeOptions, openStep } from '../support/open-step.ts';
import { answerStep, findStepLayoutIssues, waitForStepReady, stepVerdict, stepDiagram } from '../support/steps.ts';
import { test } from '#tests/e2e/support/shared-tab-test.ts';
import { buttonNamed } from '../support/own-cards.ts';
import { tagWalkCases } from '../support/walk.ts';

test.use({ viewport: { width: 360, height: 740 }, reducedMotion: 'reduce' });

const dialPosition = (page: Page, label: string) => page.locator('[data-position]').filter({ hasText: label }).first();
const hasTimeoutDial = ({ ask }: Step) =>
  ask?.kind === 'dial' && ask.positions.some(({ label }) => /^11\ss$/.test(label));

test('the parts of a diagram stay in place while it shows a wrong answer and then the correct one', async ({
  page,
}) => {
  await page.setViewportSize({ width: 360, height: 1000 });
  await open(page, 'learn/5.2/paxos-in-two-phases/');
  const parts = [stepDiagram(page), page.getByRole('columnheader', { name: 'B' }), page.getByRole('rowheader').first()];
  const getBoxes = () => Promise.all(parts.map((part) => part.boundingBox()));
  const boxesBefore = await getBoxes();
  await page.getByRole('button', { name: /^db3/ }).click();
  await expect(page.getByRole('table')).toHaveAccessibleName(/two values have won/);
  expect(await getBoxes()).toEqual(boxesBefore);
  await page.getByRole('button', { name: /^db2/ }).click();
  await expect(stepVerdict(page)).toContainText('Correct.');
  expect(await getBoxes()).toEqual(boxesBefore);
});

test('a double tap on a wrong option doesn’t choose a second one, even though the options move', async ({ page }) => {
  const { ask } = await openStep(page, hasThreeOptions);
  const options = page.locator('[data-option]');
  await options.nth(listAskOptions(ask!).findIndex(({ isRight }) => !isRight)).dblclick();
  await expect(stepVerdict(page)).toHaveAttribute('data-verdict', 'false');
  await expect(options.and(page.locator('[data-right]'))).toHaveCount(1);
});

test('an answer that makes the step slightly too tall scrolls the header completely out of view', async ({ page }) => {
  const step = await openStep(page, hasThreeOptions);
  await page.setViewportSize({ width: 360, height: 400 });
  await answerStep(page, step, true);
  const height = await page.evaluate(() => document.documentElement.scrollHeight);
  await page.setViewportSize({ width: 360, height: height - 25 });
  await buttonNamed(page, 'Ask me again').click();
  await answerStep(page, step, true);
  await expect(page.locator('main header')).not.toBeInViewport({ ratio: 0.05 });
  await expect(buttonNamed(page, 'Next')).toBeInViewport({ ratio: 1 });
});

test('a tap on the note beside a node chooses that node', async ({ page }) => {
  await openStep(page, ({ ask }, _, { id }) => id === 'two-machines-is-enough' && ask?.kind === 'point');
  const { x, y, width, height } = (await stepDiagram(page).getByText('“out of stock”').boundingBox())!;
  // The node's own button is narrower than its note.
  await page.touchscreen.tap(x + width * 0.1, y + height / 2);
  await expect(stepVerdict(page)).toContainText('Correct.');
});

test('on the smallest phone with the largest text, a tall diagram stays in view with the verdict on a wrong answer', async ({
  page,
}) => {
  await page.setViewportSize({ width: 320, height: 568 });
  const step = await openStep(page, ({ ask }, _, { id }) => id === 'paxos-in-two-phases' && ask?.kind === 'point');
  await page.evaluate(() => (document.documentElement.dataset['text'] = 'larger'));
  await expect(page.locator('[data-step] > [data-scrolls]'), 'the picture is too tall to be pinned').toBeAttached();
  await answerStep(page, step, false);
  await expect(stepVerdict(page)).toBeInViewport();
  await expect(stepDiagram(page)).toBeInViewport({ ratio: 0.3 });
});

/** Returns the smallest font size in the diagram, in pixels on screen (after any SVG scaling). */
const measureMinFontSize = (page: Page): Promise<number> =>
  stepDiagram(page).evaluate((frame) =>
    Math.min(
      ...[...frame.querySelectorAll('text, th, td')].map((element) => {
        const scale = element instanceof SVGTextElement ? element.getScreenCTM()!.a : 1;
        return scale * Number.parseFloat(getComputedStyle(element).fontSize);
      }),
    ),
  );

const diagramPaths = ['5.1/slow-or-dead', '5.2/paxos-in-two-phases', '5.2/what-counts-as-committed'];
const listDiagramKinds = (path: string) =>
  readCoreSection(path.slice(4)).steps.flatMap(({ picture }) => picture?.kind ?? []);

for (const [path, details] of tagWalkCases(diagramPaths, listDiagramKinds)) {
  test(
    `text in the diagrams of ${path} is at least 13 px on small phones, and grows with the text size`,
    details,
    async ({ page }) => {
      const section = readCoreSection(path.slice(4));
      await open(page, `learn/${path}/`);
      await waitForSection(page);
      for (const [width, textSize, minFontSizePx] of [
        [360, 'usual', 13],
        [320, 'usual', 13],
        [360, 'larger', 14.8],
      ] as const) {
        await page.setViewportSize({ width, height: 740 });
        await page.evaluate((size) => (document.documentElement.dataset['text'] = size), textSize);
        for (const [index, step] of section.steps.entries()) {
          if (!step.picture) continue;
          await goToStep(page, section, index);
          await waitForStepReady(page, step);
          const description = `${step.id} at ${width} px with ${textSize} text`;
          await expect.poll(() => measureMinFontSize(page), description).toBeGreaterThanOrEqual(minFontSizePx);
          expect
            .soft(
              (await findStepLayoutIssues(page)).filter((issue) => !issue.endsWith('too tall')),
              description,
            )
            .toEqual([]);
        }
      }
    },
  );
}

async function swipe(page: Page, from: { x: number; y: number }, deltaX: number, deltaY: number): Promise<void> {
  const session = await page.context().newCDPSession(page);
  await session.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [from] });
  for (let tenths = 1; tenths <= 10; tenths++) {
    const touchPoints = [{ x: from.x + (deltaX * tenths) / 10, y: from.y + (deltaY * tenths) / 10 }];
    await session.send('Input.dispatchTouchEvent', { type: 'touchMove', touchPoints });
  }
  await session.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
}

async function getCentre(locator: Locator): Promise<{ x: number; y: number }> {
  const { x, y, width, height } = (await locator.boundingBox())!;
  return { x: x + width / 2, y: y + height / 2 };
}

test('a dial can be tapped and dragged, but a swipe that scrolls never turns it', async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 520 });
  await openStep(page, hasTimeoutDial);
  const checkedRadio = page.getByRole('radio', { checked: true });
  await dialPosition(page, '5 s').tap();
  await expect(checkedRadio).toHaveAccessibleName(/^5\ss/);
  const fiveSecondsPoint = await getCentre(dialPosition(page, '5 s'));
  const elevenSecondsPoint = await getCentre(dialPosition(page, '11 s'));
  await swipe(page, fiveSecondsPoint, elevenSecondsPoint.x - fiveSecondsPoint.x, 6);
  await expect(checkedRadio).toHaveAccessibleName(/^11\ss/);
  const scrollYBefore = await page.evaluate(() => scrollY);
  await swipe(page, await getCentre(dialPosition(page, '3 s')), 15, 90);
  await expect.poll(() => page.evaluate(() => scrollY)).toBeLessThan(scrollYBefore);
  await expect(checkedRadio).toHaveAccessibleName(/^11\ss/);
});

const dialScreens = [
  [320, 568, 'larger'],
  [320, 568, 'usual'],
  [360, 740, 'larger'],
  [740, 360, 'usual'],
] as const;

for (const [[width, height, textSize], details] of tagWalkCases(dialScreens, ([x, y]) => [
  x > y ? 'landscape' : 'portrait',
])) {
  test(
    `at ${width} × ${height} with ${textSize} text, a dial is in view with its diagram, and Submit is below the dial`,
    details,
    async ({ page }) => {
      await page.setViewportSize({ width, height });
      await openStep(page, hasTimeoutDial);
      await page.evaluate((size) => (document.documentElement.dataset['text'] = size), textSize);
      const dial = page.getByRole('radiogroup');
      const submitButton = buttonNamed(page, 'Submit');
      const dialBox = (await dial.boundingBox())!;
      const submitBox = (await submitButton.boundingBox())!;
      expect(submitBox.y).toBeGreaterThanOrEqual(dialBox.y + dialBox.height);
      await page.evaluate(() => scrollTo(0, document.documentElement.scrollHeight));
      for (const element of [stepDiagram(page), dial, submitButton]) {
        await expect(element).toBeInViewport({ ratio: 0.99 });
      }
    },
  );
}

test('on a step that has to scroll, no button covers the options', async ({ page }) => {
  await page.setViewportSize({ width: 740, height: 360 });
  await openStep(page, hasThreeOptions);
  const optionsBox = await page.getByRole('group', { name: 'Your answer' }).boundingBox();
  const buttonBox = await buttonNamed(page, 'Show answer').boundingBox();
  expect(buttonBox!.y).toBeGreaterThanOrEqual(optionsBox!.y + optionsBox!.height);
});

test('on a laptop, the diagram is beside the text', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 800 });
  await openStep(page, (step) => hasThreeOptions(step) && step.picture !== undefined);
  const [diagramBox, textBox] = await Promise.all(
    ['[data-diagram]:has([data-scene])', '[data-opens-step]'].map((selector) => page.locator(selector).boundingBox()),
  );
  expect(diagramBox!.x + diagramBox!.width).toBeLessThan(textBox!.x);
  expect(diagramBox!.y).toBeCloseTo(textBox!.y, -1);
});

test('on a laptop, a step that fits does not make the page scroll', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 800 });
  await open(page, 'learn/5.1/two-machines-is-enough/');
  await waitForStep(page, 1);
  const getPageHeight = () => page.evaluate(() => document.documentElement.scrollHeight);
  expect(await getPageHeight()).toBe(800);
  await buttonNamed(page, 'Show answer').click();
  await expect(buttonNamed(page, 'Next')).toBeVisible();
  expect(await getPageHeight()).toBe(800);
});
