/** Finds the sentence of a result that says the most about a query. */
import type { SearchDocument, Passage } from './search-documents.ts';
import { getTermWeight } from './query-terms.ts';
import type { WeightedTerm } from './rank.ts';
import { stemText } from './tokenise.ts';

/** So many words fit into the lines of a result on a phone. */
const WORDS_IN_VIEW = 14;

/**
 * The best passage from its best sentence on. If the title already has every term, the page is best read from its top,
 * so this is its first passage, without an id.
 */
export function findBestPassage(
  { title, passages }: SearchDocument,
  terms: readonly WeightedTerm[],
): Passage | undefined {
  const fit = (text: string): number => {
    const stems = stemText(text);
    return terms.reduce((total, { forms, rarity }) => total + rarity * getTermWeight(stems, forms), 0);
  };
  const [first] = passages;
  const titleStems = stemText(title);
  if (first === undefined) return undefined;
  if (terms.every(({ forms }) => getTermWeight(titleStems, forms) > 0)) return { text: first.text };
  const sentences = passages.flatMap((passage) => {
    const around = fit(passage.text);
    const texts = around === 0 ? [] : passage.text.replaceAll(/([.?!]) /g, '$1\0').split('\0');
    // A sentence that asks is no answer, and one in a fitting paragraph is more likely to be one.
    return texts.map((text, index) => ({
      passage,
      text: texts.slice(index).join(' '),
      score: (fit(text) + around) * (text.endsWith('?') ? 0.7 : 1),
    }));
  });
  const [best] = sentences.sort((one, other) => other.score - one.score);
  return best ? { ...best.passage, text: cutBefore(best.text, (word) => fit(word) > 0) } : { text: first.text };
}

/** Drops the start of a long sentence, so that its first wanted word is in view. */
function cutBefore(text: string, isWanted: (word: string) => boolean): string {
  const words = text.split(' ');
  const index = words.findIndex(isWanted);
  return index <= WORDS_IN_VIEW ? text : `… ${words.slice(index - WORDS_IN_VIEW / 2).join(' ')}`;
}
