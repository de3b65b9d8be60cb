/**
 * Every kind of answer control works by keyboard alone, and by a click followed by Enter, on each screen that uses it.
 */
import type { Locator, Page } from '@playwright/test';
import type { Item } from '#content/questions/item.ts';
import { listAskOptions } from '#tests/support/step-options.ts';
import { expect, open, test } from '../support/app-test.ts';
import { boardAction } from '../support/board.ts';
import { FLAWED_CASE_ID, caseStep, offerSingleCase, readCase } from '../support/case-taker.ts';
import { enterResponse } from '../support/check-taker.ts';
import { readCheckBank } from '../support/course.ts';
import { LAPTOP_VIEWPORT } from '#tests/e2e/support/wide-layout.ts';
import { openReview, showAnswer } from '../support/learner.ts';
import { startSingleItemCheck } from '../support/one-question.ts';
import { hasThreeOptions, openStep } from '../support/open-step.ts';
import { buttonNamed } from '../support/own-cards.ts';
import { expectMoves, openPuzzle, openRoundTool } from '../support/puzzle-player.ts';
import { stepVerdict } from '../support/steps.ts';
import { seedStudiedWeeks } from '../support/studied-weeks.ts';
import { tagWalkCases } from '../support/walk.ts';

test.use({
  viewport: LAPTOP_VIEWPORT,
  isMobile: false,
  hasTouch: false,
  deviceScaleFactor: 1,
  reducedMotion: 'reduce',
  serviceWorkers: 'block',
});

interface AnswerControl {
  /** What the learner operates, which decides who gets Enter and Space. The long suite tests one control of each. */
  readonly widget: 'buttons' | 'checkboxes' | 'radios' | 'diagram' | 'dial';
  /** Navigates to a screen that shows the control, unanswered. */
  readonly open: (page: Page) => Promise<unknown>;
  /** The keys to press to give an answer, in order. */
  readonly keys: readonly string[];
  /** The elements to click to give the same answer. */
  readonly clicks: (page: Page) => readonly Locator[];
  readonly expectAnswered: (page: Page) => Promise<void>;
  /** Asserts the result of the Enter that follows. Only set if the clicks alone submit the answer. */
  readonly expectAfterEnter?: (page: Page) => Promise<void>;
}

/** `position` is one-based, so it matches the option's number key. */
const optionRow = (page: Page, position: number) => page.locator('[data-option]').nth(position - 1);
const primaryButton = (page: Page) => page.locator('[data-frame] [data-primary]');
const expectVerdict = (page: Page) => expect(stepVerdict(page)).toBeFocused();
const expectMarked = (page: Page) => expect(page.locator('[data-answered=true]')).toBeVisible();

/** Starts a check whose only question is of the given kind, and returns that question. */
async function startCheckOfKind(page: Page, kind: Item['kind']): Promise<Item> {
  const bank = readCheckBank('5.1');
  const item = bank.items.find((candidate) => candidate.kind === kind)!;
  await startSingleItemCheck(page, bank, item);
  return item;
}

/**
 * Asserts that the check asks for the learner's confidence and that Enter doesn't skip this, then answers "Think so".
 */
async function expectConfidencePrompt(page: Page): Promise<void> {
  await expect(page.locator('#how-sure')).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(page.locator('[data-answered=false]')).toBeVisible();
  await page.keyboard.press('t');
  await expectMarked(page);
}

async function expectOneMiss(page: Page): Promise<void> {
  await expect(optionRow(page, 2).locator('[data-verdict=false]')).toBeFocused();
  await expect(page.locator('[data-option][data-right]')).toHaveCount(1);
}

const expectGuessSaved = (page: Page) =>
  expect(page.getByRole('dialog').or(buttonNamed(page, /^Guess first/))).toHaveCount(0);

async function startCase(page: Page): Promise<void> {
  await offerSingleCase(page, readCase(FLAWED_CASE_ID));
  await buttonNamed(page, 'Start').click();
  await caseStep(page, 'read').waitFor();
}

const controls: Record<string, AnswerControl> = {
  'a lesson’s option': {
    widget: 'buttons',
    open: (page) => openStep(page, (step) => hasThreeOptions(step) && !listAskOptions(step.ask!)[1]?.isRight),
    // Enter and Space must not reveal the answer to an unanswered question.
    keys: ['Enter', 'Space', '2'],
    clicks: (page) => [optionRow(page, 2)],
    expectAnswered: expectOneMiss,
    expectAfterEnter: expectOneMiss,
  },
  'a lesson’s checkboxes': {
    widget: 'checkboxes',
    open: (page) =>
      openStep(page, ({ ask }) => ask?.kind === 'choose' && ask.options.filter((option) => option.isRight).length > 2),
    keys: ['1', '3', 'Space', 'Enter'],
    clicks: (page) => [optionRow(page, 1), optionRow(page, 3)],
    expectAnswered: async (page) => {
      await expectVerdict(page);
      await expect(page.getByRole('checkbox', { checked: true })).toHaveCount(2);
    },
  },
  'several parts of a diagram': {
    widget: 'diagram',
    open: (page) => openStep(page, ({ ask }) => ask?.kind === 'point' && ask.isSeveral === true),
    keys: ['1', 'Enter'],
    clicks: (page) => [page.locator('[data-scene] button').first()],
    expectAnswered: expectVerdict,
  },
  'a dial': {
    widget: 'dial',
    open: (page) => openStep(page, ({ ask }, _, { id }) => ask?.kind === 'dial' && id === 'slow-or-dead'),
    keys: ['5', 'Enter'],
    clicks: (page) => [page.getByRole('radio').nth(4)],
    expectAnswered: (page) => expect(page.locator('[data-position]').nth(4)).toHaveAttribute('data-right'),
  },
  'the points of a model answer': {
    widget: 'checkboxes',
    open: async (page) => {
      await openStep(page, 'own-words');
      await buttonNamed(page, 'Compare my answer').waitFor();
      for (const key of ['Enter', 'Space']) await page.keyboard.press(key);
      await buttonNamed(page, 'Compare my answer').click();
    },
    keys: ['2', 'Enter'],
    clicks: (page) => [optionRow(page, 2)],
    expectAnswered: async (page) => {
      await expect(page.getByText(/^You covered 1 of/)).toBeVisible();
      await expect(primaryButton(page)).toHaveAccessibleName('Next');
    },
  },
  'a check’s option': {
    widget: 'radios',
    open: (page) => startCheckOfKind(page, 'single'),
    keys: ['2', 'Enter'],
    clicks: (page) => [optionRow(page, 2)],
    expectAnswered: expectConfidencePrompt,
  },
  'an unscored question': {
    widget: 'radios',
    open: async (page) => {
      await enterResponse(page, await startCheckOfKind(page, 'single'), false);
      await buttonNamed(page, 'Guess').click();
      await buttonNamed(page, 'See results').click();
      await page.getByRole('link', { name: 'Retry the missed question' }).click();
      await buttonNamed(page, 'Submit').waitFor();
    },
    keys: ['2', 'Enter'],
    clicks: (page) => [optionRow(page, 2)],
    expectAnswered: expectMarked,
  },
  'a case’s sentence and question': {
    widget: 'radios',
    open: startCase,
    // Enter must not continue without a sentence, and then leads to the questions until one is picked.
    keys: ['Enter', '2', 'Enter', 'Space', 'Enter'],
    // The first row approves the design.
    clicks: (page) => [optionRow(page, 3), optionRow(page, 3).getByRole('group').getByRole('radio').first()],
    expectAnswered: (page) => expect(caseStep(page, 'explain').locator('h1:focus')).toHaveAccessibleDescription(/^2 /),
  },
  'an outage’s option': {
    widget: 'buttons',
    open: async (page) => {
      await open(page, 'outages/zalando-2019/');
      await buttonNamed(page, 'Look around').click();
    },
    keys: ['Space', '2'],
    clicks: (page) => [optionRow(page, 2)],
    expectAnswered: expectVerdict,
    expectAfterEnter: (page) => expect(page.locator('[data-answered=false]')).toBeVisible(),
  },
  'a puzzle’s guess': {
    widget: 'buttons',
    open: async (page) => {
      await open(page, 'puzzles/charged-or-not/');
      await openRoundTool(page, 'Guess first');
    },
    keys: ['2'],
    clicks: (page) => [optionRow(page, 2)],
    expectAnswered: expectGuessSaved,
    expectAfterEnter: (page) => expectMoves(page, 0),
  },
  'a board': {
    widget: 'buttons',
    open: (page) => openPuzzle(page, 'puzzles/one-vote-each/'),
    keys: ['1'],
    clicks: (page) => [boardAction(page, 'B times out')],
    expectAnswered: (page) => expectMoves(page, 1),
    expectAfterEnter: (page) => expectMoves(page, 1),
  },
  'a claim': {
    widget: 'buttons',
    open: async (page) => {
      await openPuzzle(page, 'puzzles/charged-twice/');
      await buttonNamed(page, 'Impossible').click();
      await page.getByRole('group', { name: 'Your answer' }).waitFor();
    },
    keys: ['2'],
    clicks: (page) => [page.locator('[data-option] button').nth(1)],
    expectAnswered: (page) => expect(page.locator('[data-option]').nth(1)).toHaveAttribute('data-right', 'false'),
    expectAfterEnter: (page) => expectMoves(page, 0),
  },
  'a question in the lab': {
    widget: 'buttons',
    open: async (page) => {
      await page.emulateMedia({ reducedMotion: 'no-preference' });
      await open(page, 'lab/');
      await page.locator('section', { hasText: 'What if?' }).last().getByRole('button').first().click();
      await optionRow(page, 2).waitFor();
      await page.keyboard.press('Space');
      await expect(primaryButton(page)).toHaveCount(0);
      // The page only learns of the new preference in its next frame. An earlier answer would play the whole run first.
      const resumeButton = buttonNamed(page, 'Resume the cluster');
      await expect(resumeButton).toBeAttached();
      await page.emulateMedia({ reducedMotion: 'reduce' });
      await expect(resumeButton).not.toBeAttached();
    },
    keys: ['Enter', '2'],
    clicks: (page) => [optionRow(page, 2)],
    expectAnswered: (page) => expect(page.locator('[data-right] p')).toBeFocused(),
    expectAfterEnter: (page) => expect(page.locator('[data-option]')).toHaveCount(0),
  },
  'a two-button card': {
    widget: 'buttons',
    open: async (page) => {
      await open(page, 'cards/cram/?module=5.1');
      await showAnswer(page);
    },
    keys: ['3'],
    clicks: (page) => [buttonNamed(page, 'Got it')],
    expectAnswered: (page) => expect(page.getByText(/^1 of \d+ known$/)).toBeVisible(),
    expectAfterEnter: (page) => expect(primaryButton(page)).toHaveAccessibleName('Got it'),
  },
};

for (const [[name, control], details] of tagWalkCases(Object.entries(controls), ([, { widget }]) => [widget])) {
  test(`${name}: by keyboard`, details, async ({ page }) => {
    await control.open(page);
    for (const key of control.keys) await page.keyboard.press(key);
    await control.expectAnswered(page);
  });

  test(`${name}: by clicking and then pressing Enter`, details, async ({ page }) => {
    await control.open(page);
    for (const target of control.clicks(page)) await target.click();
    if (control.expectAfterEnter) await control.expectAnswered(page);
    await page.keyboard.press('Enter');
    await (control.expectAfterEnter ?? control.expectAnswered)(page);
  });
}

test('a button only shows the focus ring if Enter would press it', async ({ page, site }) => {
  await seedStudiedWeeks(page, site.url);
  await openReview(page);
  await showAnswer(page);
  const menuButton = buttonNamed(page, 'Card options');
  await menuButton.click();
  await expect(page.getByRole('dialog')).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(menuButton).toBeFocused();
  await expect(menuButton).toHaveCSS('outline-style', 'none');
  for (const key of ['Tab', 'Shift+Tab']) await page.keyboard.press(key);
  await expect(menuButton).toHaveCSS('outline-style', 'solid');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('dialog')).toBeVisible();
});
