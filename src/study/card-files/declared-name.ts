/** The name that a file gives its own deck. It's only a suggestion, so it never affects a card's identity or tags. */
import { findGuidColumn } from './columns.ts';
import { getDeclaredColumn, getHeaderValue } from './file-headers.ts';
import type { CardTable } from './card-table.ts';

/** Names that say less than the file's name probably does. */
const GENERIC = /^(?:default|untitled|(?:my |anki )?(?:(?:flash ?)?cards|deck|notes|questions|quiz))$/i;

/** What all of these decks have in common: "Birds" for `Birds::Owls` and `Birds::Gulls`. Empty if there's nothing. */
export function findCommonDeckName(decks: readonly string[]): string {
  const [first = [], ...others] = Array.from(new Set(decks), (deck) =>
    deck
      .replaceAll(/\s+/g, ' ')
      .split('::')
      .map((part) => part.trim()),
  );
  const end = first.findIndex((part, at) => others.some((other) => other[at] !== part));
  return (end < 0 ? first : first.slice(0, end)).filter((part) => part !== '' && !GENERIC.test(part)).join(': ');
}

/** From the title around a JSON list, a deck column or Anki's `#deck` header. */
export function findTableDeckName(table: CardTable): string {
  const { headers, names, rows, title } = table;
  // Quorum's own exports put all cards into a deck called Quorum.
  if (rows[0]?.cells[findGuidColumn(table)]?.startsWith('quorum-')) return '';
  const declared = getDeclaredColumn(headers, 'deck');
  const column = declared >= 0 ? declared : names.findIndex((name) => /^deck(?:[ _-]?name)?$/i.test(name));
  const usual = getHeaderValue(headers, 'deck');
  return title || findCommonDeckName(rows.map(({ cells }) => cells[column]?.trim() || usual));
}
