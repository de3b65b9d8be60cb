/** People leave the app open, have it translated, type in their own way, use contrast themes, and print. */
import type { Locator, Page } from '@playwright/test';
import { expect, open, test } from '../support/app-test.ts';
import { readCheckBank } from '../support/course.ts';
import {
  reviewCounter,
  gradeButton,
  gradeCard,
  currentReviewCard,
  openReview,
  showAnswer,
} from '../support/learner.ts';
import { startSingleItemCheck } from '../support/one-question.ts';
import { fillNewCard, saveCard } from '../support/own-cards.ts';
import { firstQuestionOption } from '../support/first-question.ts';

test.use({ serviceWorkers: 'block' });

async function keepConcept(page: Page): Promise<void> {
  await open(page, 'concepts/quorum/#your-memory');
  const add = page.getByRole('button', { name: /^Add .* reviews?$/ });
  await add.click();
  await expect(add).toBeHidden();
}

/**
 * Imitates a browser's translator, which joins neighbouring texts, replaces each by a node of its own, and does the same
 * with whatever appears later. Chrome's nodes are `font` elements. The "translation" is upper case.
 */
function translate(page: Page, into: 'font' | 'text'): Promise<void> {
  return page.evaluate((into) => {
    const translated = new WeakSet<Node>();
    const translateAll = () => {
      document.body.normalize();
      const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
      const texts: Node[] = [];
      while (walker.nextNode()) texts.push(walker.currentNode);
      for (const text of texts.filter((each) => !translated.has(each) && !each.parentElement?.closest('svg'))) {
        const words = new Text(text.textContent?.toUpperCase());
        const font = document.createElement('font');
        font.append(words);
        translated.add(words);
        text.parentNode?.replaceChild(into === 'font' ? font : words, text);
      }
      requestAnimationFrame(translateAll);
    };
    translateAll();
  }, into);
}

const upperCase = async (part: Locator) => ((await part.textContent()) ?? '').toUpperCase();

for (const into of ['font', 'text'] as const) {
  test(`a figure that is translated into ${into} nodes says at each step what the original says`, async ({ page }) => {
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await open(page, '');
    await firstQuestionOption(page, true).click();
    const figure = page.getByRole('figure', { name: 'What happened' });
    const slider = figure.getByRole('slider');
    await slider.press('End');
    const originals: string[] = [];
    const keys = ['Home', 'ArrowRight', 'End', 'ArrowLeft'];
    for (const key of keys) {
      await slider.press(key);
      originals.push(await upperCase(figure));
    }
    expect(new Set(originals).size).toBe(keys.length);
    await translate(page, into);
    for (const [index, key] of keys.entries()) {
      await page.keyboard.press(key);
      await expect.poll(() => upperCase(page.locator('figure').first())).toBe(originals[index]);
    }
  });
}

test('a translated review keeps counting, and what has not changed keeps its translation', async ({ page }) => {
  await keepConcept(page);
  await openReview(page);
  await translate(page, 'font');
  const tab = await page.locator('nav font').first().elementHandle();
  await showAnswer(page);
  await page.keyboard.press('3');
  await expect(reviewCounter(page)).toHaveText(/^2 OF \d+$/);
  await expect(page.getByRole('button', { name: 'SHOW ANSWER', exact: true })).toBeVisible();
  await expect(currentReviewCard(page).locator('p:visible').last()).toBeFocused();
  expect(await tab?.evaluate((font) => font.isConnected)).toBe(true);
});

test.describe('in a German browser', () => {
  test.use({ locale: 'de-DE' });

  test('2.000 is two thousand, and the field says so before the answer is marked', async ({ page }) => {
    const bank = readCheckBank('5.1');
    const item = bank.items.find(({ id }) => id === 'least-round-trip-in-fibre');
    if (!item) throw new Error('the question is gone');
    await startSingleItemCheck(page, bank, item);
    await page.getByRole('textbox').fill('2.000');
    await expect(page.getByRole('textbox')).toHaveAccessibleDescription(/Read as 2000\./);
    await page.getByRole('button', { name: 'Think so' }).click();
    await expect(page.locator('[data-option][data-right=false]')).toContainText('2,000');
  });
});

const styleOf = (part: Locator, name: string) =>
  part.evaluate((element, name) => getComputedStyle(element).getPropertyValue(name), name);

test('a dark contrast theme shows progress, arrows and the foot, even with the light theme', async ({ page }) => {
  await page.emulateMedia({ forcedColors: 'active', colorScheme: 'dark', reducedMotion: 'reduce' });
  await open(page, '');
  await page.evaluate(() => (document.documentElement.dataset['theme'] = 'light'));
  const ink = 'rgb(255, 255, 255)';
  const paper = 'rgb(0, 0, 0)';
  await firstQuestionOption(page, true).click();
  await page.getByRole('slider').press('End');
  const strokes = await page
    .locator('figure svg :is(path, line)')
    .evaluateAll((lines) => lines.map((line) => getComputedStyle(line).stroke));
  expect(strokes).toContain(ink);
  expect(strokes).not.toContain('rgb(29, 27, 23)');

  await open(page, 'learn/5.1/two-machines-is-enough/');
  const beads = page.getByRole('img', { name: /^Step 1 of/ }).locator('i');
  expect(await styleOf(beads.first(), 'background-color')).toBe(ink);
  expect(await styleOf(beads.last(), 'background-color')).not.toBe(ink);

  await keepConcept(page);
  await openReview(page);
  expect(await styleOf(page.locator('[data-foot]'), 'background-color')).toBe(paper);
  await gradeCard(page, 'Good');
  await expect(gradeButton(page, 'Good')).toBeHidden();
  await open(page, '');
  await expect(page.locator('header i[data-lit]')).toHaveCSS('background-color', ink);
});

test('a bar of progress has an outline in a contrast theme', async ({ page }) => {
  await page.emulateMedia({ forcedColors: 'active' });
  await open(page, 'cards/');
  await fillNewCard(page, 'Which port does DNS use?', '53');
  await saveCard(page);
  await open(page, 'you/');
  const ink = await page.evaluate(() => getComputedStyle(document.body).color);
  await expect(page.locator('progress')).toHaveCSS('border-top-color', ink);
});

test('folded parts are open on paper, and folded again afterwards', async ({ page }) => {
  await open(page, 'concepts/quorum/');
  const folded = page.locator('details:not([open])');
  await expect(folded.first()).toBeVisible();
  const whilePrinting = await page.evaluate(() => {
    dispatchEvent(new Event('beforeprint'));
    const count = document.querySelectorAll('details:not([open])').length;
    dispatchEvent(new Event('afterprint'));
    return count;
  });
  expect(whilePrinting).toBe(0);
  await expect(folded.first()).toBeVisible();
});
