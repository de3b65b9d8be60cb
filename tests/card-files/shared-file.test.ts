import fc from 'fast-check';
import { expect, test } from 'vitest';
import { noteOf } from '#card-files/own-note.ts';
import { sharedFile } from '#card-files/shared-file.ts';
import { type CardText, emptyCardText } from '#content/own-card.ts';
import { cardsIn } from '#tests/support/card-files.ts';

const signs = ['=', '+', '-', '@', '＝', ';', '|', '"', "'", '#', '<', '&', '::', '\\', 'é', '😀', 'word'];
const markup = ['<b>', '</b>', '<br>', '&amp;', '[sound:a.mp3]', '`', '```\n', '\n```', '```sh\n', '{{c1::', '}}'];
const joined = (pieces: readonly string[]) =>
  fc.array(fc.constantFrom(...pieces), { minLength: 1, maxLength: 12 }).map((some) => some.join('').trim() || 'x');
const side = joined([...signs, ...markup, ',', ' ', '  ', '\u00a0', '\t', '\n', '\n\n\n', 'Question', 'Answer']);
const texts = fc.array(
  fc
    .record({
      prompt: side,
      answer: side,
      isReversed: fc.boolean(),
      tags: fc.uniqueArray(joined(signs), { maxLength: 3 }),
      concept: fc.constantFrom('', 'lease'),
    })
    .map((text): CardText => ({
      ...emptyCardText,
      ...text,
      isReversed: text.isReversed && !text.prompt.includes('{{c'),
    })),
  { minLength: 1, maxLength: 4 },
);
const fileOf = (some: readonly CardText[]) => sharedFile(some.map((text, index) => noteOf(`key${index}`, text)));
const runs = { seed: 1, numRuns: 1000 };

test('any text comes back from a shared file exactly as it was', async () => {
  const comesBack = async (some: CardText[]) => {
    expect((await cardsIn(fileOf(some))).cards.map(({ text }) => text)).toEqual(some);
  };
  await fc.assert(fc.asyncProperty(texts, comesBack), runs);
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
