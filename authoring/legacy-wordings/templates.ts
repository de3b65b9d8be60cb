/** Applies the templates of `rewordings.ts` to a phrase, in either direction. */

const GAP = /\{(\w+)(…?)\}/g;
const WORD = '[^\\s,;.]+';
const LETTER = '[\\p{L}\\p{N}]';

/** These private characters stand for what one wording says and the other leaves out. */
const UNKNOWN_WORD = '\uE000';
const UNKNOWN_TEXT = '\uE001';

/** The phrase with the words of the template `to` wherever it has those of `from`. */
export function applyRewording(phrase: string, from: string, to: string): string {
  return phrase.replaceAll(patternOf(from), (...found: unknown[]) => {
    const last = found.at(-1);
    const gaps = (typeof last === 'object' ? last : {}) as Readonly<Record<string, string>>;
    return to.replaceAll(GAP, (_, name: string, dots: string) => gaps[name] ?? (dots ? UNKNOWN_TEXT : UNKNOWN_WORD));
  });
}

/** Whether a result of `reworded` has no unknown parts. */
export const hasNoWildcards = (wording: string): boolean =>
  !wording.includes(UNKNOWN_WORD) && !wording.includes(UNKNOWN_TEXT);

/** Whether a quote is this result of `reworded`, whatever it says in the unknown parts. */
export function matchesWording(quote: string, wording: string): boolean {
  if (hasNoWildcards(wording)) return quote === wording;
  const source = escaped(wording).replaceAll(UNKNOWN_WORD, WORD).replaceAll(UNKNOWN_TEXT, '.*');
  return new RegExp(`^${source}$`, 'u').test(quote);
}

const patterns = new Map<string, RegExp>();

/** A template never matches a part of a word. */
function patternOf(template: string): RegExp {
  const known = patterns.get(template);
  if (known) return known;
  const source = template
    .split(/(\{\w+…?\})/)
    .map((part, index) =>
      index % 2 === 0 ? escaped(part) : part.replace(GAP, (_, name, dots) => `(?<${name}>${dots ? '.*' : WORD})`),
    )
    .join('');
  const border = `(?:(?<!${LETTER})|(?!${LETTER}))`;
  const pattern = new RegExp(border + source + border, 'gu');
  patterns.set(template, pattern);
  return pattern;
}

const escaped = (text: string): string => text.replaceAll(/[$()*+.?[\\\]^{|}]/g, '\\$&');
