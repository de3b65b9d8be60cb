/** Filters concepts by a search query, and groups the glossary's terms by letter. */
import { markupToPlainText } from '#content/text/markup.ts';
import type { Concept } from '#content/reference/concept.ts';
import { normaliseForSearch, hasWordWithPrefix, splitQueryWords } from '#study/text-search/find-words.ts';

export interface LetterGroup {
  /** In upper case, or "#" for names that don't start with a letter. */
  readonly letter: string;
  readonly concepts: readonly Concept[];
}

/**
 * Returns the concepts that match a query, or all of them for an empty query. Each word in the query must be a prefix
 * of a word in the concept's name, aliases or meaning.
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
  const sortedConcepts = concepts.toSorted((a, b) =>
    normaliseForSearch(a.name).localeCompare(normaliseForSearch(b.name), 'en'),
  );
  const conceptsByLetter = new Map<string, Concept[]>();
  for (const concept of sortedConcepts) {
    const firstCharacter = normaliseForSearch(concept.name).charAt(0).toUpperCase();
    const letter = /\p{L}/u.test(firstCharacter) ? firstCharacter : '#';
    const group = conceptsByLetter.get(letter);
    if (group) group.push(concept);
    else conceptsByLetter.set(letter, [concept]);
  }
  return [...conceptsByLetter].map(([letter, group]) => ({ letter, concepts: group }));
}
