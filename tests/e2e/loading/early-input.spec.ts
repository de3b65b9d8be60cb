/** On a slow network, a page is there long before its app. What the learner does in between must count. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Locator, Page } from '@playwright/test';
import { buildStepAnswer } from '#tests/support/step-answers.ts';
import { expect, started, test } from '../support/app-test.ts';
import { articleOptionButtons } from '../support/article.ts';
import { thisVersion } from '../support/builds.ts';
import { routePaths } from '../support/routes.ts';
import { readStoredRows } from '#tests/e2e/support/database.ts';
import { firstQuestionOption } from '../support/first-question.ts';
import { findStep } from '../support/open-step.ts';
import { enterAnswer } from '../support/steps.ts';

test.use({ serviceWorkers: 'block' });

/** Holds these files back until the returned function is called. */
async function holdBack(page: Page, files: string): Promise<() => void> {
  let release = () => {};
  const released = new Promise<void>((resolve) => (release = resolve));
  await page.route(files, (route) => released.then(() => route.continue()));
  return release;
}

/** Opens a page with its scripts held back, and lets them load once `act` is done. */
async function beforeTheApp(page: Page, address: string, act: () => Promise<unknown>): Promise<void> {
  const release = await holdBack(page, '**/assets/*.js');
  await page.goto(address, { waitUntil: 'domcontentloaded' });
  await expect(page.locator('html')).toHaveAttribute('data-keeps-taps');
  await act();
  await expect(page.locator('html')).not.toHaveAttribute('data-started');
  release();
  await started(page);
}

for (const isRight of [true, false]) {
  test(`the first question keeps a ${isRight ? 'right' : 'wrong'} answer`, async ({ page }) => {
    await beforeTheApp(page, '', async () => {
      await firstQuestionOption(page, isRight).click();
      await expect(firstQuestionOption(page, isRight)).toHaveAttribute('aria-busy', 'true');
    });
    await expect(page.locator(`[data-verdict=${isRight}]`)).toBeFocused();
    await expect.poll(() => readStoredRows(page, 'prompt')).toMatchObject([{ prompt: 'hook', isRight }]);
  });
}

test('a search that was typed and sent early finds its results, and typing goes on at the caret', async ({ page }) => {
  const field = page.getByRole('searchbox');
  await beforeTheApp(page, 'search/', async () => {
    await field.fill('clock');
    await field.press('Enter');
    await field.press('Home');
  });
  await expect(page.getByRole('main')).toContainText(/\d+ results/);
  await page.keyboard.type('vector ');
  await expect(field).toHaveValue('vector clock');
});

test('the first step of a lesson keeps its answer', async ({ page }) => {
  const { path, step } = findStep(({ ask }, at) => at === 0 && ask?.kind === 'choose' && !ask.isSeveral);
  await beforeTheApp(page, path, () => enterAnswer(page, step.ask!, buildStepAnswer(step.ask!, true)));
  await expect(page.locator('[data-verdict]')).toContainText('Correct.');
  await expect.poll(async () => (await readStoredRows(page, 'prompt')).length).toBe(1);
});

test('an article keeps an early prediction, and stays where the learner has scrolled to', async ({ page }) => {
  await beforeTheApp(page, 'learn/5.1/what-a-design-assumes/', () =>
    articleOptionButtons(page, 'retry-meets-a-restart').first().click(),
  );
  await expect
    .poll(() => readStoredRows(page, 'prompt'))
    .toMatchObject([{ prompt: 'what-a-design-assumes#retry-meets-a-restart' }]);
  await expect(page.locator('[data-verdict]')).toBeInViewport();
});

test('an impatient learner who taps three times only has the answer shown', async ({ page }) => {
  const steps = page.getByRole('navigation', { name: 'Steps in this section' }).getByRole('button');
  await beforeTheApp(page, 'learn/5.1/two-machines-is-enough/', () =>
    page.getByRole('button', { name: 'Show answer' }).click({ clickCount: 3 }),
  );
  await expect(page.locator('[data-verdict=shown]')).toBeVisible();
  await expect(steps.first()).toHaveAttribute('aria-current', 'step');
  await expect(page.locator('button[aria-busy]')).toHaveCount(0);
});

test('a button that cannot keep its tap looks off until the app has started', async ({ page }) => {
  const choose = page.locator('button:has(+ input[type=file])');
  await beforeTheApp(page, 'cards/import/', () => expect(choose).toHaveAttribute('aria-disabled', 'true'));
  await expect(choose).toBeEnabled();
});

test('before even the first script has arrived, a page is painted, and dims its buttons', async ({ page }) => {
  const release = await holdBack(page, '**/boot.js');
  await page.goto('', { waitUntil: 'domcontentloaded' });
  const answer = firstQuestionOption(page, true);
  await expect(answer).toHaveCSS('opacity', '0.5');
  release();
  await started(page);
  await expect(answer).toHaveCSS('opacity', '1');
  await answer.click();
  await expect.poll(async () => (await readStoredRows(page, 'prompt')).length).toBe(1);
});

test('before even the first script has arrived, a field keeps what is entered', async ({ page }) => {
  const release = await holdBack(page, '**/boot.js');
  await page.goto('search/', { waitUntil: 'domcontentloaded' });
  await page.getByRole('searchbox').fill('clock');
  release();
  await expect(page.getByRole('main')).toContainText(/\d+ results/);
});

function hasFields(address: string): boolean {
  const file = join(thisVersion.outDir, address, 'index.html');
  return existsSync(file) && /<(input|select|textarea|details)\b/.test(readFileSync(file, 'utf8'));
}

/** Enters something, and returns a check that it is still there. */
async function enter(field: Locator): Promise<() => Promise<void>> {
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

test('every prerendered page keeps its open folds and what was entered in each kind of field', async ({ context }) => {
  for (const address of routePaths.filter(hasFields)) {
    await test.step(`/${address}`, async () => {
      const page = await context.newPage();
      const checks: (() => Promise<void>)[] = [];
      await beforeTheApp(page, address, async () => {
        const fold = page.locator('details:not([open]) > summary:visible').first();
        if ((await fold.count()) > 0) {
          const summary = await fold.elementHandle();
          await fold.click();
          checks.push(async () => expect(await summary?.evaluate((it) => it.matches('[open] > *'))).toBe(true));
        }
        for (const kind of [
          'input[type=radio]',
          'input[type=checkbox]',
          'input[type=search]',
          'input[type=text]',
          'textarea',
          'select',
        ]) {
          const field = page.locator(`${kind}:visible`).first();
          if ((await field.count()) > 0) checks.push(await enter(field));
        }
      });
      // The app sets this attribute when it has read the settings. The screen reads the log at the same time.
      await expect(page.locator('html')).toHaveAttribute('data-text');
      await readStoredRows(page, 'settings');
      await page.evaluate(() => new Promise((resolve) => requestIdleCallback(resolve)));
      for (const check of checks) await check();
      await page.evaluate(() => localStorage.removeItem('quorum.first'));
      await page.close();
    });
  }
});

test('a worked example that was opened early isn’t replaced by a new review', async ({ page }) => {
  await beforeTheApp(page, 'questions/review/', () => page.locator('#kubernetes-controller summary').click());
  await expect(page.getByText('No reviews yet')).toBeVisible();
  await expect(page.locator('#kubernetes-controller h3').first()).toBeVisible();
});
