/**
 * Walks through every step of the course on a small phone, and also checks its layout on a tablet and a small laptop.
 */
import type { Locator, Page } from '@playwright/test';
import { getActionAuthoring } from '#authoring/actions.ts';
import { assert } from '#base/assert.ts';
import { getActionRules } from '#content/actions/actions.ts';
import { markupToPlainText } from '#content/text/markup.ts';
import type { Lesson } from '#content/lessons/lesson.ts';
import type { Step } from '#content/lessons/step.ts';
import { expect, open } from '../support/app-test.ts';
import { findWideLayoutIssues, LAPTOP_VIEWPORT, TABLET_VIEWPORT } from '#tests/e2e/support/wide-layout.ts';
import { waitForLayout } from '../support/frames.ts';
import { waitForSection } from '../support/learner.ts';
import { goToStep, readStepSections } from '../support/open-step.ts';
import {
  answerStep,
  findAwaitedElement,
  enterAnswer,
  findStepLayoutIssues,
  waitForStepReady,
  retryStep,
  stepVerdict,
  stepDiagram,
} from '../support/steps.ts';
import { findHorizontalOverflow, resizeViewport } from '../support/overflow.ts';
import { test } from '#tests/e2e/support/shared-tab-test.ts';
import { buttonNamed } from '../support/own-cards.ts';

test.use({ viewport: { width: 360, height: 740 }, reducedMotion: 'reduce' });

/** Whether the whole verdict is in the viewport, and isn't covered by the diagram or the buttons. */
const isUncovered = (verdict: Locator): Promise<boolean> =>
  verdict.evaluate((element) => {
    const { left, top, bottom } = element.getBoundingClientRect();
    return [top + 2, bottom - 2].every((y) => element.contains(document.elementFromPoint(left + 20, y)));
  });

const keepAlphanumerics = (text: string): string => text.replaceAll(/[^\p{L}\p{N}]/gu, '');

async function expectVerdict(page: Page, expectedText: string, description: string): Promise<void> {
  const verdict = stepVerdict(page);
  // `innerText` leaves out a term's collapsed definition.
  await expect
    .poll(async () => keepAlphanumerics(await verdict.innerText()), description)
    .toContain(keepAlphanumerics(markupToPlainText(expectedText)));
  await expect(verdict, description).toBeFocused();
  await expect.poll(() => isUncovered(verdict), `${description}: the reason is in view`).toBe(true);
  await expect(page.locator('[data-opens-step]'), `${description}: the story stays`).toBeVisible();
  if ((await stepDiagram(page).count()) > 0) {
    await expect.soft(stepDiagram(page), description).toBeInViewport({ ratio: 0.99 });
  }
  expect.soft(await findIssuesExceptHeight(page), description).toEqual([]);
}

const findIssuesExceptHeight = async (page: Page) =>
  (await findStepLayoutIssues(page)).filter((issue) => !issue.endsWith('too tall'));

async function expectToFitLargeScreens(page: Page, description: string): Promise<void> {
  for (const { width, height } of [TABLET_VIEWPORT, LAPTOP_VIEWPORT]) {
    await resizeViewport(page, width, height);
    expect
      .soft(
        [...(await findIssuesExceptHeight(page)), ...(await findWideLayoutIssues(page))],
        `${description}, at ${width} px`,
      )
      .toEqual([]);
  }
  await resizeViewport(page, 360, 740);
}

async function expectToFitNarrowestPhone(page: Page, description: string): Promise<void> {
  await resizeViewport(page, 320, 568);
  expect.soft(await findHorizontalOverflow(page), `${description}, at 320 px`).toEqual([]);
  await resizeViewport(page, 360, 740);
}

async function walkThroughSteps(page: Page, steps: readonly Step[]): Promise<void> {
  for (const step of steps) {
    const { id, ask, why = '' } = step;
    await waitForStepReady(page, step);
    await waitForLayout(page);
    expect.soft(await findStepLayoutIssues(page), `${id}, before its answer`).toEqual([]);
    const awaitedElement = findAwaitedElement(page, step);
    if (awaitedElement) await expect(awaitedElement).toBeInViewport({ ratio: 1 });
    await expectToFitNarrowestPhone(page, `${id}, before its answer`);
    const marking = ask && getActionRules(ask).marking;
    const wrongAnswers = (ask && getActionAuthoring(ask).wrongAnswers?.(ask)) ?? [];
    for (const wrongAnswer of wrongAnswers) {
      await enterAnswer(page, ask!, wrongAnswer);
      await expectVerdict(
        page,
        marking!.mistake(ask!, wrongAnswer).why!,
        `${id}, after ${marking!.toLog(wrongAnswer)}`,
      );
      if (wrongAnswer === wrongAnswers[0]) await expectToFitNarrowestPhone(page, `${id}, after a miss`);
      await retryStep(page, ask!);
    }
    await answerStep(page, step, true);
    if (marking) await expectVerdict(page, why, `${id}, after the right answer`);
    await expectToFitNarrowestPhone(page, `${id}, after the right answer`);
    await expectToFitLargeScreens(page, id);
    await buttonNamed(page, 'Next').click();
  }
}

/**
 * These summaries may scroll, because fitting them on a phone would mean dropping a condition that makes their advice
 * safe.
 */
const longSummaries = new Set(['locks-that-expire', 'six-questions-for-a-checkout']);

async function walkThroughSection(page: Page, section: Lesson): Promise<void> {
  const { module, id, steps, mainSteps } = section;
  await open(page, `learn/${module}/${id}/`);
  await waitForSection(page);
  await walkThroughSteps(page, steps.slice(0, mainSteps));
  await buttonNamed(page, 'Show answer').click();
  await expectToFitNarrowestPhone(page, 'the first card');
  if (steps.length > mainSteps) await goToStep(page, section, mainSteps);
  await walkThroughSteps(page, steps.slice(mainSteps));
  await open(page, `learn/${module}/${id}/summary/`);
  await waitForLayout(page);
  const findSummaryIssues = longSummaries.has(id) ? findIssuesExceptHeight : findStepLayoutIssues;
  expect.soft(await findSummaryIssues(page), 'the summary').toEqual([]);
  await expectToFitNarrowestPhone(page, 'the summary');
  await expectToFitLargeScreens(page, 'the summary');
}

const sections = readStepSections();
assert(sections.length > 0, 'the course has sections with steps');

for (const section of sections) {
  test(`every step of ${section.id} fits, and explains each wrong answer and the correct one`, async ({ page }) => {
    test.slow();
    await walkThroughSection(page, section);
  });
}
