/** Each kind of control answers by keyboard, and by a click followed by Enter, wherever it appears. */
import type { Locator, Page } from '@playwright/test';
import type { Item } from '#content/questions/item.ts';
import { listAskOptions } from '#tests/support/step-options.ts';
import { expect, open, test } from '../support/app-test.ts';
import { boardAction } from '../support/board.ts';
import { enterResponse } from '../support/check-taker.ts';
import { readCheckBank } from '../support/course.ts';
import { LAPTOP_VIEWPORT } from '#tests/e2e/support/wide-layout.ts';
import { tabTo } from '../support/keyboard.ts';
import { reviewCounter, openReview, waitForReadingTime, showAnswer } from '../support/learner.ts';
import { startSingleItemCheck } from '../support/one-question.ts';
import { hasThreeOptions, openStep } from '../support/open-step.ts';
import { buttonNamed } from '../support/own-cards.ts';
import { expectMoves, openPuzzle } from '../support/puzzle-player.ts';
import { stepVerdict } from '../support/steps.ts';
import { seedStudiedWeeks } from '../support/studied-weeks.ts';

test.use({
  viewport: LAPTOP_VIEWPORT,
  isMobile: false,
  hasTouch: false,
  deviceScaleFactor: 1,
  reducedMotion: 'reduce',
  serviceWorkers: 'block',
});

interface Control {
  readonly open: (page: Page) => Promise<unknown>;
  readonly keys: readonly string[];
  /** What to click for the same answer. */
  readonly clicks: (page: Page) => readonly Locator[];
  readonly answered: (page: Page) => Promise<void>;
  /** If the click already answers: what the following Enter leads to. */
  readonly afterEnter?: (page: Page) => Promise<void>;
}

const row = (page: Page, number: number) => page.locator('[data-option]').nth(number - 1);
const primary = (page: Page) => page.locator('[data-frame] [data-primary]');
const hasVerdict = (page: Page) => expect(stepVerdict(page)).toBeFocused();
const isJudged = (page: Page) => expect(page.locator('[data-answered=true]')).toBeVisible();

async function ask(page: Page, kind: Item['kind']): Promise<Item> {
  const bank = readCheckBank('5.1');
  const item = bank.items.find((each) => each.kind === kind)!;
  await startSingleItemCheck(page, bank, item);
  return item;
}

async function asksHowSure(page: Page): Promise<void> {
  await expect(page.locator('#how-sure')).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(page.locator('[data-answered=false]')).toBeVisible();
  await page.keyboard.press('t');
  await isJudged(page);
}

async function hasOneMiss(page: Page): Promise<void> {
  await expect(row(page, 2).locator('[data-verdict=false]')).toBeFocused();
  await expect(page.locator('[data-option][data-right]')).toHaveCount(1);
}

const isGuessSaved = (page: Page) =>
  expect(page.getByRole('dialog').or(buttonNamed(page, /^Guess first/))).toHaveCount(0);

const controls: Record<string, Control> = {
  'a lesson’s option': {
    open: (page) => openStep(page, (step) => hasThreeOptions(step) && !listAskOptions(step.ask!)[1]?.isRight),
    // Neither Enter nor Space gives up the open question.
    keys: ['Enter', 'Space', '2'],
    clicks: (page) => [row(page, 2)],
    answered: hasOneMiss,
    afterEnter: hasOneMiss,
  },
  'a lesson’s checkboxes': {
    open: (page) =>
      openStep(page, ({ ask }) => ask?.kind === 'choose' && ask.options.filter((each) => each.isRight).length > 2),
    keys: ['1', '3', 'Space', 'Enter'],
    clicks: (page) => [row(page, 1), row(page, 3)],
    answered: async (page) => {
      await hasVerdict(page);
      await expect(page.getByRole('checkbox', { checked: true })).toHaveCount(2);
    },
  },
  'several parts of a diagram': {
    open: (page) => openStep(page, ({ ask }) => ask?.kind === 'point' && ask.isSeveral === true),
    keys: ['1', 'Enter'],
    clicks: (page) => [page.locator('[data-scene] button').first()],
    answered: hasVerdict,
  },
  'a dial': {
    open: (page) => openStep(page, ({ ask }, _, { id }) => ask?.kind === 'dial' && id === 'slow-or-dead'),
    keys: ['5', 'Enter'],
    clicks: (page) => [page.getByRole('radio').nth(4)],
    answered: (page) => expect(page.locator('[data-position]').nth(4)).toHaveAttribute('data-right'),
  },
  'the points of a model answer': {
    open: async (page) => {
      await openStep(page, 'own-words');
      await buttonNamed(page, 'Show a model answer').waitFor();
      for (const key of ['Enter', 'Space']) await page.keyboard.press(key);
      await buttonNamed(page, 'Show a model answer').click();
    },
    keys: ['2', 'Enter'],
    clicks: (page) => [row(page, 2)],
    answered: async (page) => {
      await expect(page.getByText(/^You covered 1 of/)).toBeVisible();
      await expect(primary(page)).toHaveAccessibleName('Next');
    },
  },
  'a check’s option': {
    open: (page) => ask(page, 'single'),
    keys: ['2', 'Enter'],
    clicks: (page) => [row(page, 2)],
    answered: asksHowSure,
  },
  'an unscored question': {
    open: async (page) => {
      await enterResponse(page, await ask(page, 'single'), false);
      await buttonNamed(page, 'Guess').click();
      await buttonNamed(page, 'See results').click();
      await page.getByRole('link', { name: 'Retry this one' }).click();
      await buttonNamed(page, 'Submit').waitFor();
    },
    keys: ['2', 'Enter'],
    clicks: (page) => [row(page, 2)],
    answered: isJudged,
  },
  'an outage’s option': {
    open: async (page) => {
      await open(page, 'outages/zalando-2019/');
      await buttonNamed(page, 'Look around').click();
    },
    keys: ['Space', '2'],
    clicks: (page) => [row(page, 2)],
    answered: hasVerdict,
    afterEnter: (page) => expect(page.locator('[data-answered=false]')).toBeVisible(),
  },
  'a puzzle’s guess': {
    open: async (page) => {
      await open(page, 'puzzles/charged-or-not/');
      await buttonNamed(page, /^Guess first/).click();
    },
    keys: ['2'],
    clicks: (page) => [row(page, 2)],
    answered: isGuessSaved,
    afterEnter: (page) => expectMoves(page, 0),
  },
  'a board': {
    open: (page) => openPuzzle(page, 'puzzles/one-vote-each/'),
    keys: ['1'],
    clicks: (page) => [boardAction(page, 'B times out')],
    answered: (page) => expectMoves(page, 1),
    afterEnter: (page) => expectMoves(page, 1),
  },
  'a claim': {
    open: async (page) => {
      await openPuzzle(page, 'puzzles/charged-twice/');
      await buttonNamed(page, 'Impossible').click();
      await page.getByRole('group', { name: 'Your answer' }).waitFor();
    },
    keys: ['2'],
    clicks: (page) => [page.locator('[data-option] button').nth(1)],
    answered: (page) => expect(page.locator('[data-option]').nth(1)).toHaveAttribute('data-right', 'false'),
    afterEnter: (page) => expectMoves(page, 0),
  },
  'a question in the lab': {
    open: async (page) => {
      await page.emulateMedia({ reducedMotion: 'no-preference' });
      await open(page, 'lab/');
      await page.locator('section', { hasText: 'What if?' }).last().getByRole('button').first().click();
      await row(page, 2).waitFor();
      await page.keyboard.press('Space');
      await expect(primary(page)).toHaveCount(0);
      await page.emulateMedia({ reducedMotion: 'reduce' });
    },
    keys: ['Enter', '2'],
    clicks: (page) => [row(page, 2)],
    answered: (page) => expect(page.locator('[data-right] p')).toBeFocused(),
    afterEnter: (page) => expect(page.locator('[data-option]')).toHaveCount(0),
  },
  'a two-button card': {
    open: async (page) => {
      await open(page, 'cards/cram/?module=5.1');
      await showAnswer(page);
    },
    keys: ['3'],
    clicks: (page) => [buttonNamed(page, 'Got it')],
    answered: (page) => expect(page.getByText(/^1 of \d+ known$/)).toBeVisible(),
    afterEnter: (page) => expect(primary(page)).toHaveAccessibleName('Got it'),
  },
};

for (const [name, control] of Object.entries(controls)) {
  test(`${name}: by keyboard`, async ({ page }) => {
    await control.open(page);
    for (const key of control.keys) await page.keyboard.press(key);
    await control.answered(page);
  });

  test(`${name}: by clicking and then pressing Enter`, async ({ page }) => {
    await control.open(page);
    for (const target of control.clicks(page)) await target.click();
    if (control.afterEnter) await control.answered(page);
    await page.keyboard.press('Enter');
    await (control.afterEnter ?? control.answered)(page);
  });
}

test('a held Enter makes one move', async ({ page }) => {
  await openPuzzle(page, 'puzzles/one-vote-each/');
  await tabTo(page, page.locator('[data-moves] button').first());
  for (let repeats = 0; repeats < 4; repeats++) await page.keyboard.down('Enter');
  await page.keyboard.up('Enter');
  await expectMoves(page, 1);
});

test('a menu that was only clicked doesn’t keep Space when its dialog closes', async ({ page, site }) => {
  await seedStudiedWeeks(page, site.url);
  await openReview(page);
  await showAnswer(page);
  await buttonNamed(page, 'Card options').click();
  await buttonNamed(page, 'Edit').click();
  await page.getByRole('dialog').getByLabel('Question').pressSequentially('So: ');
  await buttonNamed(page, 'Save').click();
  await expect(buttonNamed(page, 'Card options')).toBeFocused();
  await waitForReadingTime(page);
  await page.keyboard.press('Space');
  await expect(reviewCounter(page)).toHaveText(/^2 of /);
});

test('a button only shows the focus ring if Enter would press it', async ({ page, site }) => {
  await seedStudiedWeeks(page, site.url);
  await openReview(page);
  await showAnswer(page);
  const menu = buttonNamed(page, 'Card options');
  await menu.click();
  await expect(page.getByRole('dialog')).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(menu).toBeFocused();
  await expect(menu).toHaveCSS('outline-style', 'none');
  for (const key of ['Tab', 'Shift+Tab']) await page.keyboard.press(key);
  await expect(menu).toHaveCSS('outline-style', 'solid');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('dialog')).toBeVisible();
});
