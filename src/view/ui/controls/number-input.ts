/** Parses numbers as people type them: in any script, with any common digit grouping, and with or without a unit. */

interface NumberInputOptions {
  /** The unit that may follow or precede the number. */
  readonly unit?: string | undefined;
  /** Defaults to the browser's locale. */
  readonly locale?: string;
}

/** Matches a number without grouping, such as "-1.5", ".5" or "2e3". */
const PLAIN_NUMBER_PATTERN = /^[-+]?(\d+\.?\d*|\.\d+)(e[-+]?\d+)?$/;
/**
 * Matches digits in groups of three ("1,234,567.8"), or in groups of two before the last group, as in India
 * ("12,34,567"). `mark` is the group separator, a point or a comma, and any decimals must follow the other one.
 */
const GROUPED_NUMBER_PATTERN =
  /^(?<whole>[-+]?[1-9]\d{0,2}(?<mark>[.,])(?:\d{3}\k<mark>|\d{2}\k<mark>)*\d{3})(?:(?!\k<mark>)[.,](?<decimals>\d*))?$/;
/** In "2.000" or "2,000", the separator could mark either thousands or decimals. */
const AMBIGUOUS_NUMBER_PATTERN = /^[-+]?[1-9]\d{0,2}[.,]\d{3}$/;

const UNIT_SPELLINGS = [
  ['milliseconds', 'millisecond', 'msec', 'ms'],
  ['seconds', 'second', 'secs', 'sec', 's'],
  ['minutes', 'minute', 'mins', 'min'],
  ['percent', '%'],
];

/** Returns `undefined` if the input isn't a number. If a separator is ambiguous, the locale decides what it means. */
export function parseNumberInput(input: string, options: NumberInputOptions = {}): number | undefined {
  const text = normaliseInput(input, options);
  const { whole: integerPart, mark: groupSeparator, decimals = '' } = GROUPED_NUMBER_PATTERN.exec(text)?.groups ?? {};
  const isDecimalSeparator = AMBIGUOUS_NUMBER_PATTERN.test(text) && groupSeparator === getDecimalSeparator(options);
  const plainNumber =
    integerPart && !isDecimalSeparator ? `${integerPart.replaceAll(/[.,]/g, '')}.${decimals}` : text.replace(',', '.');
  return PLAIN_NUMBER_PATTERN.test(plainNumber) && Number.isFinite(Number(plainNumber))
    ? Number(plainNumber)
    : undefined;
}

/**
 * Explains how an ambiguous number was read and how to enter the alternative. Returns `undefined` for any other input.
 */
export function describeAmbiguousNumber(input: string, options: NumberInputOptions = {}): string | undefined {
  const text = normaliseInput(input, options);
  if (!AMBIGUOUS_NUMBER_PATTERN.test(text)) return undefined;
  const decimalSeparator = getDecimalSeparator(options);
  const [leadingDigits, trailingDigits] = text.split(/[.,]/);
  return text.includes(decimalSeparator)
    ? `Read as ${leadingDigits} with decimals. If you mean ${leadingDigits}${trailingDigits}, leave out the ${decimalSeparator === ',' ? 'comma' : 'point'}.`
    : `Read as ${leadingDigits}${trailingDigits}. If you mean ${leadingDigits} with decimals, write ${leadingDigits}${decimalSeparator}${trailingDigits}.`;
}

/** Formats a number so that `parseNumberInput` reads it back in every locale. The ambiguous 1.234 becomes "1.2340". */
export const formatNumberInput = (value: number): string =>
  String(value) + (AMBIGUOUS_NUMBER_PATTERN.test(String(value)) ? '0' : '');

const getDecimalSeparator = ({ locale = globalThis.navigator?.language }: NumberInputOptions): string =>
  new Intl.NumberFormat(locale).format(0.5).includes(',') ? ',' : '.';

/**
 * Converts digits and punctuation to ASCII, and removes the unit and any characters that can only be group separators.
 */
function normaliseInput(input: string, { unit = '' }: NumberInputOptions): string {
  return stripUnit(input.toLowerCase().trim(), unit.toLowerCase())
    .replaceAll(/\p{Nd}/gu, toAsciiDigit)
    .replaceAll(/[\s\p{Cf}_'’‘ʼ´`＇٬]/gu, '')
    .replaceAll(/[−–－]/g, '-')
    .replaceAll(/[，،、]/g, ',')
    .replaceAll(/[．。]/g, '.')
    .replace('＋', '+')
    // The Arabic decimal separator is never ambiguous, so pad the decimals until they're too long to be a group.
    .replace(/٫(\d*)/, (_, decimals: string) => `.${decimals}0000`);
}

/** Removes one spelling of the unit from the end or the start of the text. Both arguments must be in lower case. */
function stripUnit(text: string, unit: string): string {
  const [firstWord = ''] = unit.split(' ');
  const singulars = [firstWord.replace(/s$/, ''), firstWord.replace(/es$/, '')];
  const spellings = [unit, ...(UNIT_SPELLINGS.find((group) => group.includes(firstWord)) ?? [firstWord, ...singulars])];
  for (const spelling of spellings.filter(Boolean)) {
    if (text.slice(-spelling.length).normalize('NFKC') === spelling) return text.slice(0, -spelling.length);
    if (text.startsWith(spelling)) return text.slice(spelling.length);
  }
  return text;
}

/**
 * Unicode stores each script's digits consecutively from 0 to 9. Some of these ranges are adjacent, so this finds the
 * start of the whole run and takes the offset modulo 10.
 */
function toAsciiDigit(digit: string): string {
  const codePoint = digit.codePointAt(0) ?? 0;
  let runStart = codePoint;
  while (/\p{Nd}/u.test(String.fromCodePoint(runStart - 1))) runStart--;
  return String((codePoint - runStart) % 10);
}
