/** Computes how an element's text looks, from its tag name and CSS. */
import { parsePixels, type CssStyle } from './css-declarations.ts';
import type { HtmlElement } from './html-tree.ts';
import type { InlineMark, InlineMarks, LineRun } from './markdown-line.ts';

export interface TextStyle {
  readonly kind: Exclude<LineRun['kind'], 'markdown'>;
  /** Inline formatting, such as bold or a link. */
  readonly marks: InlineMarks;
  /** Which whitespace is preserved: `nothing`, only line `breaks`, or `spaces` as well as line breaks. */
  readonly preservedWhitespace: 'nothing' | 'breaks' | 'spaces';
  /** How many spaces the text is indented by the margins of its enclosing blocks. */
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

/** Marks an element whose colour is shown as a highlight. An empty value turns the highlight off for that element. */
export const HIGHLIGHT_ATTRIBUTE = 'data-marked';

const MARKS_BY_TAG: ReadonlyMap<string, InlineMark> = new Map(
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

/** If an element's `property` matches `value`, then `mark` is turned on or off. */
const STYLE_MARK_RULES: readonly (readonly [property: string, value: RegExp, mark: InlineMark, isSet: boolean])[] = [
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

export function computeTextStyle(element: HtmlElement, parentStyle: TextStyle): TextStyle {
  const { name, style = {} } = element;
  return {
    kind: computeKind(name, style, parentStyle.kind),
    marks: computeMarks(element, parentStyle.marks),
    preservedWhitespace: computePreservedWhitespace(style['white-space'] ?? 'inherit', parentStyle.preservedWhitespace),
    margin: Math.min(MAX_MARGIN_SPACES, parentStyle.margin + computeIndentSpaces(name, style)),
    listType: resolveInherited(style['list-style-type'], parentStyle.listType),
  };
}

const resolveInherited = (value: string | undefined, parentValue: string): string =>
  value === undefined || value === 'inherit' || value === 'unset' ? parentValue : value;

/** Everything inside a code tag is `code`. Other text in a monospace font is `typewriter`. */
function computeKind(name: string, style: CssStyle, parentKind: TextStyle['kind']): TextStyle['kind'] {
  if (parentKind === 'code' || isCodeTag(name)) return 'code';
  if (resolveInherited(style['font-family'], '') === '') return parentKind;
  return hasMonospaceFont(style) ? 'typewriter' : 'text';
}

function computeMarks({ name, attributes, style = {} }: HtmlElement, parentMarks: InlineMarks): InlineMarks {
  const marks = { ...parentMarks };
  const tagMark = MARKS_BY_TAG.get(name);
  if (tagMark) marks[tagMark] = tagMark;
  if (HIGHLIGHT_ATTRIBUTE in attributes) marks.mark = attributes[HIGHLIGHT_ATTRIBUTE] ? 'mark' : '';
  for (const [property, value, mark, isSet] of STYLE_MARK_RULES) {
    if (value.test(style[property] ?? '')) marks[mark] = isSet ? mark : '';
  }
  const url = name === 'a' ? (attributes['href'] ?? '').trim() : '';
  if (/^https?:\/\//i.test(url)) marks.link = url;
  // Links are underlined anyway.
  if (name !== 'a' && !marks.link && /underline/.test(style['text-decoration'] ?? '')) marks.u = 'u';
  return marks;
}

function computePreservedWhitespace(
  whiteSpace: string,
  parentValue: TextStyle['preservedWhitespace'],
): TextStyle['preservedWhitespace'] {
  if (/^(?:pre-line|preserve-breaks)/.test(whiteSpace)) return 'breaks';
  if (/^(?:pre|break-spaces)/.test(whiteSpace)) return 'spaces';
  return /^(?:normal|nowrap|collapse|initial)/.test(whiteSpace) ? 'nothing' : parentValue;
}

/** Editors indent by 40 pixels per level, which becomes four spaces. */
const PIXELS_PER_SPACE = 10;
/** A margin smaller than this is just spacing, not an indent. */
const MIN_INDENT_PIXELS = 18;
const MAX_MARGIN_SPACES = 40;

function computeIndentSpaces(name: string, style: CssStyle): number {
  if (!/^(?:div|p|dd|section)$/.test(name)) return 0;
  const pixels = parsePixels(style['margin-left']) + parsePixels(style['padding-left']);
  return pixels < MIN_INDENT_PIXELS ? 0 : Math.round(pixels / PIXELS_PER_SPACE);
}
