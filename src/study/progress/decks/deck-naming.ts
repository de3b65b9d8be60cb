/** What an import's deck is called. The name is kept apart from the label, because a newer file is matched by label. */
import { capitalized } from '#base/capitalized.ts';
import type { EventBody } from '#progress/log/event.ts';
import { type Import, nameInLabel } from './imports.ts';

type Nameable = Pick<Import, 'id' | 'label' | 'names'>;

/** A deck without a stored name is named after its file, with the time if another such deck has the same name. */
export function deckNameOf(deck: Nameable, all: readonly Nameable[]): string {
  const name = plainNameOf(deck);
  const isNamesake = (other: Nameable): boolean =>
    other.id !== deck.id && other.names.length === 0 && plainNameOf(other) === name;
  return deck.names.length === 0 && all.some(isNamesake) ? deck.label : name;
}

/** The deck's stored name or, without one, a name that no other deck has, such as "Flashcards (2)". */
export function suggestedNameOf(deck: Nameable, all: readonly Nameable[]): string {
  const name = plainNameOf(deck);
  if (deck.names.length > 0) return name;
  const taken = new Set(all.filter(({ id }) => id !== deck.id).map(plainNameOf));
  let number = 1;
  while (taken.has(numberedName(name, number))) number += 1;
  return numberedName(name, number);
}

export const numberedName = (name: string, number: number): string => (number === 1 ? name : `${name} (${number})`);

export const tidiedName = (typed: string): string => typed.replaceAll(/\s+/g, ' ').trim();

export const deckNamed = ({ id, names }: Pick<Import, 'id' | 'names'>, name: string, version: string): EventBody => ({
  kind: 'deckNamed',
  version,
  import: id,
  name,
  replaces: names.map((each) => each.version),
});

const plainNameOf = ({ names, label }: Nameable): string => names.at(-1)?.name ?? readableName(nameInLabel(label));

/** "on_call.txt" becomes "On call". */
function readableName(file: string): string {
  const stem = file.replace(/\.[a-z][a-z\d]{1,7}$/i, '').replaceAll('_', ' ');
  // Hyphens are deliberate in a name that has spaces, and in a date.
  const words = file.includes(' ')
    ? stem
    : stem.replaceAll(/(\d-(?=\d))|-/g, (_, inNumber?: string) => inNumber ?? ' ');
  return capitalized(tidiedName(words)) || file;
}
