/** The tabs are short, and yet everything stays close and keeps its address. */
import type { Page } from '@playwright/test';
import { hasAdditions, isPinned } from '#tests/support/pinned-course.ts';
import { expect, morningAfter, open, test } from '../support/app-test.ts';
import { readConceptPages, readModuleContent } from '../support/course.ts';
import { readSection } from '../support/learner.ts';
import { seedStudiedWeeks } from '../support/studied-weeks.ts';

test.use({ viewport: { width: 360, height: 740 }, contextOptions: { reducedMotion: 'reduce' } });

const main = (page: Page) => page.getByRole('main');
const shown = (page: Page, text: string | RegExp) => main(page).getByText(text).filter({ visible: true }).first();

/** Numbers count as words, and so do the labels in drawings. The calendar’s dates do not. */
async function wordsOn(page: Page): Promise<number> {
  const count = (text: string): number => text.split(/\s+/).filter((word) => /[\p{L}\d]/u.test(word)).length;
  const dates = await page.getByRole('img', { name: /^You studied on/ }).allInnerTexts();
  return count(await main(page).innerText()) - count(dates.join(' '));
}

const budgets = [
  // A laptop lists every section there.
  { path: 'learn/', most: 200, onLaptop: 220, ready: 'min left' },
  { path: 'practise/', most: 90, ready: ' total' },
  { path: 'learn/5.1/', most: 400, ready: 'min left' },
  { path: 'learn/5.2/', most: 400, ready: 'Next · ' },
  { path: 'learn/5.3/', most: 400, ready: 'Next · ' },
  { path: 'you/', most: 140, onLaptop: 155, ready: 'Your reviews' },
];

test('with folds closed, each tab stays within its words, on a phone and on a laptop', async ({ page, site }) => {
  test.skip(hasAdditions(), 'This budget is for the course without added content.');
  await seedStudiedWeeks(page, site.url);
  for (const { path, most, onLaptop = most, ready } of budgets) {
    await open(page, path);
    await expect(shown(page, ready)).toBeVisible();
    for (const width of [1280, 360]) {
      await page.setViewportSize({ width, height: 800 });
      const words = await wordsOn(page);
      test.info().annotations.push({ type: 'words', description: `${path} at ${width} px: ${words}` });
      expect.soft(words, `${path} at ${width} px`).toBeLessThanOrEqual(width === 360 ? most : onLaptop);
    }
  }
});

test('what the course has besides its lessons is one tap away from a tab', async ({ page }) => {
  await open(page, 'learn/');
  const texts = [
    'START HERE',
    'FOUNDATIONS COMPLETE',
    'Leader election',
    'SRE Discipline',
    'Designing Data-Intensive Applications',
    'Time, Clocks',
    'Observability Theory',
    'you didn’t even know existed',
  ];
  for (const text of texts) await expect(shown(page, text)).toBeHidden();
  await page.locator('summary').tap();
  for (const text of texts) await expect(shown(page, text)).toBeVisible();
  await open(page, 'practise/');
  await page.getByRole('link', { name: /^Key concepts/ }).tap();
  for (const { name } of readConceptPages().concepts.filter(({ isKey }) => isKey)) {
    await expect(page.getByRole('list', { name: 'Key concepts' }).getByText(name, { exact: true })).toBeVisible();
  }
  await open(page, 'practise/');
  await page.getByRole('link', { name: /^Questions to ask/ }).tap();
  for (const { text } of readConceptPages().questions.filter(({ id }) => isPinned(id))) {
    await expect(page.locator('#table summary', { hasText: text })).toBeVisible();
  }
});

test('an address unfolds what it points at, and a citation shows its folded source', async ({ page }) => {
  const source = /\[@([\w-]+)/.exec(JSON.stringify(readModuleContent('5.1').module.didYouKnow))?.[1];
  for (const address of [
    'learn/#books',
    'learn/#papers',
    'questions/#what-if-it-is-slow',
    'design/#models',
    `learn/5.1/#source-${source}`,
  ]) {
    await open(page, address);
    await expect(page.locator(`[id="${address.split('#')[1]}"]`), address).toBeInViewport();
  }
  await open(page, 'learn/5.2/');
  await page.locator('summary', { hasText: 'Myths and surprises' }).tap();
  await page
    .getByRole('link', { name: /^Source \d/ })
    .first()
    .tap();
  await expect(page.getByRole('dialog', { name: /^Source \d/ })).toBeInViewport();
});

for (const who of ['new cards', 'due cards']) {
  test(`Today, Practise, Progress and Flashcards give one count for a day with ${who}`, async ({ page, site }) => {
    const countOn = async (path: string, words: RegExp): Promise<number> => {
      await open(page, path);
      await expect(main(page)).toContainText(words, { useInnerText: true });
      return Number(words.exec(await main(page).innerText())?.[1]);
    };
    if (who === 'new cards') {
      await readSection(page, 'learn/5.1/two-machines-is-enough/');
      await page.context().clock.setFixedTime(morningAfter(1));
    } else await seedStudiedWeeks(page, site.url);
    const today = await countOn('', /(\d+)\s+cards/);
    expect(today).toBeGreaterThan(0);
    expect({
      practise: await countOn('practise/', /(\d+) today/),
      you: await countOn('you/', /(\d+) today/),
      cards: await countOn('cards/?show=due', /Cram\s+(\d+) cards/),
    }).toEqual({ practise: today, you: today, cards: today });
  });
}

test('on the narrowest phone nothing in a module’s card is cut off, even with the largest text, and a concept opens', async ({
  page,
  site,
}) => {
  await seedStudiedWeeks(page, site.url);
  await open(page, 'you/');
  await expect(shown(page, 'Your reviews')).toBeVisible();
  await page.setViewportSize({ width: 320, height: 568 });
  const concepts = page.getByRole('list', { name: 'Key concepts' }).getByRole('link');
  // The modules that aren't started only name their concepts.
  await expect(concepts).toHaveCount(
    readConceptPages().concepts.filter(({ isKey, module }) => isKey && module === '5.1').length,
  );
  for (const text of ['', 'larger']) {
    await page.evaluate((size) => Object.assign(document.documentElement.dataset, { text: size, visit: 'same' }), text);
    const cutOff = await page
      .getByRole('list', { name: 'Modules' })
      .locator('li, a')
      .evaluateAll((parts) =>
        parts.filter((part) => part.scrollWidth > part.clientWidth).map((part) => part.textContent),
      );
    expect(cutOff).toEqual([]);
  }
  await concepts.filter({ hasText: /^Latency.*(Familiar|Strong)$/ }).tap();
  await expect(page.getByRole('heading', { level: 1, name: 'Latency' })).toBeVisible();
  // The app has followed the link itself, without loading a new document.
  await expect(page.locator('html')).toHaveAttribute('data-visit', 'same');
});

test('with the largest text, Practise shows its five ways as rows on one screen', async ({ page }) => {
  await open(page, 'practise/');
  await expect(shown(page, ' total')).toBeVisible();
  const ways = main(page).getByRole('listitem');
  const columns = async () =>
    new Set(await ways.evaluateAll((items) => items.map((item) => item.getBoundingClientRect().left))).size;
  expect(await columns()).toBe(2);
  await page.evaluate(() => Object.assign(document.documentElement.dataset, { text: 'larger' }));
  await expect(ways).toHaveCount(5);
  for (const width of [360, 412]) {
    await page.setViewportSize({ width, height: 740 });
    expect(await columns()).toBe(1);
    for (const way of await ways.all()) await expect(way.locator('b')).toBeInViewport({ ratio: 1 });
  }
});

test('covers are described in words, and drawings take the colours of a contrast theme', async ({ page }) => {
  await page.emulateMedia({ forcedColors: 'active' });
  await open(page, 'learn/');
  for (const id of ['5.1', '5.2', '5.3']) {
    await expect(
      page.getByRole('img', { name: readModuleContent(id).module.cover?.meaning ?? 'no cover' }),
    ).toBeVisible();
  }
  for (const path of ['learn/', 'practise/', 'you/']) {
    await open(page, path);
    const foreign = await page.evaluate(() => {
      const probe = document.body.appendChild(document.createElement('i'));
      probe.style.forcedColorAdjust = 'none';
      const theme = ['Canvas', 'CanvasText', 'GrayText', 'Highlight', 'HighlightText', 'LinkText'].map((name) => {
        probe.style.color = name;
        return getComputedStyle(probe).color;
      });
      const colours = [...document.querySelectorAll('main svg :is(path, rect, circle, line, text)')].flatMap((part) => {
        const { fill, stroke } = getComputedStyle(part);
        return [fill, stroke];
      });
      return [...new Set(colours)].filter((colour) => colour !== 'none' && !theme.includes(colour));
    });
    expect.soft(foreign, path).toEqual([]);
  }
});
