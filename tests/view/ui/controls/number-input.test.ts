import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { describeAmbiguousNumber, formatNumberInput, parseNumberInput } from '#view/ui/controls/number-input.ts';

test.each([
  ['3', 3],
  [' 0.5 ', 0.5],
  ['0,5', 0.5],
  ['-2', -2],
  // U+2212 is the typographic minus sign.
  ['\u22122', -2],
  ['.25', 0.25],
  ['1,000', 1000],
  ['12,345.5', 12345.5],
  ['1 000 000', 1_000_000],
  ['2e3', 2000],
])('%j is read as the number %d', (input, value) => {
  expect(parseNumberInput(input, { locale: 'en' })).toBe(value);
});

test.each(['', 'three', '1.2.3', '--1', '5 ms', '1,2,3', 'Infinity'])('%j is not a number', (input) => {
  expect(parseNumberInput(input)).toBeUndefined();
});

test.each([
  // Full-width, Arabic-Indic, Persian, Devanagari and Thai digits.
  '１８００',
  '١٨٠٠',
  '۱۸۰۰',
  '१८००',
  '๑๘๐๐',
  // Different thousands and decimal separators. U+202F is a narrow no-break space.
  '1’800',
  '1\u202f800',
  '١٬٨٠٠',
  '1.800,0',
  '1,800.0',
  '１，８００．０',
  // U+200E is an invisible left-to-right mark.
  '\u200e1800',
  '1800 ms',
  '1800MS',
  '1800 milliseconds',
])('%j is 1800 ms in every locale', (input) => {
  for (const locale of ['en', 'de', 'fr', 'ar-EG']) expect(parseNumberInput(input, { unit: 'ms', locale })).toBe(1800);
});

test.each([
  ['1 member', 'members', 1],
  ['1 search', 'searches', 1],
  ['index 7', 'index', 7],
  ['30s', 'seconds', 30],
  ['30 s', 'ms', undefined],
  ['30 ms', 'seconds', undefined],
  ['ms', 'ms', undefined],
  ['١٫٥٠٠', '', 1.5],
  ['1.000.000', '', 1_000_000],
  ['12,34,567', '', 1_234_567],
  ['0.125', '', 0.125],
  ['1e999', '', undefined],
])('%j with the unit %j is %j', (input, unit, value) => {
  for (const locale of ['en', 'de']) expect(parseNumberInput(input, { unit, locale })).toBe(value);
});

test.each([
  ['2.000', 'de', 2000, 'Read as 2000. If you mean 2 with decimals, write 2,000.'],
  ['2,000', 'de', 2, 'Read as 2 with decimals. If you mean 2000, leave out the comma.'],
  ['2.000', 'en', 2, 'Read as 2 with decimals. If you mean 2000, leave out the point.'],
  ['2,000', 'en', 2000, 'Read as 2000. If you mean 2 with decimals, write 2.000.'],
  ['2,5', 'en', 2.5, undefined],
])('%j in the locale %s is %d, and the field says %j', (input, locale, value, message) => {
  expect(parseNumberInput(input, { locale })).toBe(value);
  expect(describeAmbiguousNumber(input, { locale })).toBe(message);
});

test('a number survives a round trip through any of these locales’ formats, and through the field’s own format', async () => {
  const anyLocale = fc.constantFrom(
    'en',
    'de',
    'de-CH',
    'fr',
    'sv',
    'pt-BR',
    'ru',
    'hi',
    'mr',
    'bn',
    'ar-EG',
    'fa',
    'he',
    'my',
  );
  const anyThousandths = fc.oneof(
    fc.integer({ min: -9999, max: 9999 }),
    fc.integer(),
    fc.nat(99_999).map((integer) => integer * 1000),
  );
  await fc.assert(
    fc.property(anyLocale, anyThousandths, (locale, thousandths) => {
      const value = thousandths / 1000;
      expect(parseNumberInput(value.toLocaleString(locale), { locale })).toBe(value);
      expect(parseNumberInput(formatNumberInput(value), { locale })).toBe(value);
    }),
    { numRuns: 500 },
  );
});
