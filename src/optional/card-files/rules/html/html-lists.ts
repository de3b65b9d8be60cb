/** Finds the items of an HTML list, and the marker that a browser shows in front of each. */
import { COUNTER_PROPERTY } from './css-rules.ts';
import { type BlockLine, type FieldContext, type HtmlLine, layOutBlockLines } from './html-lines.ts';
import type { HtmlElement } from './html-tree.ts';

export const BULLET = '•';

export interface HtmlListItem {
  /** For example "3.", "C." or `BULLET`. */
  readonly marker: string;
  readonly lines: readonly HtmlLine[];
}

export interface HtmlLists {
  /** The lines above the first marker. If the list has no markers, that's all of them. */
  readonly unmarked: readonly HtmlLine[];
  /** A new list starts whenever the markers switch between bullets and anything else. */
  readonly lists: readonly (readonly HtmlListItem[])[];
}

/**
 * Groups a list element's lines into items. Content without a marker belongs to the item above it, because editors put
 * a nested list next to its parent item rather than inside it.
 */
export function parseHtmlLists(list: BlockLine, context: FieldContext): HtmlLists {
  const lines = flattenItems(isItem(list) ? [list] : layOutBlockLines(list, context), context);
  const markers = computeMarkers(list.element, lines.filter(isItem));
  const unmarked: HtmlLine[] = [];
  const lists: HtmlListItem[][] = [];
  let currentLines = unmarked;
  for (const line of lines) {
    if (!isItem(line)) currentLines.push(line);
    const marker = markers.get(line);
    if (!marker) continue;
    currentLines = [];
    const lastList = lists.at(-1);
    if (lastList && (lastList[0]?.marker === BULLET) === (marker === BULLET)) {
      lastList.push({ marker, lines: currentLines });
    } else lists.push([{ marker, lines: currentLines }]);
  }
  return { unmarked, lists };
}

const isItem = (line: HtmlLine): line is BlockLine & { readonly element: { readonly name: 'li' } } =>
  line.kind === 'block' && line.element.name === 'li';

/**
 * Inserts each item's content lines after the item. An `<li>` among those lines is really the next item, following an
 * unclosed tag, so it's flattened too.
 */
const flattenItems = (lines: readonly HtmlLine[], context: FieldContext): readonly HtmlLine[] =>
  lines.flatMap((line) => (isItem(line) ? [line, ...flattenItems(layOutBlockLines(line, context), context)] : [line]));

/** Maps each item to its marker. An invisible item gets no marker, but still uses up a number. */
function computeMarkers({ name, attributes }: HtmlElement, items: readonly BlockLine[]): ReadonlyMap<HtmlLine, string> {
  const { start, reversed } = name === 'ol' ? attributes : {};
  const step = reversed === undefined ? 1 : -1;
  const markers = new Map<HtmlLine, string>();
  let nextNumber = parseInteger(start) ?? (step === 1 ? 1 : items.length);
  for (const item of items) {
    const { attributes: itemAttributes, style = {} } = item.element;
    const number = parseInteger(itemAttributes['value']) ?? nextNumber;
    if (style['visibility'] !== 'hidden') {
      markers.set(item, formatMarker(number, style[COUNTER_PROPERTY] ?? item.textStyle.listType));
    }
    nextNumber = number + step;
  }
  return markers;
}

function parseInteger(text = ''): number | undefined {
  const digits = /^\s*[-+]?\d{1,9}/.exec(text)?.[0];
  return digits === undefined ? undefined : Number(digits);
}

/** Returns '' if there's no marker. Numerals in other scripts become ordinary digits. */
function formatMarker(number: number, listType: string): string {
  if (listType === 'none') return '';
  // A quoted `list-style-type` is the marker itself, as in `list-style-type: "→"`.
  const customMarker = /^(["'])([^\\]{0,12})\1/.exec(listType)?.[2];
  if (customMarker !== undefined) return customMarker.trim().replace(/^[-*–]$/, BULLET);
  if (/^(?:disc|circle|square|initial|["'])/.test(listType)) return BULLET;
  const numeral = formatNumeral(number, listType);
  return `${listType.startsWith('upper-') ? numeral.toUpperCase() : numeral}.`;
}

function formatNumeral(number: number, listType: string): string {
  if (listType === 'decimal-leading-zero') return String(number).padStart(2, '0');
  if (number < 1) return String(number);
  if (/-(?:alpha|latin)$/.test(listType)) return toLetters(number, 'abcdefghijklmnopqrstuvwxyz');
  if (listType === 'lower-greek') return toLetters(number, 'αβγδεζηθικλμνξοπρστυφχψω');
  return listType.endsWith('-roman') && number < 4000 ? toRoman(number) : String(number);
}

/** Counts as spreadsheet columns do: 1 is "a", 26 is "z" and 27 is "aa". */
function toLetters(number: number, alphabet: string): string {
  if (number === 0) return '';
  return toLetters(Math.floor((number - 1) / alphabet.length), alphabet) + alphabet[(number - 1) % alphabet.length];
}

const ROMAN_NUMERAL_VALUES = {
  m: 1000,
  cm: 900,
  d: 500,
  cd: 400,
  c: 100,
  xc: 90,
  l: 50,
  xl: 40,
  x: 10,
  ix: 9,
  v: 5,
  iv: 4,
  i: 1,
};

function toRoman(number: number): string {
  const entry = Object.entries(ROMAN_NUMERAL_VALUES).find(([, value]) => value <= number);
  return entry ? entry[0] + toRoman(number - entry[1]) : '';
}
