/**
 * Works out the name of each import's deck. The name is stored separately from the import's label, because a newer file
 * is matched to its import by label.
 */
import { capitalise } from '#base/capitalise.ts';
import { groupBy } from '#base/group-by.ts';
import type { EventBody } from '#study/progress/log/event.ts';
import { compareText } from '#study/progress/log/event-order.ts';
import { type DeckImport, parseImportLabelName } from './imports.ts';

type NameableDeck = Pick<DeckImport, 'id' | 'label' | 'names'>;

/**
 * Returns each deck's display name, by ID. The names are unique, even if two devices chose the same name before they
 * synced.
 */
export function resolveDeckNames(allDecks: readonly NameableDeck[]): ReadonlyMap<string, string> {
  const decksByBaseName = groupBy(allDecks, getBaseName);
  const names = new Map<string, string>();
  const usedNames = new Set<string>();
  // Sorted by ID, so that every device numbers duplicate names in the same way.
  for (const deck of allDecks.toSorted((a, b) => compareText(a.id, b.id))) {
    const name = findUnusedName(disambiguateName(deck, decksByBaseName.get(getBaseName(deck)) ?? []), usedNames);
    names.set(deck.id, name);
    usedNames.add(name);
  }
  return names;
}

/** Returns one deck's display name. `deck` doesn't have to be in `allDecks` yet. */
export const resolveDeckName = (deck: NameableDeck, allDecks: readonly NameableDeck[]): string =>
  resolveDeckNames([deck, ...allDecks.filter(({ id }) => id !== deck.id)]).get(deck.id) ?? '';

/** Returns the latest of the deck's stored names, or `undefined` if it has none. */
export const getStoredDeckName = ({ names }: NameableDeck): string | undefined => names.at(-1)?.name;

/**
 * Returns the deck's stored name if it has one, and otherwise a name that no other deck uses, such as "Flashcards (2)".
 * `declaredName` is the name that the imported file specifies, if any.
 */
export function suggestDeckName(deck: NameableDeck, allDecks: readonly NameableDeck[], declaredName = ''): string {
  const usedNames = new Set(allDecks.filter(({ id }) => id !== deck.id).map(getBaseName));
  return (
    getStoredDeckName(deck) ??
    findUnusedName(truncateName(normaliseDeckName(declaredName).normalize()) || getBaseName(deck), usedNames)
  );
}

export const formatNumberedName = (name: string, number: number): string =>
  number === 1 ? name : `${name} (${number})`;

export const normaliseDeckName = (rawName: string): string => rawName.replaceAll(/\s+/g, ' ').trim();

/** Builds the event that renames a deck, replacing every name in `names`. */
export const buildDeckNamedEvent = (
  { id, names }: Pick<DeckImport, 'id' | 'names'>,
  name: string,
  version: string,
): EventBody => ({
  kind: 'deckNamed',
  version,
  import: id,
  name,
  replaces: names.map((storedName) => storedName.version),
});

/**
 * Returns the stored name or, failing that, a title made from the file name. It's Unicode-normalised, because an accent
 * can be encoded differently in a file name than in typed text.
 */
const getBaseName = (deck: NameableDeck): string =>
  (getStoredDeckName(deck) ?? fileNameToTitle(parseImportLabelName(deck.label))).normalize();

/**
 * Distinguishes decks with the same name by adding the file name, plus the import time if that isn't enough. If none of
 * them has a stored name, each just uses its import label. `sameNameDecks` includes `deck`.
 */
function disambiguateName(deck: NameableDeck, sameNameDecks: readonly NameableDeck[]): string {
  if (sameNameDecks.length === 1) return getBaseName(deck);
  if (sameNameDecks.every(({ names }) => names.length === 0)) return deck.label;
  const fileName = parseImportLabelName(deck.label);
  const sharesFile = sameNameDecks.some(
    (otherDeck) => otherDeck !== deck && parseImportLabelName(otherDeck.label) === fileName,
  );
  return `${getBaseName(deck)} (${sharesFile ? deck.label : fileName})`;
}

function findUnusedName(name: string, usedNames: ReadonlySet<string>): string {
  let number = 1;
  while (usedNames.has(formatNumberedName(name, number))) number += 1;
  return formatNumberedName(name, number);
}

/** Leaves room for a suffix such as " (2)" within the length limit for deck names. */
const MAX_SUGGESTION_CHARACTERS = 70;

/**
 * Shortens a long name and adds "…". It cuts at a space if there's one near the end, and never inside a surrogate pair.
 */
const truncateName = (name: string): string =>
  name.length <= MAX_SUGGESTION_CHARACTERS
    ? name
    : `${name.slice(0, MAX_SUGGESTION_CHARACTERS).replace(/ \S{0,20}$|[\uD800-\uDBFF]$/, '')}…`;

/** "on_call.txt" becomes "On call". */
function fileNameToTitle(fileName: string): string {
  // Drop the file extension, and turn underscores into spaces.
  const stem = fileName.replace(/\.[a-z][a-z\d]{1,7}$/i, '').replaceAll('_', ' ');
  // Hyphens become spaces, except in a date or in a name that already has spaces, where they're deliberate.
  const words = fileName.includes(' ')
    ? stem
    : stem.replaceAll(/(\d-(?=\d))|-/g, (_, digitAndHyphen?: string) => digitAndHyphen ?? ' ');
  return capitalise(normaliseDeckName(words)) || fileName;
}
