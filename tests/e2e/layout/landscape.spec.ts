/** A phone in landscape has little height, but the button to continue must still be in view. */
import { boardAction } from '../support/board.ts';
import { expectMoves, openPuzzle } from '../support/puzzle-player.ts';
import { expect, open } from '../support/app-test.ts';
import { readConceptPages } from '../support/course.ts';
import { openStep } from '../support/open-step.ts';
import { answerStep, stepVerdict } from '../support/steps.ts';
import { test } from '#tests/e2e/support/shared-tab-test.ts';

test.use({ viewport: { width: 740, height: 360 } });

test('a lesson and the start of a check show their main button without scrolling', async ({ page }) => {
  const step = await openStep(page, ({ ask }) => ask?.kind === 'choose' && ask.options.length > 2);
  await answerStep(page, step, false);
  await expect(stepVerdict(page)).toBeInViewport();
  await expect(page.getByRole('button', { name: 'Show answer' })).toBeInViewport({ ratio: 1 });
  await answerStep(page, step, true);
  await expect(stepVerdict(page)).toBeInViewport();
  await expect(page.getByRole('button', { name: 'Next' })).toBeInViewport({ ratio: 1 });
  await open(page, 'check/5.1/');
  await expect(page.getByRole('button', { name: 'Start', exact: true })).toBeInViewport({ ratio: 1 });
});

test('adjacent citation marks stay on one line', async ({ page }) => {
  await page.setViewportSize({ width: 320, height: 740 });
  // Find a paragraph with exactly two citations, next to each other.
  const [citingParagraph] = readConceptPages().concepts.flatMap(({ id, explanation }) =>
    explanation.flatMap((paragraph) =>
      /^[^@]*\[@[\w-]+\] \[@[\w-]+\][^@]*$/.test(paragraph.text) ? { page: id, ...paragraph } : [],
    ),
  );
  await open(page, `concepts/${citingParagraph!.page}/#${citingParagraph!.id}`);
  const marks = page.locator(`#${citingParagraph!.id} sup`);
  await expect(marks).toHaveCount(2);
  const tops = await marks.evaluateAll((elements) => elements.map((mark) => mark.getBoundingClientRect().top));
  expect(new Set(tops).size).toBe(1);
});

test('a puzzle shows its goal, all its machines and its buttons at once', async ({ page }) => {
  await openPuzzle(page, 'puzzles/one-vote-each/');
  const timers = boardAction(page, 'times out');
  await expect(timers).toHaveCount(3);
  for (const element of [
    ...(await timers.all()),
    page.locator('[data-goal]'),
    page.getByRole('button', { name: 'Hint' }),
  ]) {
    await expect(element).toBeInViewport({ ratio: 1 });
  }
  await timers.last().tap();
  await expectMoves(page, 1);
});
