/** Everything works with the keyboard alone, and the focus is where it belongs. No test in this file uses a pointer. */
import type { Page } from '@playwright/test';
import { markupToPlainText } from '#content/text/markup.ts';
import type { Step } from '#content/lessons/step.ts';
import { expect, open, test } from '../support/app-test.ts';
import { expectFocusOn } from '#tests/e2e/support/announcements.ts';
import { isFocusCovered, pressWithKeyboard, tabTo } from '../support/keyboard.ts';
import {
  waitForStep,
  reviewCounter,
  gradeButton,
  currentReviewCard,
  openReview,
  waitForReadingTime,
  sectionSavedIndicator,
} from '../support/learner.ts';
import { readStoredRow } from '#tests/e2e/support/database.ts';
import { seedStudiedWeeks } from '../support/studied-weeks.ts';
import { firstQuestionOption } from '../support/first-question.ts';
import { readTrackFront } from '../support/course.ts';
import { readCoreSection, findStep, openStep, listUsedActions } from '../support/open-step.ts';
import { type KeyboardDriver, missThenSolve } from '../support/steps-by-keys.ts';
import { waitForStepReady } from '../support/steps.ts';

const heading = (page: Page) => page.locator('main h1');
/** A question in the reader’s own words has no story, so its heading opens the step. */
const opening = (page: Page) => page.locator('main :is(h2, [data-opens-step]):focus');
const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name });
const link = (page: Page, name: string | RegExp) => page.getByRole('link', { name });

test('a learner can answer the first question, read a section and get to its cards', async ({ page }) => {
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
  await pressWithKeyboard(page, link(page, 'Start the first lesson'));

  const { steps, mainSteps } = readCoreSection(readTrackFront().track.hook!.startsAt);
  await readByKeys(page, steps.slice(0, mainSteps));
  await expect(sectionSavedIndicator(page)).toBeVisible();
  await expect(heading(page)).toBeFocused();
  await pressWithKeyboard(page, link(page, 'Done for today'));
  await expect(page.getByRole('heading', { level: 1, name: 'Today' })).toBeFocused();
  await pressWithKeyboard(page, link(page, 'Study more'));
  await expect(currentReviewCard(page).and(page.locator(':focus-within'))).toBeVisible();
});

const keysOf = (page: Page): KeyboardDriver => ({
  press: (control) => pressWithKeyboard(page, control),
  toggle: async (checkbox) => {
    await tabTo(page, checkbox);
    await page.keyboard.press('Space');
  },
  selectRadio: async (radios, from, to) => {
    await tabTo(page, radios);
    for (let turn = 0; turn < Math.abs(to - from); turn++) {
      await page.keyboard.press(to > from ? 'ArrowRight' : 'ArrowLeft');
    }
  },
});

/** Misses a step and then solves it. Each verdict has its reason, and is in view. */
const missAndSolve = (page: Page, step: Step): Promise<void> =>
  missThenSolve(page, step, keysOf(page), async (reason) => {
    await expectFocusOn(page, /\p{L}+/u.exec(markupToPlainText(reason))?.[0] ?? 'Not quite.');
    await expect(page.locator(':focus')).toBeInViewport();
  });

/** Works through a section: each verdict takes the focus, and Space goes on to the next words. */
async function readByKeys(page: Page, worked: readonly Step[]): Promise<void> {
  for (const [index, step] of worked.entries()) {
    await waitForStep(page, index + 1);
    await waitForStepReady(page, step);
    await expect(opening(page)).toBeFocused();
    await missAndSolve(page, step);
    await page.keyboard.press('Space');
  }
  await expect(currentReviewCard(page)).toBeVisible();
  await page.keyboard.press('ArrowLeft');
  await waitForStep(page, worked.length);
  await expect(opening(page)).toBeFocused();
  await page.keyboard.press('ArrowRight');
  await expect(currentReviewCard(page)).toBeVisible();
  while ((await page.getByText(/^From memory/).count()) > 0) {
    const words = (await page.getByText(/^From memory/).textContent()) ?? '';
    await expect(currentReviewCard(page).and(page.locator(':focus-within'))).toBeVisible();
    await page.keyboard.press('Space');
    await expect(button(page, 'Got it')).toBeVisible();
    await waitForReadingTime(page);
    await page.keyboard.press('3');
    await expect(page.getByText(words, { exact: true })).toBeHidden();
  }
}

for (const kind of listUsedActions().filter((each) => each !== 'own-words')) {
  test(`a step of the kind “${kind}” can be missed and tried again`, async ({ page }) => {
    await missAndSolve(page, await openStep(page, kind));
  });
}

test('several things in a picture can be marked, missed and marked again', async ({ page }) => {
  await missAndSolve(page, await openStep(page, ({ ask }) => ask?.kind === 'point' && ask.isSeveral === true));
});

test('a dial turns with the arrow keys, and once it is checked says what its figures show', async ({ page }) => {
  const { ask } = await openStep(page, (step) => step.ask?.kind === 'dial' && step.ask.readings !== undefined);
  const [reading] = (ask?.kind === 'dial' && ask.readings) || [];
  const radios = page.getByRole('radiogroup').getByRole('radio');
  await pressWithKeyboard(page, button(page, 'Submit'));
  await keysOf(page).selectRadio(radios, 0, 1);
  await expect(radios.nth(1).and(page.getByRole('radio', { name: reading!, checked: true }))).toBeFocused();
});

test('Space operates the control that has the focus, and the focus returns to its place when a dialog is closed', async ({
  page,
  site,
}) => {
  await seedStudiedWeeks(page, site.url);
  await openReview(page);
  const more = button(page, 'Card options');
  await tabTo(page, more);
  await page.keyboard.press('Space');
  await expect(button(page, 'Edit')).toBeVisible();
  await expect(button(page, 'Show answer')).toBeVisible();
  await pressWithKeyboard(page, button(page, 'Edit'));
  const dialog = page.getByRole('dialog', { name: 'In your words' });
  await expect(dialog).toBeVisible();
  await expect(dialog.locator(':focus')).toHaveCount(1);
  await page.keyboard.press('Escape');
  await expect(dialog).toBeHidden();
  await expect(more).toBeFocused();

  await page.keyboard.press('Enter');
  await pressWithKeyboard(page, button(page, 'Edit'));
  await tabTo(page, dialog.getByLabel('Question'));
  await page.keyboard.press('ControlOrMeta+a');
  // In a text field, the keys of the shortcuts are ordinary letters.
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
  const first = await dialog.elementHandle();
  // A busy browser handles the next key before the `close` event, so the test holds that event back.
  await page.evaluate(() =>
    document.addEventListener('close', (event) => event.isTrusted && event.stopPropagation(), { capture: true }),
  );
  await page.keyboard.press('Escape');
  await page.keyboard.press('Enter');
  await expect(dialog).toBeVisible();
  await first?.dispatchEvent('close');
  await pressWithKeyboard(page, dialog.getByRole('button', { name: 'Close' }));
  await expect(dialog).toBeHidden();
  await expect(button(page, 'Card options')).toBeFocused();
});

test('the first Tab offers to skip the navigation, and each tab moves the focus to the heading of its page', async ({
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
    await expect(heading(page)).toBeFocused();
  }
  await pressWithKeyboard(page, link(page, 'Search'));
  await expect(page).toHaveURL(/\/search\/$/);
  await expect(page.locator('main :focus')).toHaveCount(1);
});

test('when Tab moves the focus through a form, the bar at the bottom never covers the field', async ({ page }) => {
  await open(page, 'questions/review/');
  await tabTo(page, page.getByLabel('Which system?'));
  const last = button(page, 'Copy');
  while (!(await last.evaluate((element) => element === document.activeElement))) {
    expect(await isFocusCovered(page)).toBe(false);
    await page.keyboard.press('Tab');
  }
});

test('single-key shortcuts can be switched off', async ({ page, site }) => {
  await seedStudiedWeeks(page, site.url);
  await open(page, 'you/settings/');
  const keys = page.getByRole('switch', { name: 'Single-key shortcuts' });
  await tabTo(page, page.locator('summary', { hasText: 'Keyboard' }));
  await page.keyboard.press('Enter');
  await tabTo(page, keys);
  await page.keyboard.press('Space');
  await expect(keys).not.toBeChecked();
  await expect.poll(async () => (await readStoredRow(page, 'settings', 'all'))?.shortcuts).toBe(false);
  await openReview(page);
  // Where shortcuts work, the screen mentions them, so they must not be mentioned even for a moment.
  await expect(page.locator('main [data-keys], main kbd')).toHaveCount(0);
  await page.keyboard.press('Space');
  await expect(button(page, 'Show answer')).toBeVisible();
  await pressWithKeyboard(page, button(page, 'Show answer'));
  await waitForReadingTime(page);
  await page.keyboard.press('3');
  await page.keyboard.press('u');
  await expect(gradeButton(page, 'Good')).toBeVisible();
  await expect(reviewCounter(page)).toHaveText(/^1 of /);
});

test('the meaning of a term opens below its line, so the full stop stays next to the term', async ({ page }) => {
  const lastTerm = /\[([\w ]+)\]\(concept:[\w-]+\)\./;
  const { path, step } = findStep(({ why = '', ask }) => ask?.kind !== 'move' && lastTerm.test(why));
  await open(page, `${path}#${step.id}`);
  const term = page.locator('[data-verdict]').getByRole('button', { name: lastTerm.exec(step.why!)![1]!, exact: true });
  await term.press('Enter');
  await expect(page.getByRole('note')).toBeVisible();
  const distancePx = await term.evaluate((button) => {
    const fullStop = document.createRange();
    const sentence = button.parentElement?.nextSibling;
    if (!sentence) throw new Error('The sentence ends with the term.');
    fullStop.setStart(sentence, 0);
    fullStop.setEnd(sentence, 1);
    return fullStop.getBoundingClientRect().top - button.getBoundingClientRect().top;
  });
  expect(Math.abs(distancePx)).toBeLessThan(10);
});
