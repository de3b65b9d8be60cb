/** On a slow network, the prerendered page appears long before the app starts. Input in between mustn't be lost. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Locator, Page } from '@playwright/test';
import { buildStepAnswer } from '#tests/support/step-answers.ts';
import { expect, waitForAppStart, test } from '../support/app-test.ts';
import { articleOptionButtons } from '../support/article.ts';
import { thisVersion } from '../support/builds.ts';
import { routeGroups } from '../support/routes.ts';
import { readStoredRows } from '#tests/e2e/support/database.ts';
import { firstQuestionOption } from '../support/first-question.ts';
import { waitForLayout } from '../support/frames.ts';
import { findStep } from '../support/open-step.ts';
import { enterAnswer } from '../support/steps.ts';
import { holdRequests } from '../support/hold-requests.ts';

test.use({ serviceWorkers: 'block' });

const ARTICLE_PATH = 'learn/5.1/what-a-design-assumes/';

/** Opens a page with its scripts held back, runs `action`, and then lets the app start. */
async function actBeforeAppStarts(page: Page, path: string, action: () => Promise<unknown>): Promise<void> {
  const release = await holdRequests(page, '**/assets/*.js');
  await page.goto(path, { waitUntil: 'domcontentloaded' });
  await expect(page.locator('html')).toHaveAttribute('data-keeps-taps');
  await action();
  await expect(page.locator('html')).not.toHaveAttribute('data-started');
  release();
  await waitForAppStart(page);
}

test('the first question keeps an early answer', async ({ page }) => {
  await actBeforeAppStarts(page, '', async () => {
    await firstQuestionOption(page, false).click();
    await expect(firstQuestionOption(page, false)).toHaveAttribute('aria-busy', 'true');
  });
  await expect(page.locator('[data-verdict=false]')).toBeFocused();
  await expect.poll(() => readStoredRows(page, 'prompt')).toMatchObject([{ prompt: 'hook', isRight: false }]);
});

test('a search that was typed and submitted early gets its results, and typing continues at the caret', async ({
  page,
}) => {
  const field = page.getByRole('searchbox');
  await actBeforeAppStarts(page, 'search/', async () => {
    await field.fill('clock');
    await field.press('Enter');
    await field.press('Home');
  });
  await expect(page.getByRole('main')).toContainText(/\d+ results/);
  await page.keyboard.type('vector ');
  await expect(field).toHaveValue('vector clock');
});

test('a lesson’s first step keeps a new visitor’s answer, but waits for a returning learner’s place', async ({
  page,
}) => {
  const { path, step } = findStep(({ ask }, index) => index === 0 && ask?.kind === 'choose' && !ask.isSeveral);
  await actBeforeAppStarts(page, path, () => enterAnswer(page, step.ask!, buildStepAnswer(step.ask!, true)));
  await expect(page.locator('[data-verdict]')).toContainText('Correct.');
  await expect.poll(async () => (await readStoredRows(page, 'prompt')).length).toBe(1);
  await waitForLayout(page);
  await expect(page.locator('[data-verdict]')).toBeFocused();

  await expect(page.locator('html')).toHaveAttribute('data-returning');
  for (const studyPath of [path, ARTICLE_PATH, 'outages/gitlab-2017/', 'puzzles/one-vote-each/', 'check/5.1/']) {
    const content = page.locator('[data-frame] > :not([data-bar], h1):visible');
    await actBeforeAppStarts(page, studyPath, () => expect(content).toHaveCount(0));
    await expect(content).not.toHaveCount(0);
  }
});

test('an article keeps an early prediction, and stays where the learner has scrolled to', async ({ page }) => {
  await actBeforeAppStarts(page, ARTICLE_PATH, () =>
    articleOptionButtons(page, 'retry-meets-a-restart').first().click(),
  );
  await expect
    .poll(() => readStoredRows(page, 'prompt'))
    .toMatchObject([{ prompt: 'what-a-design-assumes#retry-meets-a-restart' }]);
  await expect(page.locator('[data-verdict]')).toBeInViewport();
});

test('three early taps on Show answer only show the answer, and don’t advance the step', async ({ page }) => {
  const steps = page.getByRole('navigation', { name: 'Steps in this section' }).getByRole('button');
  await actBeforeAppStarts(page, 'learn/5.1/two-machines-is-enough/', () =>
    page.getByRole('button', { name: 'Show answer' }).click({ clickCount: 3 }),
  );
  await expect(page.locator('[data-verdict=shown]')).toBeVisible();
  await expect(steps.first()).toHaveAttribute('aria-current', 'step');
  await expect(page.locator('button[aria-busy]')).toHaveCount(0);
});

test('a button that can’t queue an early tap looks disabled until the app has started', async ({ page }) => {
  const chooseFileButton = page.locator('button:has(+ input[type=file])');
  await actBeforeAppStarts(page, 'cards/import/', () =>
    expect(chooseFileButton).toHaveAttribute('aria-disabled', 'true'),
  );
  await expect(chooseFileButton).toBeEnabled();
});

test('a page is painted before even the first script has arrived, with its buttons dimmed', async ({ page }) => {
  const release = await holdRequests(page, '**/boot.js');
  await page.goto('', { waitUntil: 'domcontentloaded' });
  const answer = firstQuestionOption(page, true);
  await expect(answer).toHaveCSS('opacity', '0.5');
  release();
  await waitForAppStart(page);
  await expect(answer).toHaveCSS('opacity', '1');
  await answer.click();
  await expect.poll(async () => (await readStoredRows(page, 'prompt')).length).toBe(1);
});

test('a field keeps input from before even the first script has arrived', async ({ page }) => {
  const release = await holdRequests(page, '**/boot.js');
  await page.goto('search/', { waitUntil: 'domcontentloaded' });
  await page.getByRole('searchbox').fill('clock');
  release();
  await expect(page.getByRole('main')).toContainText(/\d+ results/);
});

function hasFields(path: string): boolean {
  const file = join(thisVersion.outDir, path, 'index.html');
  return existsSync(file) && /<(input|select|textarea|details)\b/.test(readFileSync(file, 'utf8'));
}

/** Enters a value in the field, and returns a function that asserts that it's still there. */
async function fillField(field: Locator): Promise<() => Promise<void>> {
  const [tag, type] = await field.evaluate((element) => [element.localName, element.getAttribute('type')]);
  if (tag === 'select') {
    const [value = ''] = await field.selectOption({ index: (await field.locator('option').count()) - 1 });
    return () => expect(field).toHaveValue(value);
  }
  if (type === 'radio' || type === 'checkbox') {
    await field.check();
    return () => expect(field).toBeChecked();
  }
  await field.fill('12');
  return () => expect(field).toHaveValue('12');
}

for (const [{ name, paths }, details] of routeGroups) {
  test(`${name} keep their open disclosures and each kind of early input`, details, async ({ context }) => {
    for (const path of paths.filter(hasFields)) {
      await test.step(`/${path}`, async () => {
        const page = await context.newPage();
        const assertions: (() => Promise<void>)[] = [];
        await actBeforeAppStarts(page, path, async () => {
          const disclosure = page.locator('details:not([open]) > summary:visible').first();
          if ((await disclosure.count()) > 0) {
            const summary = await disclosure.elementHandle();
            await disclosure.click();
            assertions.push(async () =>
              expect(await summary?.evaluate((element) => element.matches('[open] > *'))).toBe(true),
            );
          }
          for (const selector of [
            'input[type=radio]',
            'input[type=checkbox]',
            'input[type=search]',
            'input[type=text]',
            'textarea',
            'select',
          ]) {
            const field = page.locator(`${selector}:visible`).first();
            if ((await field.count()) > 0) assertions.push(await fillField(field));
          }
        });
        // The app sets this attribute when it has read the settings. The screen reads the log at the same time.
        await expect(page.locator('html')).toHaveAttribute('data-text');
        await readStoredRows(page, 'settings');
        await page.evaluate(() => new Promise((resolve) => requestIdleCallback(resolve)));
        for (const assertion of assertions) await assertion();
        await page.evaluate(() => localStorage.removeItem('quorum.first'));
        await page.close();
      });
    }
  });
}

test('a worked example that was opened early isn’t replaced by a new review', async ({ page }) => {
  await actBeforeAppStarts(page, 'questions/review/', () => page.locator('#kubernetes-controller summary').click());
  await expect(page.getByText('No design reviews yet')).toBeVisible();
  await expect(page.locator('#kubernetes-controller h3').first()).toBeVisible();
});
