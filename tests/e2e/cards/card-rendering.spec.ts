/** A card shows exactly what its author wrote, in any writing system and in both themes. */
import type { Locator, Page } from '@playwright/test';
import { expect, open, test } from '../support/app-test.ts';
import { openReview, showAnswer } from '../support/learner.ts';
import { findHorizontalOverflow } from '../support/overflow.ts';
import {
  enableMarkdown,
  fillNewCard,
  buttonNamed,
  chooseImage,
  openOwnCard,
  saveCard,
  cardSideField,
} from '../support/own-cards.ts';

test.use({ viewport: { width: 360, height: 740 }, colorScheme: 'dark' });

const createSvgFile = (attributes: string, colour: string) => ({
  name: 'drawing.svg',
  mimeType: 'image/svg+xml',
  buffer: Buffer.from(
    `<svg xmlns="http://www.w3.org/2000/svg" ${attributes}><path d="M20 20h260v40H20z" fill="none" stroke-width="4" style="stroke:${colour}"/></svg>`,
  ),
});

async function importRows(page: Page, rows: string): Promise<void> {
  await open(page, 'cards/import/');
  await page.getByText('Paste text instead').click();
  await page.getByLabel('paste rows').fill(rows);
  await buttonNamed(page, 'Preview rows').tap();
  await page.getByRole('button', { name: /^Import \d/ }).tap();
  await buttonNamed(page, 'Undo import').waitFor();
}

/** Returns the WCAG contrast ratio between the lightest and darkest pixels in a screenshot of the element. */
async function measureContrast(element: Locator): Promise<number> {
  const bytes = [...(await element.screenshot())];
  return element.evaluate(async (_, png) => {
    const image = await createImageBitmap(new Blob([new Uint8Array(png)]));
    const context = new OffscreenCanvas(image.width, image.height).getContext('2d')!;
    context.drawImage(image, 0, 0);
    // Leave out a 4 px margin on each side.
    const { data } = context.getImageData(4, 4, image.width - 8, image.height - 8);
    // Converts one sRGB channel to linear light.
    const readLinearChannel = (channelOffset: number) => ((data[channelOffset]! / 255 + 0.055) / 1.055) ** 2.4;
    let minLuminance = 1;
    let maxLuminance = 0;
    for (let offset = 0; offset < data.length; offset += 4) {
      const luminance =
        0.2126 * readLinearChannel(offset) +
        0.7152 * readLinearChannel(offset + 1) +
        0.0722 * readLinearChannel(offset + 2);
      [minLuminance, maxLuminance] = [Math.min(minLuminance, luminance), Math.max(maxLuminance, luminance)];
    }
    return (maxLuminance + 0.05) / (minLuminance + 0.05);
  }, bytes);
}

test('a new card keeps all its punctuation, even with an image, and a screen reader gets the image’s description', async ({
  page,
}) => {
  const question = '3*5*7, __init__ or $99.9% uptime$ at http://example.com?';
  await fillNewCard(page, question, '# of nodes');
  await chooseImage(page, createSvgFile('viewBox="0 0 300 80"', 'black'));
  await expect(cardSideField(page, 'Answer')).toHaveValue(/\(image:/);
  await cardSideField(page, 'Answer').fill(
    (await cardSideField(page, 'Answer').inputValue()).replace('![]', '![Two servers]'),
  );
  await saveCard(page);
  await openReview(page);
  await expect(page.locator(':focus')).toHaveText(question);
  await showAnswer(page);
  await expect(page.locator(':focus')).toHaveText('# of nodes Image: Two servers.');
  await expect.poll(async () => (await page.locator('main img').boundingBox())?.width).toBeGreaterThan(250);
  expect(await findHorizontalOverflow(page)).toEqual([]);
});

test('a plain card keeps its indentation', async ({ page }) => {
  const question = 'spec:\n    replicas: 3';
  await fillNewCard(page, question, 'Three pods.');
  await saveCard(page);
  await openReview(page);
  await expect(page.locator(':focus')).toHaveText(question);
  expect(await page.locator(':focus').innerText()).toBe(question);
});

test('images and formulas are legible in both themes', async ({ page }) => {
  await fillNewCard(
    page,
    'Colours?',
    ['black', 'white', 'blue', 'yellow'].map((colour) => `$\\color{${colour}}{\\blacksquare\\blacksquare}$`).join(' '),
  );
  await enableMarkdown(page);
  await expect(page.locator('[data-formula]:has(math)')).toHaveCount(4);
  for (const [index, colour] of ['black', 'white', 'light-dark(#000,#fff)'].entries()) {
    await chooseImage(page, createSvgFile('width="300" height="80"', colour));
    await expect(page.getByRole('list', { name: 'Preview' }).locator('img')).toHaveCount(index + 1);
  }
  await saveCard(page);
  for (const colorScheme of ['dark', 'light'] as const) {
    await page.emulateMedia({ colorScheme });
    const graphics = (await openOwnCard(page, 'Colours?')).locator('math, [data-backdrop] img');
    await expect(graphics).toHaveCount(7);
    for (const graphic of await graphics.all()) expect(await measureContrast(graphic)).toBeGreaterThanOrEqual(4.5);
  }
});

test('a long screenshot keeps its width, and is shown as wide as its card', async ({ page }) => {
  await fillNewCard(page, 'Which page?', '');
  const screenshotBase64 = await page.evaluate(
    () =>
      Object.assign(document.createElement('canvas'), { width: 1080, height: 12_000 })
        .toDataURL('image/jpeg')
        .split(',')[1] ?? '',
  );
  const jpeg = Buffer.from(screenshotBase64, 'base64');
  // An EXIF segment with orientation 1: no rotation.
  const exif = Buffer.from('ffe100224578696600004d4d002a00000008000101120003000000010001000000000000', 'hex');
  await chooseImage(page, {
    name: 'page.jpg',
    mimeType: 'image/jpeg',
    buffer: Buffer.concat([jpeg.subarray(0, 2), exif, jpeg.subarray(2)]),
  });
  const image = page.getByRole('list', { name: 'Preview' }).locator('img');
  await expect(image).toHaveJSProperty('naturalWidth', 1080);
  await expect.poll(async () => (await image.boundingBox())?.width).toBeGreaterThan(250);
});

test('Hebrew runs from right to left, and search matches parts of Chinese, Japanese and Hebrew words', async ({
  page,
}) => {
  await importRows(
    page,
    '为什么Raft多数派可以避免脑裂问题？\t一\nリーダーはハートビートを送るか？\t二\nמהו הָאַלְגּוֹרִיתְם?\tשלוש',
  );
  // Maps each query to text from the card it should find. Consecutive queries find different cards, so a stale result
  // can't pass for the new one.
  const searches = { 脑裂: '为什么', ハートビート: 'リーダー', 'Raft 脑裂': '为什么', אלגוריתם: 'מהו' };
  for (const [path, result] of [
    ['search/', page.getByRole('list', { name: 'Results' }).getByRole('link').first()],
    ['cards/', page.getByRole('list', { name: 'Cards' })],
  ] as const) {
    await open(page, `${path}?q=אלגוריתם`);
    await expect(result).toContainText('מהו');
    for (const [query, expectedText] of Object.entries(searches)) {
      await page.getByRole('searchbox').fill(query);
      await expect(result).toContainText(expectedText);
    }
  }

  await fillNewCard(page, 'Paxos הוא אלגוריתם הסכמה', '| שם | ערך |\n|-|-|\n| Raft | שלוש |');
  await enableMarkdown(page);
  await saveCard(page);
  const card = await openOwnCard(page, 'Paxos');
  await expect(card.getByText('Paxos הוא')).toHaveCSS('direction', 'rtl');
  const getLeftEdge = async (text: string) => (await card.getByText(text, { exact: true }).boundingBox())?.x ?? NaN;
  expect(await getLeftEdge('שם')).toBeGreaterThan(await getLeftEdge('ערך'));
});

/**
 * Returns the styles of any text decorations and borders on highlighted clozes and differences, or on their contents.
 */
const findHighlightLines = (page: Page): Promise<readonly string[]> =>
  page.locator('main :is([data-formula], [data-differs], b), main [data-formula] *').evaluateAll((elements) =>
    elements.flatMap((element) => {
      const { textDecorationLine, borderStyle } = getComputedStyle(element);
      return [textDecorationLine, borderStyle].filter((line) => line !== 'none');
    }),
  );

test('a cloze’s highlight draws no line that could be mistaken for part of a symbol', async ({ page }) => {
  await importRows(
    page,
    '#html:true\n{{c1::\\(R + W &gt; N\\)}}, \\(a {{c1::+}} b^{{c1::2}}\\), {{c1::x &lt; y}}, <code>{{c1::&gt;}}</code>\t',
  );
  await openReview(page);
  await showAnswer(page);
  await expect(page.locator('main math [data-gap]')).toHaveText(['+', '2']);
  expect(await findHighlightLines(page)).toEqual([]);
});

test('code without markup is shown in monospace, wraps only between words, and stays clear of the Edit button', async ({
  page,
}) => {
  const filePath = 'config/environments/development.rb';
  await importRows(
    page,
    `Which of config/environments/production.rb and its siblings is read at home?\tvi ${filePath}`,
  );
  await open(page, 'cards/cram/?from=mine');
  await buttonNamed(page, 'Show answer').tap();
  const answer = page.getByText(`vi ${filePath}`);
  await expect(answer).toBeVisible();
  const brokenWords = await page.getByRole('group', { name: 'Card' }).evaluate((card) => {
    const walker = document.createTreeWalker(card, NodeFilter.SHOW_TEXT);
    const splitWords: string[] = [];
    for (let textNode = walker.nextNode(); textNode; textNode = walker.nextNode()) {
      for (const { 0: word, index } of textNode.textContent!.matchAll(/\w+/g)) {
        const range = new Range();
        range.setStart(textNode, index);
        range.setEnd(textNode, index + word.length);
        if (new Set(Array.from(range.getClientRects(), ({ top }) => top)).size > 1) splitWords.push(word);
      }
    }
    return splitWords;
  });
  expect(brokenWords).toEqual([]);
  await expect(answer).toHaveCSS('font-family', /mono/);
  const answerBox = await answer.boundingBox();
  const editBox = await buttonNamed(page, 'Edit').boundingBox();
  expect(editBox!.y - answerBox!.y - answerBox!.height).toBeGreaterThan(12);
});

test('an answer that starts with a large number and a full stop has room for that number', async ({ page }) => {
  await fillNewCard(page, 'Millimetres in a kilometre?', '1000000. That’s a million.');
  await enableMarkdown(page);
  await saveCard(page);
  const list = (await openOwnCard(page, 'Millimetres')).locator('ol[start="1000000"]');
  const sparePx = await list.evaluate((element) => {
    const { fontSize, fontFamily, paddingLeft } = getComputedStyle(element);
    const context = new OffscreenCanvas(1, 1).getContext('2d')!;
    context.font = `${fontSize} ${fontFamily}`;
    return Number.parseFloat(paddingLeft) - context.measureText('1000000. ').width;
  });
  expect(Math.round(sparePx)).toBeGreaterThanOrEqual(0);
});
