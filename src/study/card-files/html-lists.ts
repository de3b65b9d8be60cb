/** Finds the items of a list, and the marker that a browser shows in front of each. */
import { COUNTER_PROPERTY } from './css-rules.ts';
import { type BlockLine, type FieldContext, type HtmlLine, layOutBlockLines } from './html-lines.ts';
import type { HtmlElement } from './html-tree.ts';

export const BULLET = '•';

export interface HtmlListItem {
  /** Such as "3.", "C." or `BULLET`. */
  readonly marker: string;
  readonly lines: readonly HtmlLine[];
}

export interface HtmlLists {
  /** The lines above the first marker, which are all of them if the list has no markers. */
  readonly unmarked: readonly HtmlLine[];
  /** Another list begins wherever bullets and other markers take turns. */
  readonly lists: readonly (readonly HtmlListItem[])[];
}

/** Whatever has no marker belongs to the item above it, because editors put an inner list beside its item. */
export function parseHtmlLists(list: BlockLine, field: FieldContext): HtmlLists {
  const lines = withItemsOpened(isItem(list) ? [list] : layOutBlockLines(list, field), field);
  const markers = markersOf(list.element, lines.filter(isItem));
  const unmarked: HtmlLine[] = [];
  const lists: HtmlListItem[][] = [];
  let open = unmarked;
  for (const line of lines) {
    if (!isItem(line)) open.push(line);
    const marker = markers.get(line);
    if (!marker) continue;
    open = [];
    const last = lists.at(-1);
    if (last && (last[0]?.marker === BULLET) === (marker === BULLET)) last.push({ marker, lines: open });
    else lists.push([{ marker, lines: open }]);
  }
  return { unmarked, lists };
}

const isItem = (line: HtmlLine): line is BlockLine & { readonly element: { readonly name: 'li' } } =>
  line.kind === 'block' && line.element.name === 'li';

/** Puts the lines of each item after it. An item among those is the next one, after a tag that was not closed. */
const withItemsOpened = (lines: readonly HtmlLine[], field: FieldContext): readonly HtmlLine[] =>
  lines.flatMap((line) => (isItem(line) ? [line, ...withItemsOpened(layOutBlockLines(line, field), field)] : [line]));

function markersOf({ name, attributes }: HtmlElement, items: readonly BlockLine[]): ReadonlyMap<HtmlLine, string> {
  const { start, reversed } = name === 'ol' ? attributes : {};
  const step = reversed === undefined ? 1 : -1;
  const markers = new Map<HtmlLine, string>();
  let next = integerOf(start) ?? (step === 1 ? 1 : items.length);
  for (const item of items) {
    const { attributes: own, style = {} } = item.element;
    const number = integerOf(own['value']) ?? next;
    if (style['visibility'] !== 'hidden')
      markers.set(item, markerOf(number, style[COUNTER_PROPERTY] ?? item.look.listType));
    next = number + step;
  }
  return markers;
}

function integerOf(text = ''): number | undefined {
  const digits = /^\s*[-+]?\d{1,9}/.exec(text)?.[0];
  return digits === undefined ? undefined : Number(digits);
}

/** Empty if there is none. The numerals of other scripts become digits. */
function markerOf(number: number, type: string): string {
  if (type === 'none') return '';
  const own = /^(["'])([^\\]{0,12})\1/.exec(type)?.[2];
  if (own !== undefined) return own.trim().replace(/^[-*–]$/, BULLET);
  if (/^(?:disc|circle|square|initial|["'])/.test(type)) return BULLET;
  const numeral = numeralOf(number, type);
  return `${type.startsWith('upper-') ? numeral.toUpperCase() : numeral}.`;
}

function numeralOf(number: number, type: string): string {
  if (type === 'decimal-leading-zero') return String(number).padStart(2, '0');
  if (number < 1) return String(number);
  if (/-(?:alpha|latin)$/.test(type)) return lettersOf(number, 'abcdefghijklmnopqrstuvwxyz');
  if (type === 'lower-greek') return lettersOf(number, 'αβγδεζηθικλμνξοπρστυφχψω');
  return type.endsWith('-roman') && number < 4000 ? romanOf(number) : String(number);
}

function lettersOf(number: number, alphabet: string): string {
  if (number === 0) return '';
  return lettersOf(Math.floor((number - 1) / alphabet.length), alphabet) + alphabet[(number - 1) % alphabet.length];
}

const romanValues = {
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

function romanOf(number: number): string {
  const found = Object.entries(romanValues).find(([, value]) => value <= number);
  return found ? found[0] + romanOf(number - found[1]) : '';
}
