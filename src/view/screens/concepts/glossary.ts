/**
 * Sorts and filters the concepts for their page, which lists the ten key concepts by module and all others by letter.
 */
import { plainText } from '#content/text/markup.ts';
import type { Concept } from '#content/reference/concept.ts';
import { normalized, hasWordBeginning, wordsIn } from '#study/text-search/find-words.ts';

export interface Letter {
  /** In upper case, or "#" if the name does not begin with a letter. */
  readonly letter: string;
  readonly concepts: readonly Concept[];
}

/**
 * Finds the concepts that match a query. Each word of the query must begin a word in the name, the aliases or the
 * meaning of the concept.
 */
export function matching(concepts: readonly Concept[], query: string): readonly Concept[] {
  const words = wordsIn(query);
  if (words.length === 0) return concepts;
  return concepts.filter((concept) => {
    const text = normalized([concept.name, ...concept.aliases, plainText(concept.meaning)].join('\n'));
    return words.every((word) => hasWordBeginning(text, word));
  });
}

/** Sorts the concepts alphabetically, and groups them by first letter. */
export function byLetter(concepts: readonly Concept[]): readonly Letter[] {
  const sorted = concepts.toSorted((one, other) => normalized(one.name).localeCompare(normalized(other.name), 'en'));
  const letters = new Map<string, Concept[]>();
  for (const concept of sorted) {
    const first = normalized(concept.name).charAt(0).toUpperCase();
    const letter = /\p{L}/u.test(first) ? first : '#';
    const own = letters.get(letter);
    if (own) own.push(concept);
    else letters.set(letter, [concept]);
  }
  return [...letters].map(([letter, own]) => ({ letter, concepts: own }));
}
