/**
 * The contents of printed pages. The app only builds them while the browser is printing, so this needs a real browser.
 */
import type { Page } from '@playwright/test';
import { drawWrittenCheck } from '#tests/support/attempts.ts';
import { markupToPlainText } from '#content/text/markup.ts';
import { getStepTexts } from '#content/lessons/step-answers.ts';
import { restoreBackup } from '#tests/support/browser.ts';
import { repositoryRoot } from '#tests/support/built-site.ts';
import { sceneTime, readSceneCourse, simulateSceneStudy } from '#tools/screenshots/studied-weeks.ts';
import { passAllChecks, takeQuizzes } from '#tools/screenshots/tab-scenes.ts';
import { hasAdditions } from '#tests/support/pinned-course.ts';
import { expect, open, test } from '../support/app-test.ts';
import { readModuleContent } from '../support/course.ts';

/** Prints the page, and returns the printed text. */
async function printPage(page: Page): Promise<string> {
  await expect(async () => {
    await page.pdf();
    expect(await readPrintedText(page)).not.toBe('');
  }).toPass();
  return readPrintedText(page);
}

const readPrintedText = (page: Page) => page.evaluate(() => sessionStorage.getItem('on-paper') ?? '');

test.beforeEach(async ({ page }) => {
  // This listener must run before the app's own, which removes the print-only content.
  await page.addInitScript(() =>
    addEventListener('afterprint', () => {
      sessionStorage.setItem(
        'on-paper',
        document.querySelector('[data-print="only"], [data-print="also"]')?.textContent ?? '',
      );
    }),
  );
});

test('a printed section contains all its steps with their answers, even though only the first step is open', async ({
  page,
}) => {
  const id = 'two-machines-is-enough';
  await open(page, `learn/5.1/${id}/`);
  const text = await printPage(page);
  const steps = readModuleContent('5.1').sections.find((section) => section.id === id)?.steps ?? [];
  expect(steps.length).toBeGreaterThan(1);
  const keepOnlyLetters = (source: string) => source.replaceAll(/\P{L}/gu, '');
  for (const stepText of steps.flatMap(getStepTexts)) {
    expect(keepOnlyLetters(text)).toContain(keepOnlyLetters(markupToPlainText(stepText)));
  }
  // Content that's collapsed on screen is printed too.
  expect(text).toMatch(/At work.*sudo ss -tnp state established.*Tested as shown on iproute2/s);
  await expect(page.locator('[data-print="only"]')).toHaveCount(0);
});

test('a printed module contains all its sections, and is black on white even if the screen is dark', async ({
  page,
}) => {
  await page.emulateMedia({ colorScheme: 'dark' });
  await open(page, 'learn/5.1/');
  const text = await printPage(page);
  expect(text).toMatch(/Section 1 of (\d+).*Section \1 of \1/s);
  await page.emulateMedia({ media: 'print', colorScheme: 'dark' });
  expect(await page.evaluate(() => getComputedStyle(document.body).color)).toBe('rgb(29, 27, 23)');
});

test('a background colour that carries meaning is printed, even though browsers omit backgrounds by default', async ({
  page,
}) => {
  await open(page, 'revise/5.2/');
  await page.emulateMedia({ media: 'print' });
  await expect(page.locator('[data-committed]').first()).toHaveCSS('print-color-adjust', 'exact');
});

test('the list of cards prints its cards without its controls, and says how many it leaves out', async ({ page }) => {
  await open(page, 'cards/?all');
  await page.emulateMedia({ media: 'print' });
  await expect(page.getByRole('list', { name: 'Cards' }).getByRole('button')).toHaveCount(20);
  await expect(page.getByText(/^These are the first 20 of \d+ cards/)).toBeVisible();
  await expect(page.getByRole('combobox').or(page.getByRole('link', { name: /^Cram/ }))).toHaveCount(0);
});

test('the ten cards and the table of questions take at most three sheets, even with the largest text', async ({
  page,
}) => {
  test.skip(hasAdditions(), 'This budget is for the course without added content.');
  await open(page, 'concepts/');
  await page.evaluate(() => Object.assign(document.documentElement.dataset, { text: 'larger' }));
  const text = await printPage(page);
  expect(text.match(/The catch/g)).toHaveLength(10);
  expect(text).toContain('Understand blast radius.');
  for (const format of ['A4', 'Letter']) {
    expect((await page.pdf({ format })).toString('latin1').match(/\/Type \/Page\b/g)?.length).toBeLessThanOrEqual(3);
  }
});

// `listed` is how many of the attempts the printed record lists.
for (const { attempts, listed } of [
  { attempts: 5, listed: 5 },
  { attempts: 30, listed: 3 },
]) {
  test(`a course record of ${attempts} attempts fits on one sheet with its note, even with the largest text`, async ({
    page,
    site,
  }) => {
    test.skip(hasAdditions(), 'This budget is for the course without added content.');
    const { backup } = await simulateSceneStudy(await readSceneCourse(repositoryRoot), async (learner, course) => {
      await takeQuizzes(learner, course);
      await passAllChecks(learner, course);
      // That makes four attempts so far: one failed and three passed.
      for (let seed = 4; seed < attempts; seed++) {
        await learner.takeCheck(course.bank, {
          items: drawWrittenCheck(course.bank, seed),
          answered: 10,
          missed: [1, 4, 8],
        });
      }
    });
    await page.clock.setFixedTime(sceneTime.at + 60 * 86_400_000);
    await restoreBackup(page, site.url, backup);
    await open(page, 'you/record/');
    await page.getByLabel(/^Name on the record/).fill('Ada Example '.repeat(8));
    await page.getByText(`${attempts} attempts`).click();
    await page.evaluate(() => Object.assign(document.documentElement.dataset, { text: 'larger' }));
    await page.emulateMedia({ media: 'print' });
    await expect(page.getByText(/^This record is self-assessed/)).toBeVisible();
    await expect(page.getByRole('link', { name: /^Final exam\s+16 of 20/ })).toBeVisible();
    await expect(page.getByRole('link', { name: /of 10, .* 2026/ })).toHaveCount(listed);
    await expect(page.getByRole('link', { name: /of 10, passed ·/ })).toHaveCount(3);
    for (const format of ['A4', 'Letter']) {
      expect((await page.pdf({ format })).toString('latin1').match(/\/Type \/Page\b/g)).toHaveLength(1);
    }
  });
}
