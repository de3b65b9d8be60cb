/** What an import's deck is called. The name is kept apart from the label, because a newer file is matched by label. */
import { capitalise } from '#base/capitalise.ts';
import { groupBy } from '#base/group-by.ts';
import type { EventBody } from '#study/progress/log/event.ts';
import { compareText } from '#study/progress/log/event-order.ts';
import { type DeckImport, parseImportLabelName } from './imports.ts';

type Nameable = Pick<DeckImport, 'id' | 'label' | 'names'>;

/** The name to show for each deck, by its ID. No two are the same, even if devices chose one name before they synced. */
export function resolveDeckNames(all: readonly Nameable[]): ReadonlyMap<string, string> {
  const groups = groupBy(all, plainNameOf);
  const names = new Map<string, string>();
  const taken = new Set<string>();
  // Sorted by ID, so that every device numbers the decks alike.
  for (const deck of all.toSorted((one, other) => compareText(one.id, other.id))) {
    const name = freeName(nameAmong(deck, groups.get(plainNameOf(deck)) ?? []), taken);
    names.set(deck.id, name);
    taken.add(name);
  }
  return names;
}

/** `deck` doesn't have to be among `all` yet. */
export const resolveDeckName = (deck: Nameable, all: readonly Nameable[]): string =>
  resolveDeckNames([deck, ...all.filter(({ id }) => id !== deck.id)]).get(deck.id) ?? '';

export const getStoredDeckName = ({ names }: Nameable): string | undefined => names.at(-1)?.name;

/** The deck's stored name or, without one, a name that no other deck has, such as "Flashcards (2)". */
export function suggestDeckName(deck: Nameable, all: readonly Nameable[], declaredName = ''): string {
  const taken = new Set(all.filter(({ id }) => id !== deck.id).map(plainNameOf));
  return (
    getStoredDeckName(deck) ??
    freeName(shortened(normaliseDeckName(declaredName).normalize()) || plainNameOf(deck), taken)
  );
}

export const formatNumberedName = (name: string, number: number): string =>
  number === 1 ? name : `${name} (${number})`;

export const normaliseDeckName = (typed: string): string => typed.replaceAll(/\s+/g, ' ').trim();

export const buildDeckNamedEvent = (
  { id, names }: Pick<DeckImport, 'id' | 'names'>,
  name: string,
  version: string,
): EventBody => ({
  kind: 'deckNamed',
  version,
  import: id,
  name,
  replaces: names.map((each) => each.version),
});

/** Normalised, because a file's name can encode an accent differently from a keyboard. */
const plainNameOf = (deck: Nameable): string =>
  (getStoredDeckName(deck) ?? readableName(parseImportLabelName(deck.label))).normalize();

/** Decks with the same name show their file, and also its time if that isn't enough. `namesakes` includes `deck`. */
function nameAmong(deck: Nameable, namesakes: readonly Nameable[]): string {
  if (namesakes.length === 1) return plainNameOf(deck);
  if (namesakes.every(({ names }) => names.length === 0)) return deck.label;
  const file = parseImportLabelName(deck.label);
  const sharesFile = namesakes.some((other) => other !== deck && parseImportLabelName(other.label) === file);
  return `${plainNameOf(deck)} (${sharesFile ? deck.label : file})`;
}

function freeName(name: string, taken: ReadonlySet<string>): string {
  let number = 1;
  while (taken.has(formatNumberedName(name, number))) number += 1;
  return formatNumberedName(name, number);
}

/** Leaves room for a number within the limit on a deck's name. */
const LONGEST_SUGGESTION_CHARACTERS = 70;

/** Cuts at a space if there's one near the end, and never within a surrogate pair. */
const shortened = (name: string): string =>
  name.length <= LONGEST_SUGGESTION_CHARACTERS
    ? name
    : `${name.slice(0, LONGEST_SUGGESTION_CHARACTERS).replace(/ \S{0,20}$|[\uD800-\uDBFF]$/, '')}…`;

/** "on_call.txt" becomes "On call". */
function readableName(file: string): string {
  const stem = file.replace(/\.[a-z][a-z\d]{1,7}$/i, '').replaceAll('_', ' ');
  // Hyphens are deliberate in a name that has spaces, and in a date.
  const words = file.includes(' ')
    ? stem
    : stem.replaceAll(/(\d-(?=\d))|-/g, (_, inNumber?: string) => inNumber ?? ' ');
  return capitalise(normaliseDeckName(words)) || file;
}
