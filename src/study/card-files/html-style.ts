/** Finds out how the words of an element look, from its name and its style. */
import { parsePixels, type CssStyle } from './css-declarations.ts';
import type { HtmlElement } from './html-tree.ts';
import type { InlineMark, InlineMarks, LineRun } from './markdown-line.ts';

export interface TextStyle {
  readonly kind: Exclude<LineRun['kind'], 'markdown'>;
  readonly marks: InlineMarks;
  /** What is shown as it was typed, while other white space counts as one space. */
  readonly preservedWhitespace: 'nothing' | 'breaks' | 'spaces';
  /** By how many spaces the margins of the blocks around it indent its lines. */
  readonly margin: number;
  /** The value of `list-style-type`. */
  readonly listType: string;
}

export const defaultTextStyle: TextStyle = {
  kind: 'text',
  marks: {},
  preservedWhitespace: 'nothing',
  margin: 0,
  listType: 'disc',
};

/** The attribute of an element whose colour is shown as a highlight. If it is empty, the highlight ends there. */
export const HIGHLIGHT_ATTRIBUTE = 'data-marked';

const marksByName: ReadonlyMap<string, InlineMark> = new Map(
  Object.entries({
    b: 'b strong',
    i: 'i em cite',
    s: 's strike del',
    u: 'u ins',
    mark: 'mark',
    sup: 'sup',
    sub: 'sub',
  }).flatMap(([mark, names]) => names.split(' ').map((name) => [name, mark as InlineMark] as const)),
);

const marksByStyle: readonly (readonly [property: string, value: RegExp, mark: InlineMark, isSet: boolean])[] = [
  ['font-weight', /^(?:bold|[6-9]00)/, 'b', true],
  ['font-weight', /^(?:normal|[1-4]00)/, 'b', false],
  ['font-style', /^italic/, 'i', true],
  ['font-style', /^normal/, 'i', false],
  ['text-decoration', /line-through/, 's', true],
  ['vertical-align', /^super/, 'sup', true],
  ['top', /^-0\.5em/, 'sup', true],
  ['vertical-align', /^sub/, 'sub', true],
  ['bottom', /^-0\.25em/, 'sub', true],
];

export const isCodeTag = (name: string): boolean => /^(?:pre|code|kbd|tt|samp)$/.test(name);
export const hasMonospaceFont = (style: CssStyle): boolean =>
  /mono(?!type)|courier|consol|menlo|monaco|\bcode\b/.test(style['font-family'] ?? '');

export function computeTextStyle(element: HtmlElement, outer: TextStyle): TextStyle {
  const { name, style = {} } = element;
  return {
    kind: kindOf(name, style, outer.kind),
    marks: marksOf(element, outer.marks),
    preservedWhitespace: keptBy(style['white-space'] ?? 'inherit', outer.preservedWhitespace),
    margin: Math.min(WIDEST_MARGIN, outer.margin + marginOf(name, style)),
    listType: inherited(style['list-style-type'], outer.listType),
  };
}

const inherited = (value: string | undefined, outer: string): string =>
  value === undefined || value === 'inherit' || value === 'unset' ? outer : value;

function kindOf(name: string, style: CssStyle, outer: TextStyle['kind']): TextStyle['kind'] {
  if (outer === 'code' || isCodeTag(name)) return 'code';
  if (inherited(style['font-family'], '') === '') return outer;
  return hasMonospaceFont(style) ? 'typewriter' : 'text';
}

function marksOf({ name, attributes, style = {} }: HtmlElement, outer: InlineMarks): InlineMarks {
  const marks = { ...outer };
  const named = marksByName.get(name);
  if (named) marks[named] = named;
  if (HIGHLIGHT_ATTRIBUTE in attributes) marks.mark = attributes[HIGHLIGHT_ATTRIBUTE] ? 'mark' : '';
  for (const [property, value, mark, isSet] of marksByStyle) {
    if (value.test(style[property] ?? '')) marks[mark] = isSet ? mark : '';
  }
  const address = name === 'a' ? (attributes['href'] ?? '').trim() : '';
  if (/^https?:\/\//i.test(address)) marks.link = address;
  // A link is underlined anyway.
  if (name !== 'a' && !marks.link && /underline/.test(style['text-decoration'] ?? '')) marks.u = 'u';
  return marks;
}

function keptBy(whiteSpace: string, outer: TextStyle['preservedWhitespace']): TextStyle['preservedWhitespace'] {
  if (/^(?:pre-line|preserve-breaks)/.test(whiteSpace)) return 'breaks';
  if (/^(?:pre|break-spaces)/.test(whiteSpace)) return 'spaces';
  return /^(?:normal|nowrap|collapse|initial)/.test(whiteSpace) ? 'nothing' : outer;
}

/** Editors indent by 40 pixels a level, which become four spaces. A much smaller margin only keeps things apart. */
const PIXELS_PER_SPACE = 10;
const LEAST_INDENT_PIXELS = 18;
const WIDEST_MARGIN = 40;

function marginOf(name: string, style: CssStyle): number {
  if (!/^(?:div|p|dd|section)$/.test(name)) return 0;
  const pixels = parsePixels(style['margin-left']) + parsePixels(style['padding-left']);
  return pixels < LEAST_INDENT_PIXELS ? 0 : Math.round(pixels / PIXELS_PER_SPACE);
}
