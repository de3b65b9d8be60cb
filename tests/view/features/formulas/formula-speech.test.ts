import { expect, test } from 'vitest';
import { texToSpeech } from '#view/features/formulas/formula-speech.ts';

test.each([
  ['2f+1', '2 f plus 1'],
  ['R + W > N', 'R plus W greater than N'],
  ['2^n \\le x_{i}', '2 to the power of n at most x sub i'],
  ['\\left\\lfloor \\frac{n+1}{2} \\right\\rfloor', 'floor of open bracket n plus 1 close bracket over 2 ,'],
  ['99.9\\% \\text{ up-time} % a comment', '99.9 percent up-time'],
  ['\\color{blue}{\\alpha} \\log n', 'alpha log n'],
  ['a} {b \\frac', 'a b over'],
])('%s is spoken as “%s”', (tex, expectedSpeech) => {
  expect(texToSpeech(tex)).toBe(expectedSpeech);
});

test('a very deeply nested formula can still be spoken', () => {
  expect(texToSpeech(`${'{'.repeat(20_000)}x${'}'.repeat(20_000)}`)).toBe('x');
});
