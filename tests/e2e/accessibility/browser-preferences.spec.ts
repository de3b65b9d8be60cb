/** The app works with browser translation, contrast themes and printing. */
import type { Locator, Page } from '@playwright/test';
import { expect, open, test } from '../support/app-test.ts';
import {
  reviewCounter,
  gradeButton,
  gradeCard,
  currentReviewCard,
  openReview,
  showAnswer,
} from '../support/learner.ts';
import { firstQuestionOption } from '../support/first-question.ts';

test.use({ serviceWorkers: 'block' });

async function addConceptToReviews(page: Page): Promise<void> {
  await open(page, 'concepts/quorum/#your-memory');
  const addButton = page.getByRole('button', { name: /^Add .* reviews?$/ });
  await addButton.click();
  await expect(addButton).toBeHidden();
}

/**
 * Imitates a browser's translator, which merges adjacent text nodes, replaces each one with a new node, and does the
 * same to any text that appears later. Chrome wraps its new nodes in `font` elements. The "translation" is the text in
 * upper case.
 */
function startTranslating(page: Page, nodeKind: 'font' | 'text'): Promise<void> {
  return page.evaluate((targetKind) => {
    const translatedNodes = new WeakSet<Node>();
    const translateAll = () => {
      document.body.normalize();
      const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
      const textNodes: Node[] = [];
      while (walker.nextNode()) textNodes.push(walker.currentNode);
      for (const textNode of textNodes.filter(
        (node) => !translatedNodes.has(node) && !node.parentElement?.closest('svg'),
      )) {
        const translatedNode = new Text(textNode.textContent?.toUpperCase());
        const font = document.createElement('font');
        font.append(translatedNode);
        translatedNodes.add(translatedNode);
        textNode.parentNode?.replaceChild(targetKind === 'font' ? font : translatedNode, textNode);
      }
      requestAnimationFrame(translateAll);
    };
    translateAll();
  }, nodeKind);
}

const readUpperCaseText = async (locator: Locator) => ((await locator.textContent()) ?? '').toUpperCase();

test('a translated figure shows the same text as the original at each step', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await open(page, '');
  await firstQuestionOption(page, true).click();
  const figure = page.getByRole('figure', { name: 'What happened' });
  const slider = figure.getByRole('slider');
  await slider.press('End');
  const originalTexts: string[] = [];
  const keys = ['Home', 'ArrowRight', 'End', 'ArrowLeft'];
  for (const key of keys) {
    await slider.press(key);
    originalTexts.push(await readUpperCaseText(figure));
  }
  expect(new Set(originalTexts).size).toBe(keys.length);
  await startTranslating(page, 'text');
  for (const [index, key] of keys.entries()) {
    await page.keyboard.press(key);
    await expect.poll(() => readUpperCaseText(page.locator('figure').first())).toBe(originalTexts[index]);
  }
});

test('a translated review still updates its counter, and unchanged text keeps its translation', async ({ page }) => {
  await addConceptToReviews(page);
  await openReview(page);
  await startTranslating(page, 'font');
  const translatedTab = await page.locator('nav font').first().elementHandle();
  await showAnswer(page);
  await page.keyboard.press('3');
  await expect(reviewCounter(page)).toHaveText(/^2 OF \d+$/);
  await expect(page.getByRole('button', { name: 'SHOW ANSWER', exact: true })).toBeVisible();
  await expect(currentReviewCard(page).locator('p:visible').last()).toBeFocused();
  expect(await translatedTab?.evaluate((font) => font.isConnected)).toBe(true);
});

const readStyle = (locator: Locator, propertyName: string) =>
  locator.evaluate((element, name) => getComputedStyle(element).getPropertyValue(name), propertyName);

test('progress, arrows and the footer are visible in a dark contrast theme, even with the app’s light theme', async ({
  page,
}) => {
  await page.emulateMedia({ forcedColors: 'active', colorScheme: 'dark', reducedMotion: 'reduce' });
  await open(page, '');
  await page.evaluate(() => (document.documentElement.dataset['theme'] = 'light'));
  const foreground = 'rgb(255, 255, 255)';
  const background = 'rgb(0, 0, 0)';
  await firstQuestionOption(page, true).click();
  await page.getByRole('slider').press('End');
  const strokes = await page
    .locator('figure svg :is(path, line)')
    .evaluateAll((lines) => lines.map((line) => getComputedStyle(line).stroke));
  expect(strokes).toContain(foreground);
  // This is the light theme's text colour, `--ink`.
  expect(strokes).not.toContain('rgb(29, 27, 23)');

  await open(page, 'learn/5.1/two-machines-is-enough/');
  const progressDots = page.getByRole('img', { name: /^Step 1 of/ }).locator('i');
  expect(await readStyle(progressDots.first(), 'background-color')).toBe(foreground);
  expect(await readStyle(progressDots.last(), 'background-color')).not.toBe(foreground);

  await addConceptToReviews(page);
  await openReview(page);
  expect(await readStyle(page.locator('[data-foot]'), 'background-color')).toBe(background);
  await gradeCard(page, 'Good');
  await expect(gradeButton(page, 'Good')).toBeHidden();
  await open(page, '');
  await expect(page.locator('header i[data-lit]')).toHaveCSS('background-color', foreground);
});

test('a progress bar has an outline in a contrast theme', async ({ page }) => {
  await page.emulateMedia({ forcedColors: 'active' });
  await open(page, 'you/');
  const textColour = await page.evaluate(() => getComputedStyle(document.body).color);
  await expect(page.locator('main h2 + [aria-hidden]').first()).toHaveCSS('border-top-color', textColour);
});

test('collapsed sections expand for printing, and collapse again afterwards', async ({ page }) => {
  await open(page, 'concepts/quorum/');
  const collapsedSections = page.locator('details:not([open])');
  await expect(collapsedSections.first()).toBeVisible();
  const collapsedCountWhilePrinting = await page.evaluate(() => {
    dispatchEvent(new Event('beforeprint'));
    const count = document.querySelectorAll('details:not([open])').length;
    dispatchEvent(new Event('afterprint'));
    return count;
  });
  expect(collapsedCountWhilePrinting).toBe(0);
  await expect(collapsedSections.first()).toBeVisible();
});
