/** Walks through every step of the course on a small phone, and looks at each on a tablet and a small laptop too. */
import type { Locator, Page } from '@playwright/test';
import { getActionAuthoring } from '#authoring/actions.ts';
import { getActionRules } from '#content/actions/actions.ts';
import { markupToPlainText } from '#content/text/markup.ts';
import type { Lesson } from '#content/lessons/lesson.ts';
import type { Step } from '#content/lessons/step.ts';
import { listAskOptions } from '#tests/support/step-options.ts';
import { expect, open } from '../support/app-test.ts';
import { findWideLayoutIssues, LAPTOP_VIEWPORT, TABLET_VIEWPORT } from '#tests/e2e/support/wide-layout.ts';
import { waitForStep, waitForSection } from '../support/learner.ts';
import { readCoreSection, goToStep, hasThreeOptions, openStep, readStepSections } from '../support/open-step.ts';
import {
  answerStep,
  findAwaitedElement,
  enterAnswer,
  findStepLayoutIssues,
  waitForStepReady,
  retryStep,
  stepVerdict,
} from '../support/steps.ts';
import { findHorizontalOverflow, resizeViewport } from '../support/overflow.ts';
import { tagWalkCases } from '../support/walk.ts';
import { test } from '#tests/e2e/support/shared-tab-test.ts';
import { buttonNamed } from '../support/own-cards.ts';

test.use({ viewport: { width: 360, height: 740 }, reducedMotion: 'reduce' });

const picture = (page: Page) => page.locator('[data-step] :is([data-scene], [data-board])');
const position = (page: Page, label: string) => page.locator('[data-position]').filter({ hasText: label }).first();
const hasTimeouts = ({ ask }: Step) => ask?.kind === 'dial' && ask.positions.some(({ label }) => /^11\ss$/.test(label));

/** Whether the whole of a verdict is in the window, with neither the picture nor the buttons over it. */
const isUncovered = (verdict: Locator): Promise<boolean> =>
  verdict.evaluate((element) => {
    const { left, top, bottom } = element.getBoundingClientRect();
    return [top + 2, bottom - 2].every((y) => element.contains(document.elementFromPoint(left + 20, y)));
  });

const lettersOf = (text: string): string => text.replaceAll(/[^\p{L}\p{N}]/gu, '');

async function expectVerdict(page: Page, text: string, name: string): Promise<void> {
  const verdict = stepVerdict(page);
  // The inner text leaves out the folded meaning of a term.
  await expect
    .poll(async () => lettersOf(await verdict.innerText()), name)
    .toContain(lettersOf(markupToPlainText(text)));
  await expect(verdict, name).toBeFocused();
  await expect.poll(() => isUncovered(verdict), `${name}: the reason is in view`).toBe(true);
  await expect(page.locator('[data-opens-step]'), `${name}: the story stays`).toBeVisible();
  if ((await picture(page).count()) > 0) await expect.soft(picture(page), name).toBeInViewport({ ratio: 0.99 });
  expect.soft(await flawsButHeight(page), name).toEqual([]);
}

const flawsButHeight = async (page: Page) =>
  (await findStepLayoutIssues(page)).filter((flaw) => !flaw.endsWith('too tall'));

async function expectToFitLargeScreens(page: Page, name: string): Promise<void> {
  for (const { width, height } of [TABLET_VIEWPORT, LAPTOP_VIEWPORT]) {
    await resizeViewport(page, width, height);
    expect
      .soft([...(await flawsButHeight(page)), ...(await findWideLayoutIssues(page))], `${name}, at ${width} px`)
      .toEqual([]);
  }
  await resizeViewport(page, 360, 740);
}

async function expectToFitNarrowest(page: Page, name: string): Promise<void> {
  await resizeViewport(page, 320, 568);
  expect.soft(await findHorizontalOverflow(page), `${name}, at 320 px`).toEqual([]);
  await resizeViewport(page, 360, 740);
}

async function walkThrough(page: Page, steps: readonly Step[]): Promise<void> {
  for (const step of steps) {
    const { id, ask, why = '' } = step;
    await waitForStepReady(page, step);
    expect.soft(await findStepLayoutIssues(page), `${id}, before its answer`).toEqual([]);
    const awaited = findAwaitedElement(page, step);
    if (awaited) await expect(awaited).toBeInViewport({ ratio: 1 });
    await expectToFitNarrowest(page, `${id}, before its answer`);
    const marking = ask && getActionRules(ask).marking;
    const wrongAnswers = (ask && getActionAuthoring(ask).wrongAnswers?.(ask)) ?? [];
    for (const wrong of wrongAnswers) {
      await enterAnswer(page, ask!, wrong);
      await expectVerdict(page, marking!.mistake(ask!, wrong).why!, `${id}, after ${marking!.toLog(wrong)}`);
      if (wrong === wrongAnswers[0]) await expectToFitNarrowest(page, `${id}, after a miss`);
      await retryStep(page, ask!);
    }
    await answerStep(page, step, true);
    if (marking) await expectVerdict(page, why, `${id}, after the right answer`);
    await expectToFitNarrowest(page, `${id}, after the right answer`);
    await expectToFitLargeScreens(page, id);
    await buttonNamed(page, 'Next').click();
  }
}

/** These may scroll, because they would only fit a phone without a condition that makes their recipe safe. */
const longSummaries = new Set(['locks-that-expire', 'six-questions-for-a-checkout']);

async function walkThroughSection(page: Page, section: Lesson): Promise<void> {
  const { module, id, steps, mainSteps } = section;
  await open(page, `learn/${module}/${id}/`);
  await walkThrough(page, steps.slice(0, mainSteps));
  await buttonNamed(page, 'Show answer').click();
  await expectToFitNarrowest(page, 'the first card');
  if (steps.length > mainSteps) await goToStep(page, section, mainSteps);
  await walkThrough(page, steps.slice(mainSteps));
  await open(page, `learn/${module}/${id}/summary/`);
  const flawsOfSummary = longSummaries.has(id) ? flawsButHeight : findStepLayoutIssues;
  expect.soft(await flawsOfSummary(page), 'the summary').toEqual([]);
  await expectToFitNarrowest(page, 'the summary');
  await expectToFitLargeScreens(page, 'the summary');
}

/** What a step asks, and how its picture is drawn. */
const kindsOf = ({ ask, picture }: Step): readonly string[] => [
  ask && 'isSeveral' in ask && ask.isSeveral ? `${ask.kind} several` : (ask?.kind ?? 'read'),
  picture?.kind ?? 'no picture of its own',
];

for (const [section, details] of tagWalkCases(readStepSections(), ({ steps }) => steps.flatMap(kindsOf))) {
  test(
    `every step of ${section.id} fits, and shows the reason for each wrong answer and for the right one`,
    details,
    async ({ page }) => {
      test.slow();
      await walkThroughSection(page, section);
    },
  );
}

test('the parts of a picture stay where they are while a mistake and the answer play out', async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 1000 });
  await open(page, 'learn/5.2/paxos-in-two-phases/');
  const parts = [picture(page), page.getByRole('columnheader', { name: 'B' }), page.getByRole('rowheader').first()];
  const boxes = () => Promise.all(parts.map((part) => part.boundingBox()));
  const before = await boxes();
  await page.getByRole('button', { name: /^db3/ }).click();
  await expect(page.getByRole('table')).toHaveAccessibleName(/two values have won/);
  expect(await boxes()).toEqual(before);
  await page.getByRole('button', { name: /^db2/ }).click();
  await expect(stepVerdict(page)).toContainText('Correct.');
  expect(await boxes()).toEqual(before);
});

test('a double tap on a wrong option chooses no second one, although the options move', async ({ page }) => {
  const { ask } = await openStep(page, hasThreeOptions);
  const options = page.locator('[data-option]');
  await options.nth(listAskOptions(ask!).findIndex(({ isRight }) => !isRight)).dblclick();
  await expect(stepVerdict(page)).toHaveAttribute('data-verdict', 'false');
  await expect(options.and(page.locator('[data-right]'))).toHaveCount(1);
});

test('an answer that makes the step a little too tall scrolls the header away as a whole', async ({ page }) => {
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
  const { x, y, width, height } = (await picture(page).getByText('“out of stock”').boundingBox())!;
  // The node's own button is narrower than its note.
  await page.touchscreen.tap(x + width * 0.1, y + height / 2);
  await expect(stepVerdict(page)).toContainText('Correct.');
});

test('on the smallest phone with the largest text, a tall picture stays in view with the verdict on a miss', async ({
  page,
}) => {
  await page.setViewportSize({ width: 320, height: 568 });
  const step = await openStep(page, ({ ask }, _, { id }) => id === 'paxos-in-two-phases' && ask?.kind === 'point');
  await page.evaluate(() => (document.documentElement.dataset['text'] = 'larger'));
  await expect(page.locator('[data-step] > [data-scrolls]'), 'the picture is too tall to be pinned').toBeAttached();
  await answerStep(page, step, false);
  await expect(stepVerdict(page)).toBeInViewport();
  await expect(picture(page)).toBeInViewport({ ratio: 0.3 });
});

/** The height of the smallest letters in the picture, as they are on the screen. */
const smallestLetters = (page: Page): Promise<number> =>
  picture(page).evaluate((frame) =>
    Math.min(
      ...[...frame.querySelectorAll('text, th, td')].map((each) => {
        const scale = each instanceof SVGTextElement ? each.getScreenCTM()!.a : 1;
        return scale * Number.parseFloat(getComputedStyle(each).fontSize);
      }),
    ),
  );

for (const path of ['5.1/slow-or-dead', '5.2/paxos-in-two-phases', '5.2/what-counts-as-committed']) {
  test(`the words in the pictures of ${path} have 13 px on small phones, and grow with the text`, async ({ page }) => {
    const section = readCoreSection(path.slice(4));
    await open(page, `learn/${path}/`);
    await waitForSection(page);
    for (const [width, text, leastPx] of [
      [360, 'usual', 13],
      [320, 'usual', 13],
      [360, 'larger', 14.8],
    ] as const) {
      await page.setViewportSize({ width, height: 740 });
      await page.evaluate((size) => (document.documentElement.dataset['text'] = size), text);
      for (const [index, step] of section.steps.entries()) {
        if (!step.picture) continue;
        await goToStep(page, section, index);
        await waitForStepReady(page, step);
        const name = `${step.id} at ${width} px with ${text} text`;
        await expect.poll(() => smallestLetters(page), name).toBeGreaterThanOrEqual(leastPx);
        expect
          .soft(
            (await findStepLayoutIssues(page)).filter((flaw) => !flaw.endsWith('too tall')),
            name,
          )
          .toEqual([]);
      }
    }
  });
}

async function swipe(page: Page, from: { x: number; y: number }, across: number, down: number): Promise<void> {
  const session = await page.context().newCDPSession(page);
  await session.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [from] });
  for (let part = 1; part <= 10; part++) {
    const touchPoints = [{ x: from.x + (across * part) / 10, y: from.y + (down * part) / 10 }];
    await session.send('Input.dispatchTouchEvent', { type: 'touchMove', touchPoints });
  }
  await session.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
}

async function centreOf(part: Locator): Promise<{ x: number; y: number }> {
  const { x, y, width, height } = (await part.boundingBox())!;
  return { x: x + width / 2, y: y + height / 2 };
}

test('a dial can be tapped and dragged, but a swipe that scrolls never turns it', async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 520 });
  await openStep(page, hasTimeouts);
  const chosen = page.getByRole('radio', { checked: true });
  await position(page, '5 s').tap();
  await expect(chosen).toHaveAccessibleName(/^5\ss/);
  const five = await centreOf(position(page, '5 s'));
  const eleven = await centreOf(position(page, '11 s'));
  await swipe(page, five, eleven.x - five.x, 6);
  await expect(chosen).toHaveAccessibleName(/^11\ss/);
  const scrolled = await page.evaluate(() => scrollY);
  await swipe(page, await centreOf(position(page, '3 s')), 15, 90);
  await expect.poll(() => page.evaluate(() => scrollY)).toBeLessThan(scrolled);
  await expect(chosen).toHaveAccessibleName(/^11\ss/);
});

for (const [width, height, text] of [
  [320, 568, 'usual'],
  [320, 568, 'larger'],
  [360, 740, 'larger'],
  [740, 360, 'usual'],
] as const) {
  test(`at ${width} × ${height} with ${text} text, a dial is in view with its picture, and Check only with the dial`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height });
    await openStep(page, hasTimeouts);
    await page.evaluate((size) => (document.documentElement.dataset['text'] = size), text);
    const dial = page.getByRole('radiogroup');
    const check = buttonNamed(page, 'Submit');
    const dialBox = (await dial.boundingBox())!;
    const checkBox = (await check.boundingBox())!;
    expect(checkBox.y).toBeGreaterThanOrEqual(dialBox.y + dialBox.height);
    await page.evaluate(() => scrollTo(0, document.documentElement.scrollHeight));
    for (const part of [picture(page), dial, check]) await expect(part).toBeInViewport({ ratio: 0.99 });
  });
}

test('on a step that has to scroll, no button covers the options', async ({ page }) => {
  await page.setViewportSize({ width: 740, height: 360 });
  await openStep(page, hasThreeOptions);
  const options = await page.getByRole('group', { name: 'Your answer' }).boundingBox();
  const aside = await buttonNamed(page, 'Show answer').boundingBox();
  expect(aside!.y).toBeGreaterThanOrEqual(options!.y + options!.height);
});

test('moves are made on the stage by touch, and a miss is told where it went wrong', async ({ page }) => {
  await openStep(page, ({ id }) => id === 'split-then-won');
  const timers = page.locator('[data-board] [data-makes]').filter({ hasText: 'Times out' });
  for (const left of ['3 moves', '2 moves']) {
    await timers.first().click();
    await expect(page.getByText(`${left} left.`)).toBeVisible();
  }
  await timers.first().tap();
  await expect(stepVerdict(page)).toContainText('Your last move left you too few moves');
  await buttonNamed(page, 'Undo').click();
  await expect(page.getByRole('article').getByText('2 moves left.')).toBeVisible();
  await expect(page.locator('main :focus')).toBeAttached();
  await buttonNamed(page, 'Show answer').click();
  await expect(page.getByText(/becomes leader in term 2/).first()).toBeVisible();
});

test('on a laptop, the picture stands beside the words', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 800 });
  await openStep(page, (step) => hasThreeOptions(step) && step.picture !== undefined);
  const [picture, words] = await Promise.all(
    ['[data-diagram]:has([data-scene])', '[data-opens-step]'].map((part) => page.locator(part).boundingBox()),
  );
  expect(picture!.x + picture!.width).toBeLessThan(words!.x);
  expect(picture!.y).toBeCloseTo(words!.y, -1);
});

test('a step on retries leads to the storm once it is answered, and Back returns to it', async ({ page }) => {
  await openStep(page, ({ id }) => id === 'budget-must-fit');
  await buttonNamed(page, 'Show answer').click();
  await page.getByRole('link', { name: 'The storm that feeds itself' }).last().click();
  await expect(page).toHaveURL(/the-storm-that-feeds-itself\/$/);
  await expect(page.locator('#ten-seconds-of-stall')).toBeVisible();
  await page.goBack();
  await expect(page.locator('#answer-to-budget-must-fit')).toBeVisible();
});

test('a link to a paragraph on overload opens the step that has taken it over', async ({ page }) => {
  await open(page, 'learn/5.1/work-nobody-waits-for/#reject-what-comes-too-late');
  await expect(page).toHaveURL(/the-storm-that-feeds-itself\//);
  await expect(page.locator('#a-limit-on-the-queue')).toBeVisible();
});

test('on a laptop, a step that fits does not make the page scroll', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 800 });
  await open(page, 'learn/5.1/two-machines-is-enough/');
  await waitForStep(page, 1);
  const height = () => page.evaluate(() => document.documentElement.scrollHeight);
  expect(await height()).toBe(800);
  await buttonNamed(page, 'Show answer').click();
  await expect(buttonNamed(page, 'Next')).toBeVisible();
  expect(await height()).toBe(800);
});
