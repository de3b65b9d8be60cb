import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { findClozeNumbers, fillClozes, parseClozes } from '#content/own-cards/clozes.ts';
import { type CardVariant, ownCardId } from '#content/own-cards/own-card-id.ts';
import { buildCardSides } from '#content/own-cards/own-card-sides.ts';
import { emptyCardText } from '#content/own-cards/own-card.ts';

/** Formats a card's prompt, with its cloze in square brackets and its code in angle brackets. */
function formatPrompt(prompt: string, variant: CardVariant, isRevealed = false, answer = ''): string {
  const card = { id: ownCardId('key', variant), text: { ...emptyCardText, prompt, answer } };
  return buildCardSides(card, isRevealed)
    .prompt.map(({ kind, runs }) => {
      const content = runs.map(({ text, isCloze }) => (isCloze ? `[${text}]` : text)).join('');
      return kind === 'text' ? content : `<${kind} ${content}>`;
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
])('%j has the cloze numbers %j', (text, clozeNumbers) => {
  expect(findClozeNumbers(text)).toEqual(clozeNumbers);
});

test('a card hides only the clozes with its number, and shows the hint in their place', () => {
  const text = '{{c1::Oslo::a city}} is in {{c2::Norway, {{c3::Europe}}}}';
  expect(formatPrompt(text, 1)).toBe('[a city] is in Norway, Europe');
  expect(formatPrompt(text, 2)).toBe('Oslo is in [ ]');
  expect(formatPrompt(text, 3)).toBe('Oslo is in Norway, [ ]');
  expect(formatPrompt(text, 2, true)).toBe('Oslo is in [Norway, Europe]');
});

test('a reversed card uses the answer as its prompt', () => {
  expect(formatPrompt('Hund', 'back', false, 'dog')).toBe('dog');
});

test('plain text supports code and clozes, including a cloze inside code, but no other syntax', () => {
  expect(formatPrompt('Run `ls {{c1::-la}}` or\n```sh\n  {{c1::dir}}\n```\nthen', 1, true)).toBe(
    'Run <code ls [-la]> or<block   [dir]>then',
  );
  const plainText = 'a * b * c <b>&amp;</b> [x](https://example.org) {{name}}';
  expect(formatPrompt(plainText, 'front')).toBe(plainText);
});

test('text without a complete cloze keeps every character', async () => {
  const arbitraryFragments = fc.array(fc.constantFrom('{{c1::', '{{', '::', '}', 'a', ' ', '\n'), { maxLength: 30 });
  await fc.assert(
    fc.property(arbitraryFragments, (fragments) => {
      const text = fragments.join('').replaceAll(/\}+/g, '}');
      expect(fillClozes(parseClozes(text))).toBe(text);
    }),
    { seed: 1 },
  );
});
