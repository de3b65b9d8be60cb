import fc from 'fast-check';
import { expect, test } from 'vitest';
import { ownCardId } from '#content/own-cards/own-card-id.ts';
import { type CardText, emptyCardText, listPromptVariants } from '#content/own-cards/own-card.ts';
import { exportCards } from '#device/services/cards/card-export.ts';
import { readFileText } from '#device/services/cards/card-file-text.ts';
import { readGuessedTableCards } from '#tests/support/card-files.ts';
import { unwrapValue } from '#tests/support/stores.ts';

const signs = ['=', '+', '-', '@', '＝', ';', '|', '"', "'", '#', '<', '&', '::', '\\', 'é', '😀', 'word'];
const markup = ['<b>', '</b>', '<br>', '&amp;', '[sound:a.mp3]', '`', '```\n', '\n```', '```sh\n', '{{c1::', '}}'];
const joined = (pieces: readonly string[]) =>
  fc.array(fc.constantFrom(...pieces), { minLength: 1, maxLength: 12 }).map((some) => some.join('').trim() || 'x');
const gaps = [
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
const unseen = [' ', '  ', '\u00a0', '\t', '\n', '\n\n\n', '\r', '\u0001', '\u0085', '\u2028', '\uFEFF', '\uFFFD'];
const names = ['Question', 'Answer', 'Frage', 'Antwort', 'Term', 'Definition', 'a', 'b'];
const side = fc.oneof(
  { weight: 4, arbitrary: joined([...signs, ...markup, ...gaps, ...unseen, ...names, ',', '?']) },
  { weight: 1, arbitrary: fc.constantFrom(...names) },
);
const hasGaps = ({ prompt }: Pick<CardText, 'prompt'>) => listPromptVariants(prompt)[0] !== 'front';
const texts = fc.array(
  fc
    .record({
      prompt: side,
      answer: fc.option(side, { nil: '' }),
      isReversed: fc.boolean(),
      tags: fc.uniqueArray(joined(signs), { maxLength: 3 }),
      concept: fc.constantFrom('', 'lease'),
    })
    .map((text): CardText => ({
      ...emptyCardText,
      ...text,
      answer: hasGaps(text) ? text.answer : text.answer || 'x',
      isReversed: text.isReversed && !hasGaps(text),
    })),
  { minLength: 1, maxLength: 4 },
);
const fileOf = (some: readonly CardText[]) =>
  exportCards(
    some.map((text, index) => ({ id: ownCardId(`key${index}`, 'front'), text, concept: '', module: '' })),
    new Map(),
  ).buildText(new Map());
const runs = { seed: 1, numRuns: 1000 };

async function readBack(file: string) {
  const { text } = await unwrapValue(readFileText(new File([file], 'cards.txt')));
  return (await readGuessedTableCards(text)).cards.map((card) => card.text);
}

test.each([
  ['names of columns', { prompt: 'Frage', answer: 'Antwort' }],
  ['an unclosed gap, asked both ways', { prompt: 'Is {{c1:: enough?', answer: 'No', isReversed: true }],
  ['the mark of a hidden picture', { prompt: 'What is ::image-occlusion: for?', answer: 'Pictures' }],
  ['control characters', { prompt: 'Which bytes?', answer: '\u0001\u0002\u0003' }],
  ['a replacement character', { prompt: 'What is \uFFFD?', answer: 'Café' }],
])('a card with %s comes back from a shared file', async (_, sides) => {
  const text = { ...emptyCardText, ...sides };
  expect(await readBack(fileOf([text]))).toEqual([text]);
});

test('any text comes back from a shared file exactly as it was', async () => {
  const comesBack = async (some: CardText[]) => {
    expect(await readBack(fileOf(some))).toEqual(some);
  };
  await fc.assert(fc.asyncProperty(texts, comesBack), runs);
});

test('any formatted text comes back from a shared file with the same Markdown', async () => {
  const marks = joined(['**', '*', '~~', '$', '$$', '\n- ', '\n| a | b |\n|-|-|\n', '[a](https://a.example)', 'word']);
  await fc.assert(
    fc.asyncProperty(texts, marks, async (some, added) => {
      const formatted = some.map((text): CardText => ({
        ...text,
        markup: 'markdown',
        prompt: `*a* ${added}${text.prompt}`,
      }));
      expect(await readBack(fileOf(formatted))).toEqual(formatted);
    }),
    { ...runs, numRuns: 300 },
  );
});

test('no cell starts a formula, at whichever separator a spreadsheet splits the file', () => {
  const isHarmless = (some: CardText[]) => !/[\t\n;,|][ "]*[=+\-@＝]/.test(fileOf(some));
  fc.assert(fc.property(texts, isHarmless), runs);
});

test('Anki gets code as HTML, and note types only if a card needs one', () => {
  const plain = { ...emptyCardText, prompt: 'Is `a<b`?', answer: '=1\nyes' };
  expect(fileOf([plain]).split('\n').slice(6)).toEqual([
    'quorum-own.key0\tQuorum\tIs <code>a&lt;b</code>?\t&#61;1<br>yes\t',
    '',
  ]);
  expect(fileOf([plain])).toContain('#notetype:Basic\n');
  expect(fileOf([{ ...plain, prompt: '{{c1::a}}' }])).toMatch(/#notetype column:6\n.*\tCloze\n$/s);
});
