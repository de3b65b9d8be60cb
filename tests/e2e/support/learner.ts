/** Helpers that use the app as a learner would, locating elements by the text on screen. */
import { expect, type Locator, type Page } from '@playwright/test';
import { MIN_READING_MS } from '#view/features/cards/double-tap.ts';
import { open } from './app-test.ts';
import { readArticle } from './article.ts';
import { firstQuestionOption } from './first-question.ts';
import { expectAnnounced, expectFocusOn } from './announcements.ts';
import { countStoredGrades } from './database.ts';

const firstSectionPath = 'learn/5.1/two-machines-is-enough/';

/** Moves a figure's slider to its last step. */
async function skipToLastStep(figure: Locator): Promise<void> {
  await figure.getByRole('slider', { name: 'Step' }).press('End');
}

/** Answers the question on the first visit, reveals the answer after a miss, and plays the run to its end. */
export async function answerOpeningQuestion(page: Page, isCorrect: boolean): Promise<void> {
  await firstQuestionOption(page, isCorrect).click();
  await expectFocusOn(page, isCorrect ? /^Correct\./ : /^Not quite\./);
  if (!isCorrect) {
    await page.getByRole('button', { name: 'Show answer', exact: true }).click();
    await expectFocusOn(page, /^The answer is/);
  }
  await skipToLastStep(page.getByRole('figure', { name: 'What happened' }));
  await expectAnnounced(page, await page.locator('figure .read').innerText());
  await expect(page.getByRole('link', { name: 'Start the first section' })).toBeInViewport();
}

/** The progress indicator in a section, such as "Step 2 of 7". The cards count as part of the wrap-up. */
export const stepIndicator = (page: Page): Locator =>
  page.getByRole('img', { name: /^((Step|Optional step) \d+ of \d+|Wrap-up)$/ });

/** Waits until a section has read the log, which is when its story, title or card receives focus. */
export const waitForSection = (page: Page): Promise<void> =>
  expect(page.locator('main :is(h1, h2, [data-opens-step]):focus-within').or(focusedCardSide(page))).toBeAttached();

/**
 * An element that only appears once the log records the section as read: the wrap-up's link to the next page.
 */
export const sectionSavedIndicator = (page: Page): Locator =>
  page.locator('[data-foot] [data-forward] a[data-primary]');

/** Waits until step `stepNumber` (counting from 1) is open, and returns the total number of steps. */
export async function waitForStep(page: Page, stepNumber: number): Promise<number> {
  await expect(stepIndicator(page)).toHaveAccessibleName(new RegExp(`^Step ${stepNumber} of `));
  const name = await stepIndicator(page).getAttribute('aria-label');
  return Number(/of (\d+)$/.exec(name ?? '')?.[1]);
}

/**
 * Gives the first answer that the open step offers, which may leave the question open. On a board, it keeps making the
 * first available move until there's a verdict. Does nothing if the step has no question or is already answered.
 */
export async function giveAnyAnswer(page: Page): Promise<void> {
  const group = page.getByRole('group', { name: 'Your answer', exact: true });
  const options = group.getByRole('button', { disabled: false }).or(group.getByRole('checkbox'));
  // A step's container renders immediately and gives the kind of question, but its controls may load later.
  const [kind] = await page
    .locator('[data-step]:not([data-state])')
    .evaluateAll((steps) => steps.map((step) => step.getAttribute('data-step')));
  if (!kind || ['read', 'own-words'].includes(kind)) return;
  if (kind === 'move') return moveUntilVerdict(page);
  if (kind !== 'dial') await options.or(page.locator('[data-step] [data-scene] button')).first().click();
  const submitButton = page.getByRole('button', { name: 'Submit', exact: true });
  const verdict = page.locator('[data-verdict]');
  await submitButton.or(verdict).first().waitFor();
  if ((await verdict.count()) === 0) await submitButton.click();
  await verdict.first().waitFor();
}

async function moveUntilVerdict(page: Page): Promise<void> {
  const firstMove = page.locator('[data-moves] [data-makes]').first();
  const verdict = page.locator('[data-verdict]');
  await firstMove.or(verdict).first().waitFor({ state: 'attached' });
  while ((await verdict.count()) === 0) await firstMove.dispatchEvent('click');
}

/** Goes to the section's next step, using the arrow key if the current question is unanswered. */
export async function advanceStep(page: Page): Promise<void> {
  const previousLabel = (await stepIndicator(page).getAttribute('aria-label')) ?? '';
  const nextButton = page.getByRole('button', { name: 'Next', exact: true });
  const isUnanswered = (await page.locator('[data-step]').count()) > 0 && !(await nextButton.isVisible());
  await (isUnanswered ? page.keyboard.press('ArrowRight') : nextButton.click());
  await expect(stepIndicator(page)).not.toHaveAccessibleName(previousLabel);
  await waitForSection(page);
}

/** Answers every main step, up to the recall prompts. */
async function answerMainSteps(page: Page): Promise<void> {
  const stepCount = await waitForStep(page, 1);
  for (let step = 1; step <= stepCount; step++) {
    await waitForStep(page, step);
    await giveAnyAnswer(page);
    await advanceStep(page);
  }
}

/** Answers every recall prompt, which finishes the section. The last release labels them "From memory". */
export async function recallAll(page: Page): Promise<void> {
  const count = Number(
    /of (\d+)$/.exec((await page.getByText(/^(Flashcard|From memory ·) \d/).textContent()) ?? '')?.[1],
  );
  for (let promptNumber = 1; promptNumber <= count; promptNumber++) {
    await expect(page.getByText(new RegExp(`^(Flashcard|From memory ·) ${promptNumber} of ${count}`))).toBeVisible();
    await showAnswer(page);
    await page.getByRole('button', { name: 'Got it' }).click();
  }
  await expect(sectionSavedIndicator(page)).toBeVisible();
}

/** Reads a whole section, from its first step to the end. */
export async function readSection(page: Page, path: string = firstSectionPath): Promise<void> {
  await open(page, path);
  await waitForSection(page);
  await ((await page.locator('[data-article]').count()) > 0 ? readArticle(page) : answerMainSteps(page));
  await recallAll(page);
}

/** Answers "How long do you have each day?", which leads to Today. */
export async function chooseMinutes(page: Page, minutes: number): Promise<void> {
  await page.getByRole('radio', { name: new RegExp(`^${minutes} minutes`) }).check();
  await page.getByRole('button', { name: 'Save' }).click();
  await expect(page.getByRole('heading', { level: 1, name: 'Today' })).toBeVisible();
}

type GradeName = 'Again' | 'Hard' | 'Good' | 'Easy';

/** The review's counter, such as "3 of 6". It advances when a grade is saved. */
export const reviewCounter = (page: Page): Locator => page.locator('main header p').first();

/** The card that's currently being reviewed. */
export const currentReviewCard = (page: Page): Locator => page.getByRole('group', { name: 'Card' });

/** The current card's question or answer, whichever has focus. */
export const focusedCardSide = (page: Page): Locator => currentReviewCard(page).locator('p:focus');

/** Opens the review, and waits for the first card. */
export async function openReview(page: Page): Promise<void> {
  await open(page, 'review/');
  await expect(currentReviewCard(page)).toBeVisible();
}

/** Reveals the answer, and waits until the app will accept a grade. */
export async function showAnswer(page: Page): Promise<void> {
  const button = page.getByRole('button', { name: 'Show answer' });
  await button.waitFor();
  const question = await currentReviewCard(page).locator('p:not(.kicker)').first().textContent();
  await button.click();
  await expect(focusedCardSide(page)).not.toHaveText(question ?? '');
  await waitForReadingTime(page);
}

/** The app ignores any grade given sooner than this after the answer appears, because it could be a double tap. */
export const waitForReadingTime = (page: Page): Promise<void> => page.waitForTimeout(MIN_READING_MS);

export const gradeButton = (page: Page, grade: GradeName): Locator =>
  page.getByRole('group', { name: /^How well did you/ }).getByRole('button', { name: new RegExp(`^${grade}`) });

/** These helpers also drive the last release, so they accept its labels too. */
const modelAnswerButton = (page: Page): Locator =>
  page.getByRole('button', { name: /^(Compare my answer|Show a model answer)$/ });

/**
 * Reveals the answer, grades the card, waits until the grade is saved, and puts off any prompt that follows. If this fails, the assertion message shows
 * how far the grade got.
 */
export async function gradeCard(page: Page, grade: GradeName): Promise<void> {
  await showAnswer(page);
  // Read the counter only now, because the page title takes its place until a card is open.
  const counterBefore = (await reviewCounter(page).textContent()) ?? '';
  const gradesBefore = await countStoredGrades(page);
  expect(await clickAndReadTarget(gradeButton(page, grade)), 'the button that the click has reached').toContain(grade);
  await expect(reviewCounter(page), 'the app has accepted the grade').not.toHaveText(counterBefore);
  // After the last card, the counter disappears immediately, so only the summary shows that the grade has been saved.
  const summary = page.locator(':focus', { hasText: /^You (remembered|knew|practised)/ });
  const nextCard = reviewCounter(page).filter({ hasText: /^\d+ of/ });
  await expect(nextCard.or(summary).or(modelAnswerButton(page))).toBeVisible();
  if (await modelAnswerButton(page).isVisible()) await page.getByRole('button', { name: 'Not today' }).click();
  await expect(nextCard.or(summary)).toBeVisible();
  expect(await countStoredGrades(page), 'the grade is in the log').toBeGreaterThan(gradesBefore);
  await declineDrill(page);
  await expect(focusedCardSide(page).or(summary)).toBeVisible();
}

/**
 * Clicks a button, and returns the text of the button that actually received the click. If the layout has shifted, that
 * may be a different button, or none at all.
 */
async function clickAndReadTarget(button: Locator): Promise<string> {
  const clickHandle = await button.page().evaluateHandle(() => {
    const click = { text: '' };
    const recordClick = ({ target }: Event) => (click.text = (target as Element).closest('button')?.textContent ?? '');
    addEventListener('click', recordClick, { capture: true, once: true });
    return click;
  });
  await button.click();
  return clickHandle.evaluate(({ text }) => text);
}

/** If the review offers a drill in place of the next card, asks for the card instead. */
async function declineDrill(page: Page): Promise<void> {
  const declineButton = page.getByRole('button', { name: 'Show the card instead' });
  await declineButton.or(page.getByRole('heading', { level: 1, name: 'Review', exact: true })).waitFor();
  if (await declineButton.isVisible()) await declineButton.click();
}

/** Grades every card of the review, and returns how many there were. */
export async function reviewAll(page: Page, grade: GradeName): Promise<number> {
  let gradedCount = 0;
  for (; (await currentReviewCard(page).count()) > 0; gradedCount++) await gradeCard(page, grade);
  await expect(page.getByText(/^(Today’s cards are done|Done for today)$/)).toBeVisible();
  return gradedCount;
}
