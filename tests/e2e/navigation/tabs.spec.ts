/** The tabs are short, but all their content is still close at hand and keeps its URL. */
import type { Page } from '@playwright/test';
import { hasAdditions } from '#tests/support/pinned-course.ts';
import { expect, open, test } from '../support/app-test.ts';
import { readModuleContent } from '../support/course.ts';
import { seedStudiedWeeks } from '../support/studied-weeks.ts';

test.use({ viewport: { width: 360, height: 740 }, contextOptions: { reducedMotion: 'reduce' } });

const main = (page: Page) => page.getByRole('main');
const visibleText = (page: Page, text: string | RegExp) => main(page).getByText(text).filter({ visible: true }).first();

/** Counts the page's visible words, including numbers and the labels in drawings. */
async function countPageWords(page: Page): Promise<number> {
  return (await main(page).innerText()).split(/\s+/).filter((word) => /[\p{L}\d]/u.test(word)).length;
}

/** `maxWordsOnLaptop` overrides `maxWords` on a laptop, and `readyText` shows that the page has loaded. */
const wordBudgets = [
  // On a laptop, this page lists every section.
  { path: 'learn/', maxWords: 200, maxWordsOnLaptop: 220, readyText: 'min left' },
  { path: 'practise/', maxWords: 90, readyText: /\d+ today/ },
  { path: 'learn/5.1/', maxWords: 400, readyText: 'min left' },
  { path: 'learn/5.2/', maxWords: 400, readyText: 'Next · ' },
  { path: 'learn/5.3/', maxWords: 400, readyText: 'Next · ' },
  { path: 'you/', maxWords: 150, readyText: 'History and course record' },
];

test('with disclosures closed, each tab stays within its word budget, on a phone and on a laptop', async ({
  page,
  site,
}) => {
  test.skip(hasAdditions(), 'This budget is for the course without added content.');
  await seedStudiedWeeks(page, site.url);
  for (const { path, maxWords, maxWordsOnLaptop = maxWords, readyText } of wordBudgets) {
    await open(page, path);
    await expect(visibleText(page, readyText)).toBeVisible();
    for (const width of [1280, 360]) {
      await page.setViewportSize({ width, height: 800 });
      const wordCount = await countPageWords(page);
      test.info().annotations.push({ type: 'words', description: `${path} at ${width} px: ${wordCount}` });
      expect.soft(wordCount, `${path} at ${width} px`).toBeLessThanOrEqual(width === 360 ? maxWords : maxWordsOnLaptop);
    }
  }
});

test('each tab’s header links to Settings, even on the narrowest phone, and its back arrow returns to that tab', async ({
  page,
  site,
}) => {
  await seedStudiedWeeks(page, site.url);
  await page.setViewportSize({ width: 320, height: 640 });
  for (const [path, name] of Object.entries({
    '': 'Today',
    'learn/': 'Learn',
    'practise/': 'Practise',
    'you/': 'Progress',
  })) {
    await open(page, path);
    if (path === '') await expect(visibleText(page, /days of study$/)).toBeVisible();
    await page.evaluate(() => Object.assign(document.documentElement.dataset, { text: 'larger' }));
    await expect(main(page).getByRole('link', { name: 'Search' })).toBeInViewport({ ratio: 1 });
    await main(page).getByRole('link', { name: 'Settings' }).tap();
    await page.getByRole('link', { name: `Back to ${name}` }).tap();
    await expect(page).toHaveURL(site.url + path);
  }
});

test('a URL fragment expands its target, and a citation shows its collapsed source', async ({ page }) => {
  const sourceId = /\[@([\w-]+)/.exec(JSON.stringify(readModuleContent('5.1').module.didYouKnow))?.[1];
  for (const path of [
    'learn/#books',
    'learn/#papers',
    'questions/#what-if-it-is-slow',
    'design/#models',
    `learn/5.1/#source-${sourceId}`,
  ]) {
    await open(page, path);
    await expect(page.locator(`[id="${path.split('#')[1]}"]`), path).toBeInViewport();
  }
  await open(page, 'learn/5.2/');
  await page.locator('summary', { hasText: 'About this module' }).tap();
  await page
    .getByRole('link', { name: /^Source \d/ })
    .first()
    .tap();
  await expect(page.getByRole('dialog', { name: /^Source \d/ })).toBeInViewport();
});

test('on the narrowest phone nothing on Progress is cut off, even with the largest text, and a concept opens', async ({
  page,
  site,
}) => {
  await seedStudiedWeeks(page, site.url);
  await open(page, 'you/');
  await expect(visibleText(page, 'History and course record')).toBeVisible();
  await page.setViewportSize({ width: 320, height: 568 });
  for (const textSize of ['', 'larger']) {
    await page.evaluate(
      (size) => Object.assign(document.documentElement.dataset, { text: size, visit: 'same' }),
      textSize,
    );
    const clippedTexts = await main(page)
      .locator('section, li, th, div:has(> table)')
      .evaluateAll((elements) =>
        elements.filter((element) => element.scrollWidth > element.clientWidth).map((element) => element.textContent),
      );
    expect(clippedTexts).toEqual([]);
  }
  // The link covers its whole row.
  await page.getByRole('row', { name: /^Latency/ }).tap({ position: { x: 240, y: 20 } });
  await expect(page.getByRole('heading', { level: 1, name: 'Latency' })).toBeVisible();
  // The marker is still set, so the app handled the link itself, without loading a new document.
  await expect(page.locator('html')).toHaveAttribute('data-visit', 'same');
});

test('with the largest text, Practise shows its six activities as rows on one screen', async ({ page }) => {
  await open(page, 'practise/');
  await expect(visibleText(page, 'Not started')).toBeVisible();
  const activities = main(page).getByRole('listitem');
  const countColumns = async () =>
    new Set(await activities.evaluateAll((items) => items.map((item) => item.getBoundingClientRect().left))).size;
  expect(await countColumns()).toBe(2);
  await page.evaluate(() => Object.assign(document.documentElement.dataset, { text: 'larger' }));
  await expect(activities).toHaveCount(6);
  for (const width of [360, 412]) {
    await page.setViewportSize({ width, height: 740 });
    expect(await countColumns()).toBe(1);
    for (const activity of await activities.all()) await expect(activity.locator('b')).toBeInViewport({ ratio: 1 });
  }
});

test('module covers have text descriptions, and drawings use the colours of a contrast theme', async ({ page }) => {
  await page.emulateMedia({ forcedColors: 'active' });
  await open(page, 'learn/');
  for (const id of ['5.1', '5.2', '5.3']) {
    await expect(
      page.getByRole('img', { name: readModuleContent(id).module.cover?.meaning ?? 'no cover' }),
    ).toBeVisible();
  }
  for (const path of ['learn/', 'practise/', 'you/']) {
    await open(page, path);
    const nonThemeColours = await page.evaluate(() => {
      const probe = document.body.appendChild(document.createElement('i'));
      probe.style.forcedColorAdjust = 'none';
      const themeColours = ['Canvas', 'CanvasText', 'GrayText', 'Highlight', 'HighlightText', 'LinkText'].map(
        (name) => {
          probe.style.color = name;
          return getComputedStyle(probe).color;
        },
      );
      const colours = [...document.querySelectorAll('main svg :is(path, rect, circle, line, text)')].flatMap(
        (shape) => {
          const { fill, stroke } = getComputedStyle(shape);
          return [fill, stroke];
        },
      );
      return [...new Set(colours)].filter((colour) => colour !== 'none' && !themeColours.includes(colour));
    });
    expect.soft(nonThemeColours, path).toEqual([]);
  }
});
