import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { ownCardId } from '#content/own-cards/own-card-id.ts';
import { type CardText, emptyCardText, listPromptVariants } from '#content/own-cards/own-card.ts';
import { exportCards } from '#optional/card-files/services/card-export.ts';
import { readFileText } from '#optional/card-files/services/card-file-text.ts';
import {
  exportToTable,
  readCardFileText,
  readGuessedTableCards,
} from '#tests/optional/card-files/support/card-files.ts';
import { replayCardRow, buildNextEvent } from '#tests/support/histories.ts';
import { unwrapValue } from '#tests/support/stores.ts';

const specialTokens = ['=', '+', '-', '@', '＝', ';', '|', '"', "'", '#', '<', '&', '::', '\\', 'é', '😀', 'word'];
const markupTokens = [
  '<b>',
  '</b>',
  '<br>',
  '&amp;',
  '[sound:a.mp3]',
  '`',
  '```\n',
  '\n```',
  '```sh\n',
  '{{c1::',
  '}}',
];
/** Generates non-empty, trimmed strings by concatenating random tokens. */
const stringsFrom = (tokens: readonly string[]) =>
  fc
    .array(fc.constantFrom(...tokens), { minLength: 1, maxLength: 12 })
    .map((chosenTokens) => chosenTokens.join('').trim() || 'x');
const clozeTokens = [
  '{{c2::a}}',
  '{{c1,3::b::hint}}',
  '{{c0::}}',
  '{{c1000::',
  '{',
  '}',
  ':',
  '::image-occlusion:',
  '<!-- -->',
];
const invisibleTokens = [
  ' ',
  '  ',
  '\u00a0',
  '\t',
  '\n',
  '\n\n\n',
  '\r',
  '\u0001',
  '\u0085',
  '\u2028',
  '\uFEFF',
  '\uFFFD',
];
/** Includes words that the importer could mistake for column headers. */
const headerWords = ['Question', 'Answer', 'Frage', 'Antwort', 'Term', 'Definition', 'a', 'b'];
const sideTexts = fc.oneof(
  {
    weight: 4,
    arbitrary: stringsFrom([
      ...specialTokens,
      ...markupTokens,
      ...clozeTokens,
      ...invisibleTokens,
      ...headerWords,
      ',',
      '?',
    ]),
  },
  { weight: 1, arbitrary: fc.constantFrom(...headerWords) },
);
const hasCloze = ({ prompt }: Pick<CardText, 'prompt'>) => listPromptVariants(prompt)[0] !== 'front';
const cardTextLists = fc.array(
  fc
    .record({
      prompt: sideTexts,
      answer: fc.option(sideTexts, { nil: '' }),
      isReversed: fc.boolean(),
      tags: fc.uniqueArray(stringsFrom(specialTokens), { maxLength: 3 }),
      concept: fc.constantFrom('', 'lease'),
    })
    .map((text): CardText => ({
      ...emptyCardText,
      ...text,
      answer: hasCloze(text) ? text.answer : text.answer || 'x',
      isReversed: text.isReversed && !hasCloze(text),
    })),
  { minLength: 1, maxLength: 4 },
);
const toCards = (cardTexts: readonly CardText[]) =>
  cardTexts.map((text, index) => ({ id: ownCardId(`key${index}`, 'front'), text, concept: '', module: '' }));
const exportToText = (cardTexts: readonly CardText[]) => exportToTable(toCards(cardTexts), new Map());
const runOptions = { seed: 1, numRuns: 1000 };

async function importCardTexts(file: string) {
  const text = await unwrapValue(readFileText(new File([file], 'cards.txt')));
  const { cards } = await readGuessedTableCards(text);
  // The export groups the cards by note type.
  return cards.toSorted((a, b) => a.identity.localeCompare(b.identity)).map((card) => card.text);
}

test.each([
  ['names of columns', { prompt: 'Frage', answer: 'Antwort' }],
  ['an unclosed gap, asked both ways', { prompt: 'Is {{c1:: enough?', answer: 'No', isReversed: true }],
  ['the mark of a hidden picture', { prompt: 'What is ::image-occlusion: for?', answer: 'Pictures' }],
  ['control characters', { prompt: 'Which bytes?', answer: '\u0001\u0002\u0003' }],
  ['a replacement character', { prompt: 'What is \uFFFD?', answer: 'Café' }],
])('a card with %s survives an export and re-import', async (_, sides) => {
  const text = { ...emptyCardText, ...sides };
  expect(await importCardTexts(exportToText([text]))).toEqual([text]);
});

test('any plain text survives an export and re-import unchanged', async () => {
  const expectRoundTrip = async (cardTexts: CardText[]) => {
    expect(await importCardTexts(exportToText(cardTexts))).toEqual(cardTexts);
  };
  await fc.assert(fc.property(cardTextLists, expectRoundTrip), runOptions);
});

test('any formatted text has the same Markdown after an export and re-import', async () => {
  const markdownSnippets = stringsFrom([
    '**',
    '*',
    '~~',
    '$',
    '$$',
    '\n- ',
    '\n| a | b |\n|-|-|\n',
    '[a](https://a.example)',
    'word',
  ]);
  await fc.assert(
    fc.property(cardTextLists, markdownSnippets, async (cardTexts, snippet) => {
      const formattedTexts = cardTexts.map((text): CardText => ({
        ...text,
        markup: 'markdown',
        prompt: `*a* ${snippet}${text.prompt}`,
      }));
      expect(await importCardTexts(exportToText(formattedTexts))).toEqual(formattedTexts);
    }),
    { ...runOptions, numRuns: 300 },
  );
});

test('no cell starts a spreadsheet formula, whichever separator the file is split on', async () => {
  // Looks for a separator, then any spaces or quotes, then a character that starts a formula.
  const hasNoFormulaCell = (cardTexts: CardText[]) => !/[\t\n;,|][ "]*[=+\-@＝]/.test(exportToText(cardTexts));
  await fc.assert(fc.property(cardTextLists, hasNoFormulaCell), runOptions);
});

const basicCard = { ...emptyCardText, prompt: 'Is `a<b`?', answer: '=1\nyes' };
const reversedCard = { ...emptyCardText, prompt: 'Owl', answer: 'Hibou', isReversed: true };
const clozeCard = { ...emptyCardText, prompt: '{{c1::a}} {{c3::b}}' };

/** Exports each text in the deck with the same index. */
const exportDecks = (cardTexts: readonly CardText[], ...decks: string[]) =>
  exportCards(
    toCards(cardTexts),
    new Map(),
    new Map(decks.map((deck, index) => [ownCardId(`key${index}`, 'front'), deck])),
  );

test('each note type has its own file, whose headers let Anki ask for the type and preset it to keep existing notes', () => {
  const buildFile = (type: string, row: string) => ({
    type,
    name: `Birds - ${type}.txt`,
    text: `#separator:tab\n#html:true\n#notetype:${type}\n#if matches:keep current\n#quorum files:Basic=key0/Basic (and reversed card)=key1/Cloze=key2\n#guid column:1\n#deck column:2\n#tags column:5\n${row}\n`,
  });
  expect(exportDecks([basicCard, reversedCard, clozeCard], 'Birds', 'Birds', 'Birds').buildFiles(new Map())).toEqual([
    buildFile('Basic', 'quorum-own.key0\tBirds\tIs <code>a&lt;b</code>?\t&#61;1<br>yes\t'),
    buildFile('Basic (and reversed card)', 'quorum-own.key1\tBirds\tOwl\tHibou\t'),
    buildFile('Cloze', 'quorum-own.key2\tBirds\t{{c1::a}} {{c3::b}}\t\t'),
  ]);
});

test.each([
  ['Garden birds', 'Garden birds.txt', 'Garden birds', 'Garden birds'],
  ['TCP/IP: "why"?', 'TCP IP why.txt', '"TCP/IP: ""why""?"', 'TCP/IP: "why"?'],
  ['-ar, -er', '-ar, -er.txt', "'-ar,' -er", '-ar, -er'],
  ['.NET :: Cafe\u0301:', 'NET Cafe\u0301.txt', '.NET::Caf\u00e9', '.NET: Caf\u00e9'],
  ['2024', '2024.txt', 'Deck 2024', 'Deck 2024'],
  [':', 'quorum-cards.txt', 'Quorum', ''],
  ['Quorum', 'quorum-cards.txt', 'Quorum', ''],
])('the deck %j is saved as %j, with the cell %j, and imported as %j', async (deck, fileName, cell, importedName) => {
  const { name, buildFiles } = exportDecks([basicCard], deck);
  const { text } = buildFiles(new Map())[0]!;
  const { declaredName, cards, remarks } = await unwrapValue(readCardFileText(text, name));
  expect([name, text.split('\t')[1], declaredName]).toEqual([fileName, cell, importedName]);
  expect([cards.map((card) => card.text), remarks]).toEqual([[basicCard], []]);
});

test('an export of several decks keeps each card’s deck, and is named after none of them', () => {
  const { name, buildFiles } = exportDecks([basicCard, basicCard], 'Birds', 'Trees');
  expect(name).toBe('quorum-cards.txt');
  expect(buildFiles(new Map())[0]?.text).toMatch(/key0\tBirds\t.*key1\tTrees\t/s);
});

test.each([
  [reversedCard, ['front', 'back'], 'quorum::suspended'],
  [reversedCard, ['back'], 'quorum::suspended-card-2'],
  [clozeCard, [3], 'quorum::suspended-card-3'],
] as const)('suspended cards are tagged, and an import removes the tag again (%#)', async (text, variants, tag) => {
  const rows = variants.map((variant) => {
    const card = ownCardId('key0', variant);
    return [card, replayCardRow([buildNextEvent([], 'a', { kind: 'cardSuspended', card }, 0)], card)!] as const;
  });
  const file = exportToTable(toCards([text]), new Map(rows));
  expect(file.trimEnd().split('\t').at(-1)).toBe(tag);
  expect(await importCardTexts(file)).toEqual([text]);
});
