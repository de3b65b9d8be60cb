/**
 * Matches the phrases with which a course names moves, facts and labels. A name in braces, as in "term {n}", stands for
 * any text. Capitalised names, as in "{X}: voted for {Y}", stand for different texts.
 */
import type { RunTimeline } from '#content/simulations/run-timeline.ts';

export type PhraseValues = Readonly<Record<string, string>>;

const PLACEHOLDER = /\{(\w+)\}/g;

/** The `known` values together with those that `text` supplies, or `undefined` if it does not fit the phrase. */
export function matchPhrase(text: string, phrase: string, known: PhraseValues = {}): PhraseValues | undefined {
  const { pattern, names } = compiled(Object.keys(known).length === 0 ? phrase : fillPhrase(phrase, known));
  const found = pattern.exec(text);
  if (!found) return undefined;
  const values = { ...known, ...Object.fromEntries(names.map((name, index) => [name, found[index + 1] ?? ''])) };
  const distinct = Object.keys(values).flatMap((name) => (/^[A-Z]/.test(name) ? values[name] : []));
  return new Set(distinct).size === distinct.length ? values : undefined;
}

export const fillPhrase = (phrase: string, values: PhraseValues): string =>
  phrase.replaceAll(PLACEHOLDER, (placeholder, name: string) => values[name] ?? placeholder);

/** The label in the words of the course. It is empty if the course leaves it out. */
export function rewordLabel(text: string, { words = {} }: RunTimeline): string {
  for (const [phrase, label] of Object.entries(words)) {
    const values = matchPhrase(text, phrase);
    if (values) return fillPhrase(label, values);
  }
  return text;
}

interface Compiled {
  readonly pattern: RegExp;
  readonly names: readonly string[];
}

/** Every move matches all phrases against the whole run again. */
const cache = new Map<string, Compiled>();

function compiled(phrase: string): Compiled {
  const known = cache.get(phrase);
  if (known) return known;
  const pieces = phrase.split(PLACEHOLDER);
  const texts = pieces.filter((_, index) => index % 2 === 0);
  const source = texts.map((text) => text.replaceAll(/[$()*+.?[\\\]^{|}]/g, '\\$&')).join('(.+?)');
  const made: Compiled = { pattern: new RegExp(`^${source}$`), names: pieces.filter((_, index) => index % 2 === 1) };
  cache.set(phrase, made);
  return made;
}
