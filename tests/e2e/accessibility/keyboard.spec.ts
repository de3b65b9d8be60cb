/** Everything works with the keyboard alone, and the focus ends up in the right place. No test here uses a pointer. */
import type { Page } from '@playwright/test';
import { markupToPlainText } from '#content/text/markup.ts';
import type { Step } from '#content/lessons/step.ts';
import { expect, open, test } from '../support/app-test.ts';
import { expectFocusOn } from '#tests/e2e/support/announcements.ts';
import { isFocusCovered, pressWithKeyboard, tabTo } from '../support/keyboard.ts';
import {
  waitForStep,
  reviewCounter,
  currentReviewCard,
  openReview,
  waitForReadingTime,
  sectionSavedIndicator,
} from '../support/learner.ts';
import { seedStudiedWeeks } from '../support/studied-weeks.ts';
import { firstQuestionOption } from '../support/first-question.ts';
import { readTrackFront } from '../support/course.ts';
import { readCoreSection, findStep, openStep, listUsedActions } from '../support/open-step.ts';
import { type KeyboardDriver, missThenSolve } from '../support/steps-by-keys.ts';
import { waitForStepReady } from '../support/steps.ts';

const pageHeading = (page: Page) => page.locator('main h1');
/**
 * The start of the step, if it has the focus. An own-words question has no introductory text, so it starts with its
 * heading.
 */
const focusedStepStart = (page: Page) => page.locator('main :is(h2, [data-opens-step]):focus');
const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name });
const link = (page: Page, name: string | RegExp) => page.getByRole('link', { name });

function readFirstSteps(): readonly Step[] {
  const { steps, mainSteps } = readCoreSection(readTrackFront().track.hook!.startsAt);
  return steps.slice(0, mainSteps);
}

test('a learner can answer the first question, read a section, choose their minutes and get to its cards', async ({
  page,
}) => {
  await open(page, '');
  await pressWithKeyboard(page, firstQuestionOption(page, false));
  await expectFocusOn(page, /^Not quite\./);
  await pressWithKeyboard(page, firstQuestionOption(page, true));
  await expectFocusOn(page, /^Correct\./);
  await tabTo(page, button(page, 'Next step'));
  await page.keyboard.press('Enter');
  await expect(button(page, 'Next step')).toBeFocused();
  await page.keyboard.press('Shift+Tab');
  await page.keyboard.press('Shift+Tab');
  await page.keyboard.press('Shift+Tab');
  await expect(page.getByRole('slider', { name: 'Step' })).toBeFocused();
  await page.keyboard.press('End');
  await expect(page.getByRole('slider', { name: 'Step' })).toBeFocused();
  await pressWithKeyboard(page, link(page, 'Start the first section'));

  await completeSectionByKeyboard(page, readFirstSteps());
  await expect(sectionSavedIndicator(page)).toBeVisible();
  await expect(pageHeading(page)).toBeFocused();
  await pressWithKeyboard(page, link(page, 'Next: Plan your days'));
  await tabTo(page, page.getByRole('radio', { checked: true }));
  await page.keyboard.press('ArrowUp');
  await expect(page.getByRole('radio', { name: /^10 minutes/ })).toBeChecked();
  await pressWithKeyboard(page, button(page, 'Save'));
  await expect(page.getByRole('heading', { level: 1, name: 'Today' })).toBeFocused();
  await pressWithKeyboard(page, link(page, 'Study more'));
  await expect(currentReviewCard(page).and(page.locator(':focus-within'))).toBeVisible();
});

const createKeyboardDriver = (page: Page): KeyboardDriver => ({
  press: (control) => pressWithKeyboard(page, control),
  toggle: async (checkbox) => {
    await tabTo(page, checkbox);
    await page.keyboard.press('Space');
  },
  selectRadio: async (radios, from, to) => {
    await tabTo(page, radios);
    for (let presses = 0; presses < Math.abs(to - from); presses++) {
      await page.keyboard.press(to > from ? 'ArrowRight' : 'ArrowLeft');
    }
  },
});

/** Answers a step wrongly, then correctly, and checks that each verdict gives its reason and is in the viewport. */
const missAndSolve = (page: Page, step: Step): Promise<void> =>
  missThenSolve(page, step, createKeyboardDriver(page), async (reason) => {
    // Match only the first word of the reason.
    await expectFocusOn(page, /\p{L}+/u.exec(markupToPlainText(reason))?.[0] ?? 'Not quite.');
    await expect(page.locator(':focus')).toBeInViewport();
  });

/** Completes a section's steps and then its cards. Each verdict takes the focus, and Space goes on to the next step. */
async function completeSectionByKeyboard(page: Page, steps: readonly Step[]): Promise<void> {
  for (const [index, step] of steps.entries()) {
    await waitForStep(page, index + 1);
    await waitForStepReady(page, step);
    await expect(focusedStepStart(page)).toBeFocused();
    await missAndSolve(page, step);
    await page.keyboard.press('Space');
  }
  await expect(currentReviewCard(page)).toBeVisible();
  await page.keyboard.press('ArrowLeft');
  await waitForStep(page, steps.length);
  await expect(focusedStepStart(page)).toBeFocused();
  await page.keyboard.press('ArrowRight');
  await expect(currentReviewCard(page)).toBeVisible();
  while ((await page.getByText(/^Flashcard \d/).count()) > 0) {
    const progressText = (await page.getByText(/^Flashcard \d/).textContent()) ?? '';
    await expect(currentReviewCard(page).and(page.locator(':focus-within'))).toBeVisible();
    await page.keyboard.press('Space');
    await expect(button(page, 'Got it')).toBeVisible();
    await waitForReadingTime(page);
    await page.keyboard.press('3');
    await expect(page.getByText(progressText, { exact: true })).toBeHidden();
  }
}

// The first test already misses and solves every kind of step in the first section.
const skippedKinds = new Set(['own-words', ...readFirstSteps().map(({ ask }) => ask?.kind)]);
for (const kind of listUsedActions().filter((action) => !skippedKinds.has(action))) {
  test(`a “${kind}” step can be answered wrongly and retried`, async ({ page }) => {
    await missAndSolve(page, await openStep(page, kind));
  });
}

test('several parts of a diagram can be selected, and selected again after a wrong answer', async ({ page }) => {
  await missAndSolve(page, await openStep(page, ({ ask }) => ask?.kind === 'point' && ask.isSeveral === true));
});

test('Space activates the focused control, and closing a dialog restores the focus', async ({ page, site }) => {
  await seedStudiedWeeks(page, site.url);
  await openReview(page);
  const menuButton = button(page, 'Card options');
  await tabTo(page, menuButton);
  await page.keyboard.press('Space');
  await expect(button(page, 'Edit')).toBeVisible();
  await expect(button(page, 'Show answer')).toBeVisible();
  await pressWithKeyboard(page, button(page, 'Edit'));
  const dialog = page.getByRole('dialog', { name: 'In your words' });
  await expect(dialog).toBeVisible();
  await expect(dialog.locator(':focus')).toHaveCount(1);
  await page.keyboard.press('Escape');
  await expect(dialog).toBeHidden();
  await expect(menuButton).toBeFocused();

  await page.keyboard.press('Enter');
  await pressWithKeyboard(page, button(page, 'Edit'));
  await tabTo(page, dialog.getByLabel('Question'));
  await page.keyboard.press('ControlOrMeta+a');
  // In a text field, shortcut keys (here `u`, `4` and Space) are typed like any other character.
  await page.keyboard.type('Can u say it in 4 words?');
  await pressWithKeyboard(page, dialog.getByRole('button', { name: 'Save' }));
  await expect(dialog).toBeHidden();
  await expect(currentReviewCard(page)).toContainText('Can u say it in 4 words?');
  await expect(reviewCounter(page)).toHaveText(/^1 of /);
});

test('a dialog can be opened again right after Escape, and its Close button returns the focus too', async ({
  page,
  site,
}) => {
  await seedStudiedWeeks(page, site.url);
  await openReview(page);
  await pressWithKeyboard(page, button(page, 'Card options'));
  const dialog = page.getByRole('dialog', { name: 'Card options' });
  const firstDialog = await dialog.elementHandle();
  // A busy browser handles the next key before the `close` event, so block that event now and dispatch it later.
  await page.evaluate(() =>
    document.addEventListener('close', (event) => event.isTrusted && event.stopPropagation(), { capture: true }),
  );
  await page.keyboard.press('Escape');
  await page.keyboard.press('Enter');
  await expect(dialog).toBeVisible();
  await firstDialog?.dispatchEvent('close');
  await pressWithKeyboard(page, dialog.getByRole('button', { name: 'Close' }));
  await expect(dialog).toBeHidden();
  await expect(button(page, 'Card options')).toBeFocused();
});

test('the first Tab press offers to skip the navigation, and each navigation tab moves the focus to its page’s heading', async ({
  page,
}) => {
  await open(page, '');
  await page.keyboard.press('Tab');
  await expect(link(page, 'Skip to content')).toBeFocused();
  await page.keyboard.press('Enter');
  await page.keyboard.press('Tab');
  await expect(page.locator('main :focus')).toHaveCount(1);
  for (const name of ['Learn', 'Practise', 'Progress', 'Today']) {
    await pressWithKeyboard(
      page,
      page.getByRole('navigation', { name: 'Main' }).getByRole('link', { name, exact: true }),
    );
    await expect(page.getByRole('navigation', { name: 'Main' }).locator('[aria-current=page]')).toHaveText(name);
    await expect(pageHeading(page)).toBeFocused();
  }
  await pressWithKeyboard(page, link(page, 'Search'));
  await expect(page).toHaveURL(/\/search\/$/);
  await expect(page.locator('main :focus')).toHaveCount(1);
});

test('when Tab moves the focus through a form, the bar at the bottom never covers the field', async ({ page }) => {
  await open(page, 'questions/review/');
  await tabTo(page, page.getByLabel('Which system?'));
  const lastControl = button(page, 'Copy');
  while (!(await lastControl.evaluate((element) => element === document.activeElement))) {
    expect(await isFocusCovered(page)).toBe(false);
    await page.keyboard.press('Tab');
  }
});

test('a term’s definition opens below its line, so the full stop stays next to the term', async ({ page }) => {
  /** Matches a concept link at the end of a sentence, and captures the term. */
  const finalTermPattern = /\[([\w ]+)\]\(concept:[\w-]+\)\./;
  const { path, step } = findStep(({ why = '', ask }) => ask?.kind !== 'move' && finalTermPattern.test(why));
  await open(page, `${path}#${step.id}`);
  const term = page
    .locator('[data-verdict]')
    .getByRole('button', { name: finalTermPattern.exec(step.why!)![1]!, exact: true });
  await term.press('Enter');
  await expect(page.getByRole('note')).toBeVisible();
  const distancePx = await term.evaluate((termButton) => {
    const fullStop = document.createRange();
    const followingText = termButton.parentElement?.nextSibling;
    if (!followingText) throw new Error('The sentence ends with the term.');
    fullStop.setStart(followingText, 0);
    fullStop.setEnd(followingText, 1);
    return fullStop.getBoundingClientRect().top - termButton.getBoundingClientRect().top;
  });
  expect(Math.abs(distancePx)).toBeLessThan(10);
});
