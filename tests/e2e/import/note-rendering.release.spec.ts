/**
 * Uses the browser as the oracle for HTML import: a card must have the same lines, indents and list markers as its Anki
 * note has when the browser renders it.
 */
import { expect, type Page, test } from '@playwright/test';
import { parseCardStylesheet } from '#optional/card-files/rules/html/css-rules.ts';
import { parseHtmlSide, unifyMarkup } from '#optional/card-files/rules/sides/sides.ts';
import { emptyCardText } from '#content/own-cards/own-card.ts';
import { openLineReader } from '#tests/e2e/support/rendered-lines.ts';
import { NOTE_STYLES, randomNotes } from '../support/random-notes.ts';

test.use({ deviceScaleFactor: 1, isMobile: false });

/** A list whose items are all empty is stored like the typed answer "1.", so a card shows its markers as text. */
const EMPTY_LIST_PATTERN = /(?:^|\n\n)(?:(?:\d+[.)]|[-*+])\s*?)+(?:\n\n|$)/;

/**
 * Normalises lines that only hold a list marker, so that a rendered marker (shown as `⟨1.⟩`) equals a typed one.
 * Indents are removed too, because they're relative to the marker.
 */
const flattenMarkers = (lines: string): string =>
  lines
    .replaceAll(/^ +/gm, '')
    .replaceAll(/^⟨?(\d+)[.)]⟩?$/gm, '$1.')
    .replaceAll(/^(?:⟨[•◦▪]⟩|[-*+])$/gm, '-');

/**
 * Imports each note as a card and renders both. Returns every note's lines (`noteLines`), and the count and shortest
 * examples of the notes whose cards differ (`mismatches`).
 */
async function compareNotesWithCards(page: Page, notes: readonly string[], css: string) {
  const readLines = await openLineReader(page);
  const styling = { sheets: [parseCardStylesheet(css)], outer: [new Set(['div', '.card']), new Set(['div', '#qa'])] };
  const cards = await Promise.all(
    notes.map(async (html) => {
      const { markup, texts } = unifyMarkup([await parseHtmlSide(html, async () => undefined, styling)]);
      return { text: { ...emptyCardText, markup, prompt: texts[0]!.text } };
    }),
  );
  const noteLines = await readLines(notes.map((html) => ({ html, css })));
  const cardLines = await readLines(cards);
  const mismatches = notes
    .map((html, index) => ({ html, stored: cards[index]!.text.prompt, note: noteLines[index], card: cardLines[index] }))
    .filter(({ stored, note = '', card = '' }) =>
      EMPTY_LIST_PATTERN.test(stored) ? flattenMarkers(note) !== flattenMarkers(card) : note !== card,
    )
    .sort((a, b) => a.html.length - b.html.length);
  return { noteLines, mismatches: { count: mismatches.length, shortest: mismatches.slice(0, 8) } };
}

const noMismatches = { count: 0, shortest: [] };

test('random notes give cards with the same lines, indents and markers', async ({ page }) => {
  const { mismatches } = await compareNotesWithCards(page, await randomNotes(1, 600), NOTE_STYLES);
  expect(mismatches).toEqual(noMismatches);
});

test('indents, lettered lists and a note type’s styles render as expected, and carry over to the card', async ({
  page,
}) => {
  const expectedLinesByNote = {
    '<b>Under</b><div>spec:</div><div>&nbsp; replicas: 3</div>': 'Under\nspec:\n  replicas: 3',
    'Which?<ol type=A><li>one<li hidden>two<li><b>three<li>four</ol>':
      'Which?\n    ⟨A.⟩\n    one\n    ⟨B.⟩\n    three\n    ⟨C.⟩\n    four',
    'if a &gt; b:\n  stop': 'if a > b:\n  stop',
    '&nbsp; a<br>&nbsp; &nbsp; b<br>c': '  a\n    b\nc',
    '<dl><dt>Lease<dd>A lock that expires</dl>': 'Lease\n    A lock that expires',
  };
  const { noteLines, mismatches } = await compareNotesWithCards(
    page,
    Object.keys(expectedLinesByNote),
    '.card { white-space: pre-wrap }',
  );
  expect(noteLines).toEqual(Object.values(expectedLinesByNote));
  expect(mismatches).toEqual(noMismatches);
});
