/** A card shows what its author wrote: in any script, in both themes, and next to another version of itself. */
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

const svgFile = (attributes: string, colour: string) => ({
  name: 'drawing.svg',
  mimeType: 'image/svg+xml',
  buffer: Buffer.from(
    `<svg xmlns="http://www.w3.org/2000/svg" ${attributes}><path d="M20 20h260v40H20z" fill="none" stroke-width="4" style="stroke:${colour}"/></svg>`,
  ),
});

async function previewRows(page: Page, rows: string): Promise<void> {
  await open(page, 'cards/import/');
  await page.getByText('Paste text instead').click();
  await page.getByLabel('paste rows').fill(rows);
  await buttonNamed(page, 'Preview rows').tap();
}

async function importRows(page: Page, rows: string): Promise<void> {
  await previewRows(page, rows);
  await page.getByRole('button', { name: /^Import \d/ }).tap();
  await buttonNamed(page, 'Undo import').waitFor();
}

/** How far the lightest and the darkest pixel inside an element lie apart on the screen, as a contrast ratio. */
async function contrastIn(element: Locator): Promise<number> {
  const bytes = [...(await element.screenshot())];
  return element.evaluate(async (_, png) => {
    const image = await createImageBitmap(new Blob([new Uint8Array(png)]));
    const context = new OffscreenCanvas(image.width, image.height).getContext('2d')!;
    context.drawImage(image, 0, 0);
    const { data } = context.getImageData(4, 4, image.width - 8, image.height - 8);
    const linear = (at: number) => ((data[at]! / 255 + 0.055) / 1.055) ** 2.4;
    let least = 1;
    let most = 0;
    for (let at = 0; at < data.length; at += 4) {
      const luminance = 0.2126 * linear(at) + 0.7152 * linear(at + 1) + 0.0722 * linear(at + 2);
      [least, most] = [Math.min(least, luminance), Math.max(most, luminance)];
    }
    return (most + 0.05) / (least + 0.05);
  }, bytes);
}

test('a new card loses no sign, even with a picture, and a screen reader is given the picture', async ({ page }) => {
  const typed = '3*5*7, __init__ or $99.9% uptime$ at http://example.com?';
  await fillNewCard(page, typed, '# of nodes');
  await chooseImage(page, svgFile('viewBox="0 0 300 80"', 'black'));
  await expect(cardSideField(page, 'Answer')).toHaveValue(/\(image:/);
  await cardSideField(page, 'Answer').fill(
    (await cardSideField(page, 'Answer').inputValue()).replace('![]', '![Two servers]'),
  );
  await saveCard(page);
  await openReview(page);
  await expect(page.locator(':focus')).toHaveText(typed);
  await showAnswer(page);
  await expect(page.locator(':focus')).toHaveText('# of nodes Image: Two servers.');
  await expect.poll(async () => (await page.locator('main img').boundingBox())?.width).toBeGreaterThan(250);
  expect(await findHorizontalOverflow(page)).toEqual([]);
});

test('a plain card keeps the indents of its lines', async ({ page }) => {
  const typed = 'spec:\n    replicas: 3';
  await fillNewCard(page, typed, 'Three pods.');
  await saveCard(page);
  await openReview(page);
  await expect(page.locator(':focus')).toHaveText(typed);
  expect(await page.locator(':focus').innerText()).toBe(typed);
});

test('pictures and formulas are legible in both themes', async ({ page }) => {
  await fillNewCard(
    page,
    'Colours?',
    ['black', 'white', 'blue', 'yellow'].map((colour) => `$\\color{${colour}}{\\blacksquare\\blacksquare}$`).join(' '),
  );
  await enableMarkdown(page);
  await expect(page.locator('[data-formula]:has(math)')).toHaveCount(4);
  for (const [index, colour] of ['black', 'white', 'light-dark(#000,#fff)'].entries()) {
    await chooseImage(page, svgFile('width="300" height="80"', colour));
    await expect(page.getByRole('list', { name: 'Preview' }).locator('img')).toHaveCount(index + 1);
  }
  await saveCard(page);
  for (const colorScheme of ['dark', 'light'] as const) {
    await page.emulateMedia({ colorScheme });
    const parts = (await openOwnCard(page, 'Colours?')).locator('math, [data-backdrop] img');
    await expect(parts).toHaveCount(7);
    for (const part of await parts.all()) expect(await contrastIn(part)).toBeGreaterThanOrEqual(4.5);
  }
});

test('a long screenshot keeps its width, and is shown as wide as its card', async ({ page }) => {
  await fillNewCard(page, 'Which page?', '');
  const encoded = await page.evaluate(
    () =>
      Object.assign(document.createElement('canvas'), { width: 1080, height: 12_000 })
        .toDataURL('image/jpeg')
        .split(',')[1] ?? '',
  );
  const jpeg = Buffer.from(encoded, 'base64');
  const exif = Buffer.from('ffe100224578696600004d4d002a00000008000101120003000000010001000000000000', 'hex');
  await chooseImage(page, {
    name: 'page.jpg',
    mimeType: 'image/jpeg',
    buffer: Buffer.concat([jpeg.subarray(0, 2), exif, jpeg.subarray(2)]),
  });
  const picture = page.getByRole('list', { name: 'Preview' }).locator('img');
  await expect(picture).toHaveJSProperty('naturalWidth', 1080);
  await expect.poll(async () => (await picture.boundingBox())?.width).toBeGreaterThan(250);
});

test('Hebrew runs from the right, and the search finds words inside Chinese, Japanese and Hebrew ones', async ({
  page,
}) => {
  await importRows(
    page,
    '为什么Raft多数派可以避免脑裂问题？\t一\nリーダーはハートビートを送るか？\t二\nמהו הָאַלְגּוֹרִיתְם?\tשלוש',
  );
  // Consecutive searches find different cards, so an old result can't pass for the new one.
  const searches = { 脑裂: '为什么', ハートビート: 'リーダー', 'Raft 脑裂': '为什么', אלגוריתם: 'מהו' };
  for (const [path, result] of [
    ['search/', page.getByRole('list', { name: 'Results' }).getByRole('link').first()],
    ['cards/', page.getByRole('list', { name: 'Cards' })],
  ] as const) {
    await open(page, `${path}?q=אלגוריתם`);
    await expect(result).toContainText('מהו');
    for (const [word, found] of Object.entries(searches)) {
      await page.getByRole('searchbox').fill(word);
      await expect(result).toContainText(found);
    }
  }

  await fillNewCard(page, 'Paxos הוא אלגוריתם הסכמה', '| שם | ערך |\n|-|-|\n| Raft | שלוש |');
  await enableMarkdown(page);
  await saveCard(page);
  const card = await openOwnCard(page, 'Paxos');
  await expect(card.getByText('Paxos הוא')).toHaveCSS('direction', 'rtl');
  const leftOf = async (name: string) => (await card.getByText(name, { exact: true }).boundingBox())?.x ?? NaN;
  expect(await leftOf('שם')).toBeGreaterThan(await leftOf('ערך'));
});

test('a conflict shows both versions formatted, with the difference marked', async ({ page }) => {
  const file = (answer: string) => `#separator:tab\n#html:true\nQuorum?\tA <b>majority</b> of ${answer}`;
  await importRows(page, file('nodes'));
  await openOwnCard(page, 'Quorum?');
  await buttonNamed(page, 'Edit').tap();
  await cardSideField(page, 'Answer').fill('A **majority** of the voters');
  await saveCard(page);
  await previewRows(page, file('the servers'));
  await page.getByRole('radio', { name: 'Yes, update those cards' }).check();
  const choice = page.getByRole('group', { name: 'Quorum?' });
  await expect(choice.locator('strong', { hasText: 'majority' })).toHaveCount(2);
  await expect(choice.locator('mark')).toHaveText(['voters', 'servers']);
  expect(await findHorizontalOverflow(page)).toEqual([]);
});

/** The lines that are drawn below, above or around the marks of gaps and differences, or around what they hold. */
const linesAtMarks = (page: Page): Promise<readonly string[]> =>
  page.locator('main :is([data-formula], [data-differs], b), main [data-formula] *').evaluateAll((parts) =>
    parts.flatMap((part) => {
      const { textDecorationLine, borderStyle } = getComputedStyle(part);
      return [textDecorationLine, borderStyle].filter((line) => line !== 'none');
    }),
  );

test('the mark of a gap draws no line that could be read as a part of a symbol', async ({ page }) => {
  await importRows(
    page,
    '#html:true\n{{c1::\\(R + W &gt; N\\)}}, \\(a {{c1::+}} b^{{c1::2}}\\), {{c1::x &lt; y}}, <code>{{c1::&gt;}}</code>\t',
  );
  await openReview(page);
  await showAnswer(page);
  await expect(page.locator('main math [data-gap]')).toHaveText(['+', '2']);
  expect(await linesAtMarks(page)).toEqual([]);
});

test('code that is not marked is set as code, breaks between its names, and keeps clear of Edit', async ({ page }) => {
  const name = 'config/environments/development.rb';
  await importRows(page, `Which of config/environments/production.rb and its siblings is read at home?\tvi ${name}`);
  await open(page, 'cards/cram/?from=mine');
  await buttonNamed(page, 'Show answer').tap();
  const answer = page.getByText(`vi ${name}`);
  await expect(answer).toBeVisible();
  const brokenWords = await page.getByRole('group', { name: 'Card' }).evaluate((card) => {
    const texts = document.createTreeWalker(card, NodeFilter.SHOW_TEXT);
    const broken: string[] = [];
    for (let text = texts.nextNode(); text; text = texts.nextNode()) {
      for (const { 0: word, index } of text.textContent!.matchAll(/\w+/g)) {
        const range = new Range();
        range.setStart(text, index);
        range.setEnd(text, index + word.length);
        if (new Set(Array.from(range.getClientRects(), ({ top }) => top)).size > 1) broken.push(word);
      }
    }
    return broken;
  });
  expect(brokenWords).toEqual([]);
  await expect(answer).toHaveCSS('font-family', /mono/);
  const words = await answer.boundingBox();
  const edit = await buttonNamed(page, 'Edit').boundingBox();
  expect(edit!.y - words!.y - words!.height).toBeGreaterThan(12);
});

test('an answer that starts with a large number and a full stop has room for that number', async ({ page }) => {
  await fillNewCard(page, 'Millimetres in a kilometre?', '1000000. That’s a million.');
  await enableMarkdown(page);
  await saveCard(page);
  const list = (await openOwnCard(page, 'Millimetres')).locator('ol[start="1000000"]');
  const roomLeft = await list.evaluate((element) => {
    const { fontSize, fontFamily, paddingLeft } = getComputedStyle(element);
    const context = new OffscreenCanvas(1, 1).getContext('2d')!;
    context.font = `${fontSize} ${fontFamily}`;
    return Number.parseFloat(paddingLeft) - context.measureText('1000000. ').width;
  });
  expect(Math.round(roomLeft)).toBeGreaterThanOrEqual(0);
});
