/**
 * Matches the phrases that a course uses to refer to moves, facts and labels. A placeholder in braces, as in "term
 * {n}", matches any non-empty text. Capitalised placeholders, as in "{X}: voted for {Y}", must match different values.
 */
import type { RunTimeline } from '#content/simulations/run-timeline.ts';

/** The text that each placeholder matched, by placeholder name. */
export type PhraseValues = Readonly<Record<string, string>>;

const PLACEHOLDER = /\{(\w+)\}/g;

/** Returns `boundValues` plus the values captured from `text`, or `undefined` if `text` doesn't match the phrase. */
export function matchPhrase(text: string, phrase: string, boundValues: PhraseValues = {}): PhraseValues | undefined {
  const { pattern, names } = compilePhrase(
    Object.keys(boundValues).length === 0 ? phrase : fillPhrase(phrase, boundValues),
  );
  const match = pattern.exec(text);
  if (!match) return undefined;
  const values = { ...boundValues, ...Object.fromEntries(names.map((name, index) => [name, match[index + 1] ?? ''])) };
  const capitalisedValues = Object.keys(values).flatMap((name) => (/^[A-Z]/.test(name) ? values[name] : []));
  return new Set(capitalisedValues).size === capitalisedValues.length ? values : undefined;
}

/** Replaces the placeholders that have a value, and leaves the others as they are. */
export const fillPhrase = (phrase: string, values: PhraseValues): string =>
  phrase.replaceAll(PLACEHOLDER, (placeholder, name: string) => values[name] ?? placeholder);

/**
 * Rewrites a label using the first matching phrase in the timeline's `words`, if there is one. Returns `''` if the
 * course hides the label.
 */
export function rewordLabel(text: string, { words = {} }: RunTimeline): string {
  for (const [phrase, label] of Object.entries(words)) {
    const values = matchPhrase(text, phrase);
    if (values) return fillPhrase(label, values);
  }
  return text;
}

interface CompiledPhrase {
  readonly pattern: RegExp;
  /** The placeholder names, in the order of the pattern's capture groups. */
  readonly names: readonly string[];
}

/** Compiled phrases are cached, because every move matches all the phrases against the whole run again. */
const cache = new Map<string, CompiledPhrase>();

function compilePhrase(phrase: string): CompiledPhrase {
  const cachedPhrase = cache.get(phrase);
  if (cachedPhrase) return cachedPhrase;
  // Splitting on a capture group alternates literal text (even indexes) and placeholder names (odd indexes).
  const segments = phrase.split(PLACEHOLDER);
  const literals = segments.filter((_, index) => index % 2 === 0);
  const source = literals.map((literal) => literal.replaceAll(/[$()*+.?[\\\]^{|}]/g, '\\$&')).join('(.+?)');
  const compiledPhrase: CompiledPhrase = {
    pattern: new RegExp(`^${source}$`),
    names: segments.filter((_, index) => index % 2 === 1),
  };
  cache.set(phrase, compiledPhrase);
  return compiledPhrase;
}
