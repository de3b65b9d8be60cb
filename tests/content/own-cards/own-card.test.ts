import fc from 'fast-check';
import { expect, test } from 'vitest';
import { findClozeNumbers, fillClozes, parseClozes } from '#content/own-cards/clozes.ts';
import { type CardVariant, ownCardId } from '#content/own-cards/own-card-id.ts';
import { buildCardSides } from '#content/own-cards/own-card-sides.ts';
import { emptyCardText } from '#content/own-cards/own-card.ts';

/** The question of a card, with its gap in square brackets and its code in angle brackets. */
function asked(prompt: string, part: CardVariant, isShown = false, answer = ''): string {
  const card = { id: ownCardId('key', part), text: { ...emptyCardText, prompt, answer } };
  return buildCardSides(card, isShown)
    .prompt.map(({ kind, runs }) => {
      const words = runs.map(({ text, isCloze }) => (isCloze ? `[${text}]` : text)).join('');
      return kind === 'text' ? words : `<${kind} ${words}>`;
    })
    .join('');
}

test.each([
  ['{{c1::a}} {{c1::b}}', [1]],
  ['{{c3::a}} {{c1::b}}', [1, 3]],
  ['{{c0::a}}', []],
  ['{{c1,2::a}}', [1, 2]],
  ['{{c1::a {{c2::b}}\nc}}', [1, 2]],
  ['{{c1::never closed', []],
  ['{{ .Values.name }}', []],
])('%j gives the cards %j', (text, numbers) => {
  expect(findClozeNumbers(text)).toEqual(numbers);
});

test('a card hides only the gaps of its number, and shows a hint in place of the words', () => {
  const text = '{{c1::Oslo::a city}} is in {{c2::Norway, {{c3::Europe}}}}';
  expect(asked(text, 1)).toBe('[a city] is in Norway, Europe');
  expect(asked(text, 2)).toBe('Oslo is in [ ]');
  expect(asked(text, 3)).toBe('Oslo is in Norway, [ ]');
  expect(asked(text, 2, true)).toBe('Oslo is in [Norway, Europe]');
});

test('a reversed card asks the answer', () => {
  expect(asked('Hund', 'back', false, 'dog')).toBe('dog');
});

test('code can hold a gap, and nothing else in a text has a meaning', () => {
  expect(asked('Run `ls {{c1::-la}}` or\n```sh\n  {{c1::dir}}\n```\nthen', 1, true)).toBe(
    'Run <code ls [-la]> or<block   [dir]>then',
  );
  const plain = 'a * b * c <b>&amp;</b> [x](https://example.org) {{name}}';
  expect(asked(plain, 'front')).toBe(plain);
});

test('a text without a closed gap keeps every character', () => {
  const pieces = fc.array(fc.constantFrom('{{c1::', '{{', '::', '}', 'a', ' ', '\n'), { maxLength: 30 });
  fc.assert(
    fc.property(pieces, (parts) => {
      const text = parts.join('').replaceAll(/\}+/g, '}');
      expect(fillClozes(parseClozes(text))).toBe(text);
    }),
    { seed: 1 },
  );
});
