/** Does what learners do in the app, and finds everything by the words on the screen. */
import { expect, type Locator, type Page } from '@playwright/test';
import { MIN_READING_MS } from '#view/features/cards/double-tap.ts';
import { open } from './app-test.ts';
import { readArticle } from './article.ts';
import { firstQuestionOption } from './first-question.ts';
import { expectAnnounced, expectFocusOn } from './announcements.ts';
import { countStoredGrades } from './database.ts';

const firstSection = 'learn/5.1/two-machines-is-enough/';

/** Moves the slider of a figure to the last step. */
async function seeToTheEnd(figure: Locator): Promise<void> {
  await figure.getByRole('slider', { name: 'Step' }).press('End');
}

/** Answers the question of the first visit, has the answer shown after a miss, and watches the run to its end. */
export async function answerOpeningQuestion(page: Page, isRight: boolean): Promise<void> {
  await firstQuestionOption(page, isRight).click();
  await expectFocusOn(page, isRight ? /^(Correct|Right)\./ : /^Not quite\./);
  if (!isRight) {
    await page.getByRole('button', { name: 'Show answer', exact: true }).click();
    await expectFocusOn(page, /^The answer is/);
  }
  await seeToTheEnd(page.getByRole('figure', { name: 'What happened' }));
  await expectAnnounced(page, await page.locator('figure .read').innerText());
  await expect(page.getByRole('link', { name: 'Start the first lesson' })).toBeInViewport();
}

/** The progress in a section, for example "Step 2 of 7". The cards belong to the ending. Older releases say "Deeper step" and "The ending". */
export const stepIndicator = (page: Page): Locator =>
  page.getByRole('img', { name: /^((Step|Optional step|Deeper step) \d+ of \d+|Wrap-up|The ending)$/ });

/** Waits until a section has read the log, which is when its story, its title or its card takes the focus. */
export const waitForSection = (page: Page): Promise<void> =>
  expect(page.locator('main :is(h1, h2, [data-opens-step]):focus-within').or(focusedCardSide(page))).toBeAttached();

/** The ending only leads on once the log says that the section is read. Older releases show a count at that point. */
export const sectionSavedIndicator = (page: Page): Locator =>
  page
    .locator('[data-foot] [data-forward] a[data-primary]')
    .or(page.getByText(/^\d+ of \d+ (deeper )?sections? (read|done)$/));

/** Waits until a step is open, counting from 1, and returns the number of steps. */
export async function waitForStep(page: Page, number: number): Promise<number> {
  await expect(stepIndicator(page)).toHaveAccessibleName(new RegExp(`^Step ${number} of `));
  const name = await stepIndicator(page).getAttribute('aria-label');
  return Number(/of (\d+)$/.exec(name ?? '')?.[1]);
}

/**
 * Gives the first answer that the open step offers, after which the question may still be open. On a board, that is
 * the first move until a verdict comes. A step that asks nothing or is answered already is left as it is.
 */
export async function giveAnyAnswer(page: Page): Promise<void> {
  const group = page.getByRole('group', { name: 'Your answer', exact: true });
  const options = group.getByRole('button', { disabled: false }).or(group.getByRole('checkbox'));
  // The frame of a step is there at once and says what it asks, while its controls may come later.
  const [kind] = await page
    .locator('[data-step]:not([data-state])')
    .evaluateAll((steps) => steps.map((step) => step.getAttribute('data-step')));
  if (!kind || ['read', 'own-words'].includes(kind)) return;
  if (kind === 'move') return moveAnyhow(page);
  if (kind !== 'dial') await options.or(page.locator('[data-step] [data-scene] button')).first().click();
  // Older releases say "Check", and the last two names are those of ac334263.
  const confirm = page.getByRole('button', { name: /^(Submit|Check|This one|That is all)$/ });
  const verdict = page.locator('[data-verdict]');
  await confirm.or(verdict).first().waitFor();
  if ((await verdict.count()) === 0) await confirm.click();
  await verdict.first().waitFor();
}

async function moveAnyhow(page: Page): Promise<void> {
  const move = page.locator('[data-moves] [data-move]').first();
  const verdict = page.locator('[data-verdict]');
  await move.or(verdict).first().waitFor({ state: 'attached' });
  while ((await verdict.count()) === 0) await move.dispatchEvent('click');
}

/** Goes to the next step of a section, with the arrow key if its question is not answered. */
export async function advanceStep(page: Page): Promise<void> {
  const before = (await stepIndicator(page).getAttribute('aria-label')) ?? '';
  const next = page.getByRole('button', { name: 'Next', exact: true });
  const isAsking = (await page.locator('[data-step]').count()) > 0 && !(await next.isVisible());
  await (isAsking ? page.keyboard.press('ArrowRight') : next.click());
  await expect(stepIndicator(page)).not.toHaveAccessibleName(before);
  await waitForSection(page);
}

/** Answers every main step, up to the recall prompts. */
async function readSteps(page: Page): Promise<void> {
  const steps = await waitForStep(page, 1);
  for (let step = 1; step <= steps; step++) {
    await waitForStep(page, step);
    await giveAnyAnswer(page);
    await advanceStep(page);
  }
}

/** Answers every recall prompt, which finishes the section. */
export async function recallAll(page: Page): Promise<void> {
  const count = Number(/of (\d+)$/.exec((await page.getByText(/^From memory/).textContent()) ?? '')?.[1]);
  for (let number = 1; number <= count; number++) {
    await expect(page.getByText(`From memory · ${number} of ${count}`)).toBeVisible();
    await showAnswer(page);
    await page.getByRole('button', { name: 'Got it' }).click();
  }
  await expect(sectionSavedIndicator(page)).toBeVisible();
}

/** Reads a whole section, from its first step to the end. */
export async function readSection(page: Page, path: string = firstSection): Promise<void> {
  await open(page, path);
  await waitForSection(page);
  await ((await page.locator('[data-article]').count()) > 0 ? readArticle(page) : readSteps(page));
  await recallAll(page);
}

type GradeName = 'Again' | 'Hard' | 'Good' | 'Easy';

/** The counter of a review, for example "3 of 6". It moves when a grade is saved. */
export const reviewCounter = (page: Page): Locator => page.locator('main header p').first();

/** The open card. */
export const currentReviewCard = (page: Page): Locator => page.getByRole('group', { name: 'Card' });

/** The question or the answer of the open card, whichever has the focus. */
export const focusedCardSide = (page: Page): Locator => currentReviewCard(page).locator('p:focus');

/** Opens the review, and waits for the first card. */
export async function openReview(page: Page): Promise<void> {
  await open(page, 'review/');
  await expect(currentReviewCard(page)).toBeVisible();
}

/** Shows the answer, and waits as long as it takes to read it. */
export async function showAnswer(page: Page): Promise<void> {
  const button = page.getByRole('button', { name: 'Show answer' });
  await button.waitFor();
  const question = await currentReviewCard(page).locator('p:not(.kicker)').first().textContent();
  await button.click();
  await expect(focusedCardSide(page)).not.toHaveText(question ?? '');
  await waitForReadingTime(page);
}

/** The app ignores a grade that comes sooner, because it could be a double tap. */
export const waitForReadingTime = (page: Page): Promise<void> => page.waitForTimeout(MIN_READING_MS);

export const gradeButton = (page: Page, grade: GradeName): Locator =>
  page.getByRole('group', { name: 'How well did you know it?' }).getByRole('button', { name: new RegExp(`^${grade}`) });

/** Shows the answer, grades the card, and waits until the grade is saved. A failure says how far the grade has come. */
export async function gradeCard(page: Page, grade: GradeName): Promise<void> {
  await showAnswer(page);
  // Until a card is open, the title of the page stands in the place of the counter.
  const before = (await reviewCounter(page).textContent()) ?? '';
  const gradesBefore = await countStoredGrades(page);
  expect(await receiverOfClick(gradeButton(page, grade)), 'the button that the click has reached').toContain(grade);
  await expect(reviewCounter(page), 'the app has accepted the grade').not.toHaveText(before);
  // After the last card, the counter disappears at once, and only the summary or a quiz question shows that the grade is saved.
  const summary = page.locator(':focus', { hasText: /^You (knew|practised)/ });
  const skipQuiz = page.getByRole('button', { name: 'Skip', exact: true });
  await expect(
    reviewCounter(page)
      .filter({ hasText: /^\d+ of/ })
      .or(summary)
      .or(skipQuiz),
  ).toBeVisible();
  if (await skipQuiz.isVisible()) await skipQuiz.click();
  expect(await countStoredGrades(page), 'the grade is in the log').toBeGreaterThan(gradesBefore);
  await declineDrill(page);
  await expect(focusedCardSide(page).or(summary)).toBeVisible();
}

/** Clicks, and returns the text of the button that got the click, which is another one or none if the layout has moved. */
async function receiverOfClick(button: Locator): Promise<string> {
  const received = await button.page().evaluateHandle(() => {
    const click = { text: '' };
    const note = ({ target }: Event) => (click.text = (target as Element).closest('button')?.textContent ?? '');
    addEventListener('click', note, { capture: true, once: true });
    return click;
  });
  await button.click();
  return received.evaluate(({ text }) => text);
}

/** If a drill stands in for the next card, asks for the card itself. */
async function declineDrill(page: Page): Promise<void> {
  const decline = page.getByRole('button', { name: 'Show the card instead' });
  await decline.or(page.getByRole('heading', { level: 1, name: 'Review', exact: true })).waitFor();
  if (await decline.isVisible()) await decline.click();
}

/** Grades every card of the review, and returns how many there were. */
export async function reviewAll(page: Page, grade: GradeName): Promise<number> {
  let graded = 0;
  for (; (await currentReviewCard(page).count()) > 0; graded++) await gradeCard(page, grade);
  await expect(page.getByText(/^(Today’s cards are done|Done for today)$/)).toBeVisible();
  return graded;
}
