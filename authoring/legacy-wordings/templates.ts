/** Applies the templates in `rewordings.ts` to a phrase, in either direction. */

/** Matches `{name}` (one word) or `{name…}` (any text), and captures the name and the ellipsis. */
const PLACEHOLDER_PATTERN = /\{(\w+)(…?)\}/g;
const WORD_SOURCE = '[^\\s,;.]+';
const ALPHANUMERIC_SOURCE = '[\\p{L}\\p{N}]';

/** These private-use characters act as wildcards for a value that one wording includes and the other omits. */
const WORD_WILDCARD = '\uE000';
const TEXT_WILDCARD = '\uE001';

/**
 * Replaces every match of the template `from` in the phrase with the template `to`. A placeholder that only `to` has
 * becomes a wildcard.
 */
export function applyRewording(phrase: string, from: string, to: string): string {
  return phrase.replaceAll(compileTemplate(from), (...replacerArgs: unknown[]) => {
    // The replacer's last argument holds the named groups, if the pattern has any.
    const lastArg = replacerArgs.at(-1);
    const captures = (typeof lastArg === 'object' ? lastArg : {}) as Readonly<Record<string, string>>;
    return to.replaceAll(
      PLACEHOLDER_PATTERN,
      (_, name: string, ellipsis: string) => captures[name] ?? (ellipsis ? TEXT_WILDCARD : WORD_WILDCARD),
    );
  });
}

/** Returns whether a result of `applyRewording` is fully known. */
export const hasNoWildcards = (wording: string): boolean =>
  !wording.includes(WORD_WILDCARD) && !wording.includes(TEXT_WILDCARD);

/** Returns whether a quote matches a result of `applyRewording`, which may contain wildcards. */
export function matchesWording(quote: string, wording: string): boolean {
  if (hasNoWildcards(wording)) return quote === wording;
  const source = escapeRegExp(wording).replaceAll(WORD_WILDCARD, WORD_SOURCE).replaceAll(TEXT_WILDCARD, '.*');
  return new RegExp(`^${source}$`, 'u').test(quote);
}

const patternCache = new Map<string, RegExp>();

/** Compiles a template to a regex with a named group for each placeholder. It never matches part of a word. */
function compileTemplate(template: string): RegExp {
  const cachedPattern = patternCache.get(template);
  if (cachedPattern) return cachedPattern;
  const source = template
    .split(/(\{\w+…?\})/)
    .map((part, index) =>
      // Splitting on a capture group leaves literal text at even indexes, and placeholders at odd ones.
      index % 2 === 0
        ? escapeRegExp(part)
        : part.replace(PLACEHOLDER_PATTERN, (_, name, ellipsis) => `(?<${name}>${ellipsis ? '.*' : WORD_SOURCE})`),
    )
    .join('');
  const wordBoundary = `(?:(?<!${ALPHANUMERIC_SOURCE})|(?!${ALPHANUMERIC_SOURCE}))`;
  const pattern = new RegExp(wordBoundary + source + wordBoundary, 'gu');
  patternCache.set(template, pattern);
  return pattern;
}

const escapeRegExp = (text: string): string => text.replaceAll(/[$()*+.?[\\\]^{|}]/g, '\\$&');
