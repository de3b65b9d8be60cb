/** Works out which texts of an import a file would change if it is a newer version of that import. */
import { groupBy } from '#base/group-by.ts';
import type { YieldWithProgress } from '#study/card-files/limits.ts';
import { type DeckImport, listExclusiveImportKeys } from '#study/progress/decks/imports.ts';
import { hasWritingContent } from '#study/progress/writing/writing.ts';
import {
  normaliseAnswer,
  normaliseQuestion,
  getComparisonKey,
  stripLeadingNumber,
  type ComparableText,
} from './normalise-text.ts';
import { reconcileReversedCards } from './card-keys.ts';
import { matchChangedCards, type MatchedCard, type CardMatchResult } from './match-cards.ts';
import { pairCards } from './pair-cards.ts';
import type { ExistingCards, Rewording } from './plan-text.ts';
import { mayDifferInMeaning, tokeniseCard } from './rewording.ts';
import {
  computeTextChecksums,
  wasRemovedWithImport,
  getLastImportedChecksums,
  getLastImportedText,
  listTextVersions,
} from './stored-texts.ts';

export interface RewordedPair extends Pick<Rewording, 'isDoubtful' | 'isShared'> {
  /** The place of the row among the incoming cards. */
  readonly index: number;
  readonly key: string;
}

export interface ImportVersionDiff {
  readonly cards: readonly MatchedCard[];
  readonly pairs: readonly RewordedPair[];
  /** The keys of the texts that only this import holds, and that the file has neither as they are nor in a pair. */
  readonly gone: readonly string[];
  /** How many texts of the import the file lacks, whether or not another import holds them too. */
  readonly lacking: number;
  /** How many stored texts get other words because of their id, and how many of them keep neither side. */
  readonly changedById: number;
  readonly replaced: number;
  /** Whether any card of the import is in the file by more than its question or its id. */
  readonly hasMatch: boolean;
}

export async function diffAgainstImport(
  matching: CardMatchResult,
  earlier: DeckImport,
  imports: readonly DeckImport[],
  known: ExistingCards,
  pause: YieldWithProgress,
): Promise<ImportVersionDiff> {
  const ownKeys = new Set(listExclusiveImportKeys(earlier, imports));
  const changed = matchChangedCards(matching, earlier.keys, known);
  const cards = matching.cards.map((matched): MatchedCard => {
    const key = changed.get(matched.index) ?? '';
    return ownKeys.has(key) ? { index: matched.index, card: matched.card, key, foundBy: 'question' } : matched;
  });
  const texts = reconcileReversedCards(cards, known.stored).cards;
  const shared = texts.flatMap(({ index }) => {
    const key = changed.get(index);
    return key === undefined || ownKeys.has(key) ? [] : { index, key, isDoubtful: true, isShared: true };
  });
  const changedKeys = new Set(changed.values());
  const left = [...ownKeys].filter(
    (key) => known.stored.has(key) && !matching.inFile.has(key) && !changedKeys.has(key),
  );
  const added = texts.filter(
    ({ index, key, foundBy }) => !changed.has(index) && (!foundBy || wasRemovedWithImport(key, known)),
  );
  const reworded = await findPairs(added, left, { cards, earlier, known }, pause);
  const paired = new Set(reworded.map(({ key }) => key));
  const keeps = (sideOf: (text: ComparableText) => string, { key, card }: MatchedCard): boolean =>
    sideOf(card.text) === sideOf(getLastImportedText(key, known));
  const byId = cards.filter((matched) => isChangedById(matched, known));
  const withOtherAnswer = byId.filter((matched) => !keeps(normaliseAnswer, matched));
  const onlyById = new Set(withOtherAnswer.map(({ key }) => key));
  const isInFile = (key: string): boolean => matching.inFile.has(key) || changedKeys.has(key) || paired.has(key);
  return {
    cards,
    pairs: [...shared, ...reworded],
    gone: left.filter((key) => !paired.has(key)),
    lacking: [...earlier.keys].filter((key) => !isInFile(key) && hasWritingContent(known.stored.get(key))).length,
    changedById: byId.length,
    replaced: withOtherAnswer.filter((matched) => !keeps(normaliseQuestion, matched)).length,
    hasMatch:
      [...earlier.keys].some((key) => matching.inFile.has(key) && !onlyById.has(key)) ||
      reworded.some(({ isDoubtful }) => !isDoubtful) ||
      cards.some((matched) => matched.foundBy === 'question' && keeps(normaliseAnswer, matched)),
  };
}

function isChangedById({ key, card, foundBy }: MatchedCard, known: ExistingCards): boolean {
  if (foundBy !== 'id' || getLastImportedChecksums(key, known).includes(computeTextChecksums(card.text))) return false;
  return !listTextVersions(key, known).map(getComparisonKey).includes(getComparisonKey(card.text));
}

interface BothVersions {
  readonly cards: readonly MatchedCard[];
  readonly earlier: DeckImport;
  readonly known: ExistingCards;
}

/** `left` has the keys of the texts that the file no longer has. They are compared as the file had them last time. */
async function findPairs(
  added: readonly MatchedCard[],
  left: readonly string[],
  versions: BothVersions,
  pause: YieldWithProgress,
): Promise<readonly RewordedPair[]> {
  if (added.length === 0 || left.length === 0) return [];
  const olds = left.map((key) => ({ key, text: getLastImportedText(key, versions.known) }));
  const nexts = added.map(({ index, card }) => ({ index, text: card.text }));
  const oldWords = olds.map(({ text }) => tokeniseCard(text));
  const nextWords = nexts.map(({ text }) => tokeniseCard(text));
  let repeated: ReadonlySet<string> | undefined;
  return (await pairCards(oldWords, nextWords, pause)).flatMap((pairing) => {
    const old = olds[pairing.old];
    const next = nexts[pairing.next];
    const oldWording = oldWords[pairing.old];
    const nextWording = nextWords[pairing.next];
    if (!old || !next || !oldWording || !nextWording) return [];
    const isDoubtful =
      normaliseAnswer(old.text) === normaliseAnswer(next.text)
        ? mayDifferInMeaning(oldWording, nextWording)
        : normaliseQuestion(old.text) !== normaliseQuestion(next.text) ||
          (repeated ??= repeatedIn(versions)).has(askedBy(next.text));
    return { index: next.index, key: old.key, isDoubtful, isShared: false };
  });
}

const askedBy = (text: ComparableText): string => stripLeadingNumber(normaliseQuestion(text));

/** The questions that the file or the import has more than once, so that only an answer tells their cards apart. */
function repeatedIn({ cards, earlier, known }: BothVersions): ReadonlySet<string> {
  const versions = [
    cards.map(({ card }) => card.text),
    Array.from(earlier.keys, (key) => getLastImportedText(key, known)),
  ];
  const byQuestion = versions.flatMap((texts) => [...groupBy<string, ComparableText>(texts, askedBy)]);
  return new Set(byQuestion.filter(([, texts]) => texts.length > 1).map(([question]) => question));
}
