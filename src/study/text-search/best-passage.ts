/** Picks the snippet to show for a search result, starting at the sentence that best matches the query. */
import type { SearchDocument, Passage } from './search-documents.ts';
import { getTermWeight } from './query-terms.ts';
import type { WeightedTerm } from './rank.ts';
import { stemText } from './tokenise.ts';

/** Roughly how many words of a snippet are visible on a phone. */
const VISIBLE_WORD_COUNT = 14;

/**
 * Returns the best-matching passage, starting at its best sentence. If the title already contains every term, or no
 * passage matches, it returns the first passage's text without an ID, so that the page opens at the top. Returns
 * `undefined` if there are no passages.
 */
export function findBestPassage(
  { title, passages }: SearchDocument,
  terms: readonly WeightedTerm[],
): Passage | undefined {
  const scoreText = (text: string): number => {
    const stems = stemText(text);
    return terms.reduce((total, { forms, rarity }) => total + rarity * getTermWeight(stems, forms), 0);
  };
  const [firstPassage] = passages;
  const titleStems = stemText(title);
  if (firstPassage === undefined) return undefined;
  if (terms.every(({ forms }) => getTermWeight(titleStems, forms) > 0)) return { text: firstPassage.text };
  const candidates = passages.flatMap((passage) => {
    const passageScore = scoreText(passage.text);
    // Split after each ".", "?" or "!" that's followed by a space, using NUL as a temporary separator.
    const sentences = passageScore === 0 ? [] : passage.text.replaceAll(/([.?!]) /g, '$1\0').split('\0');
    // A question is unlikely to be the answer, so it scores less. A sentence in a relevant paragraph scores more.
    return sentences.map((sentence, index) => ({
      passage,
      text: sentences.slice(index).join(' '),
      score: (scoreText(sentence) + passageScore) * (sentence.endsWith('?') ? 0.7 : 1),
    }));
  });
  const [bestCandidate] = candidates.sort((a, b) => b.score - a.score);
  return bestCandidate
    ? { ...bestCandidate.passage, text: trimToFirstMatch(bestCandidate.text, (word) => scoreText(word) > 0) }
    : { text: firstPassage.text };
}

/** Drops the start of a long sentence, so that the first matching word is visible. */
function trimToFirstMatch(text: string, isMatch: (word: string) => boolean): string {
  const words = text.split(' ');
  const index = words.findIndex(isMatch);
  return index <= VISIBLE_WORD_COUNT ? text : `… ${words.slice(index - VISIBLE_WORD_COUNT / 2).join(' ')}`;
}
