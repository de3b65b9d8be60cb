/** The browser is the judge of HTML: a card has the lines, the indents and the list markers that its note has there. */
import { expect, type Page, test } from '@playwright/test';
import { parseCardStylesheet } from '#study/card-files/css-rules.ts';
import { parseHtmlSide, unifyMarkup } from '#study/card-files/sides.ts';
import { emptyCardText } from '#content/own-cards/own-card.ts';
import { openLineReader } from '#tests/e2e/support/rendered-lines.ts';
import { NOTE_STYLES, randomNotes } from '../support/random-notes.ts';

test.use({ deviceScaleFactor: 1, isMobile: false });

/** A list whose items are all empty is stored like the typed answer "1.", so a card shows its markers as text. */
const EMPTY_LIST = /(?:^|\n\n)(?:(?:\d+[.)]|[-*+])\s*?)+(?:\n\n|$)/;

/** Makes a line with a lone marker the same whether it's drawn or typed. The indents go too, because they're relative to it. */
const flattenMarkers = (lines: string): string =>
  lines
    .replaceAll(/^ +/gm, '')
    .replaceAll(/^⟨?(\d+)[.)]⟩?$/gm, '$1.')
    .replaceAll(/^(?:⟨[•◦▪]⟩|[-*+])$/gm, '-');

/** The shortest notes whose cards differ from them, and the lines of all notes. */
async function judge(page: Page, notes: readonly string[], css: string) {
  const linesOf = await openLineReader(page);
  const styling = { sheets: [parseCardStylesheet(css)], outer: [new Set(['div', '.card']), new Set(['div', '#qa'])] };
  const cards = await Promise.all(
    notes.map(async (html) => {
      const { markup, texts } = unifyMarkup([await parseHtmlSide(html, async () => undefined, styling)]);
      return { text: { ...emptyCardText, markup, prompt: texts[0]!.text } };
    }),
  );
  const ofNotes = await linesOf(notes.map((html) => ({ html, css })));
  const ofCards = await linesOf(cards);
  const differing = notes
    .map((html, at) => ({ html, stored: cards[at]!.text.prompt, note: ofNotes[at], card: ofCards[at] }))
    .filter(({ stored, note = '', card = '' }) =>
      EMPTY_LIST.test(stored) ? flattenMarkers(note) !== flattenMarkers(card) : note !== card,
    )
    .sort((one, other) => one.html.length - other.html.length);
  return { ofNotes, differing: { count: differing.length, shortest: differing.slice(0, 8) } };
}

const none = { count: 0, shortest: [] };

test('random notes give cards with the same lines, indents and markers', async ({ page }) => {
  const { differing } = await judge(page, randomNotes(1, 600), NOTE_STYLES);
  expect(differing).toEqual(none);
});

test('indents, letters and the styles of a note type are drawn, and reach the card', async ({ page }) => {
  const notes = {
    '<b>Under</b><div>spec:</div><div>&nbsp; replicas: 3</div>': 'Under\nspec:\n  replicas: 3',
    'Which?<ol type=A><li>one<li hidden>two<li><b>three<li>four</ol>':
      'Which?\n    ⟨A.⟩\n    one\n    ⟨B.⟩\n    three\n    ⟨C.⟩\n    four',
    'if a &gt; b:\n  stop': 'if a > b:\n  stop',
    '&nbsp; a<br>&nbsp; &nbsp; b<br>c': '  a\n    b\nc',
    '<dl><dt>Lease<dd>A lock that expires</dl>': 'Lease\n    A lock that expires',
  };
  const { ofNotes, differing } = await judge(page, Object.keys(notes), '.card { white-space: pre-wrap }');
  expect(ofNotes).toEqual(Object.values(notes));
  expect(differing).toEqual(none);
});
