/** Decides which stored card text a row is a new version of, among those that share its identity or its question. */
import { groupBy } from '#base/group-by.ts';
import type { FileRow } from './card-keys.ts';
import type { CandidateGroup } from './candidate-groups.ts';
import {
  type ComparableText,
  getComparisonKey,
  hasOptions,
  normaliseAnswer,
  normaliseQuestion,
} from './normalise-text.ts';
import { getLastImportedText, sortByMatchPreference } from './stored-texts.ts';
import type { ExistingCards } from './existing-cards.ts';

type RowAndKey = readonly [FileRow, string];

/**
 * Matches a group's unmatched rows to those `keys` that haven't been found in the file yet, even though their content
 * differs. A row's position in the file is never used.
 */
export function matchChangedRows(
  { rows, pairedKeys, isNumbered }: CandidateGroup,
  keys: readonly string[],
  isUnmatched: (row: FileRow) => boolean,
  { existing, inFile }: { readonly existing: ExistingCards; readonly inFile: ReadonlySet<string> },
): readonly RowAndKey[] {
  const unmatchedRows = rows.filter(isUnmatched);
  if (unmatchedRows.length === 0) return [];
  const getLastText = (key: string): ComparableText => getLastImportedText(key, existing);
  const rankedKeys = sortByMatchPreference(keys, new Set(pairedKeys), existing);
  const duplicateSets =
    rankedKeys.length < 2 ? [rankedKeys] : groupBy(rankedKeys, (key) => getComparisonKey(getLastText(key))).values();
  // Keep one key from each set of duplicates, preferably one that's already matched.
  const distinctKeys = [...duplicateSets].flatMap(
    (duplicates) => duplicates.find((key) => inFile.has(key)) ?? duplicates.slice(0, 1),
  );
  const unmatchedKeys = distinctKeys.filter((key) => !inFile.has(key));
  const [firstRow] = unmatchedRows;
  const [firstKey] = unmatchedKeys;
  if (!firstRow || !firstKey) return [];
  // One row and one card text belong together, unless their shared identity only reflects a position.
  if (rows.length === 1 && distinctKeys.length === 1 && !isNumbered()) return [[firstRow, firstKey]];

  // Otherwise we need more evidence: the same answer, question or words. Each row and key is used only once.
  const byAnswer = findUniqueMatches(normaliseAnswer, unmatchedRows, unmatchedKeys, getLastText);
  // An identity ignores images, so questions with the same identity can still differ.
  const byQuestion = isNumbered() ? [] : findUniqueMatches(normaliseQuestion, rows, distinctKeys, getLastText);
  const byWords = findRearrangedCards(unmatchedRows, unmatchedKeys, getLastText);
  const matches = [] as RowAndKey[];
  const claimedRowsAndKeys = new Set<FileRow | string>();
  for (const [row, key] of [...byAnswer, ...byQuestion, ...byWords]) {
    if (!isUnmatched(row) || inFile.has(key) || claimedRowsAndKeys.has(row) || claimedRowsAndKeys.has(key)) continue;
    matches.push([row, key]);
    claimedRowsAndKeys.add(row).add(key);
  }
  return matches;
}

const MAX_COMPARISONS = 100_000;

/**
 * Pairs a card text with each row that a better parser could have made of it, because the card as a whole only gains
 * words, such as its options, or only loses them. The best pairs come first: those whose answer has no new words, then
 * those whose answer only gains some, and then those where another of the row's options has become the answer.
 */
function findRearrangedCards(
  rows: readonly FileRow[],
  keys: readonly string[],
  getLastText: (key: string) => ComparableText,
): readonly RowAndKey[] {
  if (rows.length * keys.length > MAX_COMPARISONS) return [];
  // The pattern also removes options' labels, such as "B.".
  const listWords = (text: string): string[] =>
    text.split(/[\s;,|]+/).filter((word) => !/^(?:\p{L}[.:])?$/u.test(word));
  const toWords = ({ prompt, answer }: ComparableText) => ({
    answer: new Set(listWords(answer)),
    card: new Set(listWords(`${prompt} ${answer}`)),
  });
  const isSubset = (a: ReadonlySet<string>, b: ReadonlySet<string>): boolean => [...a].every((word) => b.has(word));
  const rowWords = rows.map((row) => ({ row, ...toWords(row.card.text) })).filter(({ answer }) => answer.size > 0);
  const pairs = keys.flatMap((key) => {
    const old = toWords(getLastText(key));
    return rowWords.flatMap(({ row, answer, card }) => {
      if (!isSubset(card, old.card) && !isSubset(old.card, card)) return [];
      const rank = [isSubset(answer, old.answer), isSubset(old.answer, answer), true].indexOf(true);
      return rank === 0 || hasOptions(row.card.text) ? { row, key, rank } : [];
    });
  });
  return pairs.sort((a, b) => a.rank - b.rank).map(({ row, key }) => [row, key]);
}

/** Pairs a row with a card text if they have the same signature, and no other row or card text does. */
function findUniqueMatches(
  getSignature: (text: ComparableText) => string,
  rows: readonly FileRow[],
  keys: readonly string[],
  getLastText: (key: string) => ComparableText,
): readonly RowAndKey[] {
  const keysBySignature = groupBy(keys, (key) => getSignature(getLastText(key)));
  return [...groupBy(rows, ({ card }) => getSignature(card.text))].flatMap(([signature, [row, otherRow]]) => {
    const [key, otherKey] = keysBySignature.get(signature) ?? [];
    return row && key && !otherRow && !otherKey ? [[row, key] as const] : [];
  });
}
