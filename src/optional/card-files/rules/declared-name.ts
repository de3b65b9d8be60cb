/** Finds the deck name that a file declares. It's only a suggestion, so it never affects a card's identity or tags. */
import { DEFAULT_DECK, unescapeName } from './export/anki-text-export.ts';
import { findGuidColumn } from './table/columns.ts';
import { getDeclaredColumn, getHeaderValue } from './table/file-headers.ts';
import type { CardTable } from './table/card-table.ts';

/** Names that are probably less informative than the file's name. */
const GENERIC_NAME_PATTERN = /^(?:default|untitled|(?:my |anki )?(?:(?:flash ?)?cards|deck|notes|questions|quiz))$/i;

/**
 * Returns the decks' common parent, such as "Birds" for `Birds::Owls` and `Birds::Gulls`, or '' if there isn't one.
 * Generic names are left out, and nested names are joined with ": ".
 */
export function findCommonDeckName(decks: readonly string[]): string {
  const [firstPath = [], ...otherPaths] = Array.from(new Set(decks), (deck) =>
    deck
      .replaceAll(/\s+/g, ' ')
      .split('::')
      .map((part) => part.trim()),
  );
  const mismatchIndex = firstPath.findIndex((part, index) => otherPaths.some((path) => path[index] !== part));
  return (mismatchIndex < 0 ? firstPath : firstPath.slice(0, mismatchIndex))
    .filter((part) => part !== '' && !GENERIC_NAME_PATTERN.test(part))
    .join(': ');
}

/**
 * Takes the name from the title around a JSON list, or else a deck column, or else Anki's `#deck` header. Returns '' if
 * there's no useful name.
 */
export function findTableDeckName(table: CardTable): string {
  const { headers, names, rows, title } = table;
  const declaredColumn = getDeclaredColumn(headers, 'deck');
  const column = declaredColumn >= 0 ? declaredColumn : names.findIndex((name) => /^deck(?:[ _-]?name)?$/i.test(name));
  const defaultDeck = getHeaderValue(headers, 'deck');
  const name = title || findCommonDeckName(rows.map(({ cells }) => cells[column]?.trim() || defaultDeck));
  if (!rows[0]?.cells[findGuidColumn(table)]?.startsWith('quorum-')) return name;
  return name === DEFAULT_DECK ? '' : unescapeName(name);
}
