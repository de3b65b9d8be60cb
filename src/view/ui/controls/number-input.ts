/** Reads numbers the way people type them: in any script, with any usual grouping, and with or without their unit. */

interface Reading {
  /** The unit that may follow or precede the number. */
  readonly unit?: string | undefined;
  /** The browser's own by default. */
  readonly locale?: string;
}

const PLAIN = /^[-+]?(\d+\.?\d*|\.\d+)(e[-+]?\d+)?$/;
/** Groups of three digits, or of two before the last one as in India. Decimals follow after the other mark. */
const GROUPED =
  /^(?<whole>[-+]?[1-9]\d{0,2}(?<mark>[.,])(?:\d{3}\k<mark>|\d{2}\k<mark>)*\d{3})(?:(?!\k<mark>)[.,](?<decimals>\d*))?$/;
/** The mark in "2.000" or "2,000" can separate thousands or begin the decimals. */
const AMBIGUOUS = /^[-+]?[1-9]\d{0,2}[.,]\d{3}$/;

const unitSpellings = [
  ['milliseconds', 'millisecond', 'msec', 'ms'],
  ['seconds', 'second', 'secs', 'sec', 's'],
  ['minutes', 'minute', 'mins', 'min'],
  ['percent', '%'],
];

/** Returns `undefined` if the text is not a number. Where a mark is ambiguous, the locale decides. */
export function parseNumberInput(typed: string, reading: Reading = {}): number | undefined {
  const text = bare(typed, reading);
  const { whole, mark, decimals = '' } = GROUPED.exec(text)?.groups ?? {};
  const isDecimal = AMBIGUOUS.test(text) && mark === decimalMark(reading);
  const plain = whole && !isDecimal ? `${whole.replaceAll(/[.,]/g, '')}.${decimals}` : text.replace(',', '.');
  return PLAIN.test(plain) && Number.isFinite(Number(plain)) ? Number(plain) : undefined;
}

/** Says how an ambiguous number is understood and how to write the other one, or returns `undefined` for any other text. */
export function describeAmbiguousNumber(typed: string, reading: Reading = {}): string | undefined {
  const text = bare(typed, reading);
  if (!AMBIGUOUS.test(text)) return undefined;
  const mark = decimalMark(reading);
  const [whole, rest] = text.split(/[.,]/);
  return text.includes(mark)
    ? `Read as ${whole} with decimals. If you mean ${whole}${rest}, leave out the ${mark === ',' ? 'comma' : 'point'}.`
    : `Read as ${whole}${rest}. If you mean ${whole} with decimals, write ${whole}${mark}${rest}.`;
}

/** A text that `numberTyped` reads as this number in every locale. */
export const formatNumberInput = (value: number): string => String(value) + (AMBIGUOUS.test(String(value)) ? '0' : '');

const decimalMark = ({ locale = globalThis.navigator?.language }: Reading): string =>
  new Intl.NumberFormat(locale).format(0.5).includes(',') ? ',' : '.';

/** The text in ASCII, without its unit and without the marks that can only be groupings. */
function bare(typed: string, { unit = '' }: Reading): string {
  return (
    withoutUnit(typed.toLowerCase().trim(), unit.toLowerCase())
      .replaceAll(/\p{Nd}/gu, asciiDigit)
      .replaceAll(/[\s\p{Cf}_'’‘ʼ´`＇٬]/gu, '')
      .replaceAll(/[−–－]/g, '-')
      .replaceAll(/[，،、]/g, ',')
      .replaceAll(/[．。]/g, '.')
      .replace('＋', '+')
      // The Arabic decimal mark is never ambiguous, so the decimals are made longer than a group.
      .replace(/٫(\d*)/, (_, decimals: string) => `.${decimals}0000`)
  );
}

function withoutUnit(text: string, unit: string): string {
  const [word = ''] = unit.split(' ');
  const singulars = [word.replace(/s$/, ''), word.replace(/es$/, '')];
  const spellings = [unit, ...(unitSpellings.find((each) => each.includes(word)) ?? [word, ...singulars])];
  for (const spelling of spellings.filter(Boolean)) {
    if (text.slice(-spelling.length).normalize('NFKC') === spelling) return text.slice(0, -spelling.length);
    if (text.startsWith(spelling)) return text.slice(spelling.length);
  }
  return text;
}

/** Unicode keeps the digits of each script in a row from 0 to 9, and some such rows follow each other. */
function asciiDigit(digit: string): string {
  const code = digit.codePointAt(0) ?? 0;
  let first = code;
  while (/\p{Nd}/u.test(String.fromCodePoint(first - 1))) first--;
  return String((code - first) % 10);
}
