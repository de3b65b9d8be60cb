/**
 * Sorts and filters the concepts for their page, which lists the ten key concepts by module and all others by letter.
 */
import { markupToPlainText } from '#content/text/markup.ts';
import type { Concept } from '#content/reference/concept.ts';
import { normaliseForSearch, hasWordWithPrefix, splitQueryWords } from '#study/text-search/find-words.ts';

export interface LetterGroup {
  /** In upper case, or "#" if the name does not begin with a letter. */
  readonly letter: string;
  readonly concepts: readonly Concept[];
}

/**
 * Finds the concepts that match a query. Each word of the query must begin a word in the name, the aliases or the
 * meaning of the concept.
 */
export function filterConcepts(concepts: readonly Concept[], query: string): readonly Concept[] {
  const words = splitQueryWords(query);
  if (words.length === 0) return concepts;
  return concepts.filter((concept) => {
    const text = normaliseForSearch([concept.name, ...concept.aliases, markupToPlainText(concept.meaning)].join('\n'));
    return words.every((word) => hasWordWithPrefix(text, word));
  });
}

/** Sorts the concepts alphabetically, and groups them by first letter. */
export function groupByFirstLetter(concepts: readonly Concept[]): readonly LetterGroup[] {
  const sorted = concepts.toSorted((one, other) =>
    normaliseForSearch(one.name).localeCompare(normaliseForSearch(other.name), 'en'),
  );
  const letters = new Map<string, Concept[]>();
  for (const concept of sorted) {
    const first = normaliseForSearch(concept.name).charAt(0).toUpperCase();
    const letter = /\p{L}/u.test(first) ? first : '#';
    const own = letters.get(letter);
    if (own) own.push(concept);
    else letters.set(letter, [concept]);
  }
  return [...letters].map(([letter, own]) => ({ letter, concepts: own }));
}
