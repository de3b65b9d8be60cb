/** Keeps of a side's HTML what a browser would show, and reports what is hidden and which words have a colour. */
import { getHueName } from './colours.ts';
import { isInvisible, parsePixels, type CssStyle } from './css-declarations.ts';
import {
  COUNTER_PROPERTY,
  getSelectorKeys,
  type ParsedStylesheet,
  parseCardStylesheet,
  computeElementStyle,
  type StyleContext,
} from './css-rules.ts';
import { hasOverline, getInputText, describeUnsupportedEffect, addOverlines } from './html-effects.ts';
import { hasMonospaceFont, isCodeTag, HIGHLIGHT_ATTRIBUTE } from './html-style.ts';
import {
  findElementsByTag,
  type HtmlElement,
  type HtmlNode,
  isBlockTag,
  isHiddenElement,
  getTextContent,
} from './html-tree.ts';
import { mathMlToTex } from './mathml-tex.ts';

export interface VisibleHtml {
  readonly nodes: readonly HtmlNode[];
  /** The text of hidden elements, and the names of their pictures. */
  readonly hidden: string;
  /** What a browser draws and a card cannot. */
  readonly undrawn: readonly string[];
  /** The words in each colour. Empty if one colour picks out a few words, because those are highlighted instead. */
  readonly colours: ReadonlyMap<string, string>;
  /** Whether the numbers beside lines of code were left out, which is no loss. */
  readonly hadLineNumbers: boolean;
}

/** An element of a template has this attribute once it is known to be shown. Its colour is only the deck's design. */
export const TEMPLATE_ATTRIBUTE = 'data-template';

export function addEmbeddedStylesheet(nodes: readonly HtmlNode[], styling: StyleContext): StyleContext {
  const css = findElementsByTag(nodes, /^style$/).map(getTextContent);
  return css.length === 0 ? styling : { ...styling, sheets: [...styling.sheets, parseCardStylesheet(css.join('\n'))] };
}

/** What has been found on the way through a side. */
interface Walk {
  readonly sheets: readonly ParsedStylesheet[];
  readonly path: ReadonlySet<string>[];
  readonly hidden: string[];
  readonly undrawn: string[];
  readonly colours: Map<string, string>;
  readonly recoloured: (readonly [attributes: Record<string, string>, hue: string])[];
  /** How many texts and pictures can be seen so far. */
  seen: number;
  hadLineNumbers: boolean;
}

/** What an element passes on to its children. */
interface Around {
  /** `null` in code and links, whose colours come from an editor or a page. */
  readonly hue: string | null;
  /** The properties that can make words invisible while they keep their place. */
  readonly veil: CssStyle;
  /** How many lines are drawn over the words. */
  readonly overlines: number;
}

export function extractVisibleHtml(all: readonly HtmlNode[], styling: StyleContext): VisibleHtml {
  const { sheets, outer } = addEmbeddedStylesheet(all, styling);
  const walk: Walk = {
    sheets,
    path: [...outer],
    hidden: [],
    undrawn: [],
    colours: new Map(),
    recoloured: [],
    seen: 0,
    hadLineNumbers: false,
  };
  const children = all.flatMap((node) => shownNodes(node, { hue: '', veil: {}, overlines: 0 }, walk));
  const { colours, recoloured, hidden, undrawn, hadLineNumbers } = walk;
  const hasPlainWords = colours.delete('');
  if (hasPlainWords && colours.size === 1) {
    for (const [attributes, hue] of recoloured) attributes[HIGHLIGHT_ATTRIBUTE] = hue;
    colours.clear();
  }
  const whiteSpace = outer
    .map((_, at) => computeElementStyle(spanOf([]), outer.slice(0, at + 1), sheets)['white-space'])
    .findLast(Boolean);
  const nodes = whiteSpace ? [spanOf(children, { 'white-space': whiteSpace })] : children;
  return { nodes, hidden: hidden.join(' '), undrawn, colours, hadLineNumbers };
}

const spanOf = (children: readonly HtmlNode[], style: CssStyle = {}): HtmlElement => ({
  name: 'span',
  attributes: {},
  children,
  style,
});

function shownNodes(node: HtmlNode, around: Around, walk: Walk): readonly HtmlNode[] {
  if (typeof node === 'string') return [shownText(node, around, walk)];
  if (isLineNumbers(node)) {
    walk.hadLineNumbers = true;
    return [];
  }
  walk.path.push(getSelectorKeys(node));
  const style =
    TEMPLATE_ATTRIBUTE in node.attributes
      ? templateStyle(node, walk)
      : computeElementStyle(node, walk.path, walk.sheets);
  const shown = shownElement({ ...node, style }, around, walk);
  walk.path.pop();
  return shown ? [shown] : [];
}

/** An editor places them beside the code, but in its HTML they stand between the lines. */
const isLineNumbers = (element: HtmlElement): boolean =>
  /line-?n(?:o|um)|gutter/i.test(element.attributes['class'] ?? '') && /^\s*\d[\d\s]*$/.test(getTextContent(element));

function shownText(text: string, { hue, veil, overlines }: Around, walk: Walk): string {
  if (text.trim() === '') return text;
  if (isInvisible(veil)) {
    walk.hidden.push(text);
    return text.replaceAll(/\S/g, '\u00a0');
  }
  walk.seen++;
  if (/[\p{L}\p{N}]/u.test(text.replaceAll(/\{\{c\d+/g, ''))) addWords(walk.colours, hue ?? '', text);
  return addOverlines(text, overlines);
}

/** The rules of a deck's design decide how a field breaks into lines, but they do not make all of it bold or code. */
function templateStyle(element: HtmlElement, { path, sheets }: Walk): CssStyle {
  const only = (names: RegExp, style: CssStyle): CssStyle =>
    Object.fromEntries(Object.entries(style).filter(([name, value]) => names.test(name) && value !== 'none'));
  return {
    ...only(/^(?:font|text|vertical)-/, computeElementStyle(element, path, [])),
    ...only(/^(?:display|white-space|list-style-type|counter)$/, computeElementStyle(element, path, sheets)),
  };
}

function shownElement(element: HtmlElement, around: Around, walk: Walk): HtmlElement | null {
  const { name, children, style = {} } = element;
  const veil = veilWithin(style, around.veil);
  if (isLeftOut(element, veil, walk)) {
    const pictures = findElementsByTag([{ ...element, attributes: {} }, ...children], /^img$/);
    walk.hidden.push(
      getTextContent(element),
      ...pictures.map(({ attributes }) => (attributes['src'] ?? '').slice(0, 100)),
    );
    return null;
  }
  if (MEDIUM.test(name)) walk.seen++;
  const overlines = around.overlines + Number(hasOverline(style));
  const isFormula = name === 'math' || name === 'anki-mathjax';
  const undrawn = isFormula && overlines > 0 ? 'a line above a formula' : undrawnIn(element, walk);
  if (undrawn !== undefined && !isInvisible(veil)) walk.undrawn.push(undrawn);
  if (name === 'math') return formulaOf(element);
  if (name === 'object' && element.attributes['data']) {
    return { name: 'img', attributes: { src: element.attributes['data'] }, children: [] };
  }
  const attributes = { ...element.attributes };
  // A rule marked as important may show what the element's own style hides.
  if (attributes['style']) attributes['style'] = attributes['style'].replaceAll(/display:\s*none/g, '');
  if (isHiddenElement({ name, attributes, children })) return element;
  const hue = hueWithin(name, style, around.hue);
  if ((hue ?? '') !== (around.hue ?? '')) walk.recoloured.push([attributes, hue ?? '']);
  const seenBefore = walk.seen;
  const inner = { hue, veil, overlines: isFormula ? 0 : overlines };
  const within = drawnChildren(element).flatMap((child) => shownNodes(child, inner, walk));
  if (!isInvisible(veil)) return asDisplayed({ name, attributes, style, children: within });
  // An invisible item still counts in its list.
  const isBlank = walk.seen === seenBefore && isBlockTag(name) && name !== 'li';
  if (isBlank) return { name: 'div', attributes: {}, children: [] };
  return asDisplayed({ name, attributes, style: { ...style, visibility: 'hidden' }, children: within });
}

/** The boxes of a template are its controls, and say nothing about the note. */
function drawnChildren(element: HtmlElement): readonly HtmlNode[] {
  const { name, attributes, children } = element;
  if (name === 'input' && !(TEMPLATE_ATTRIBUTE in attributes)) return [getInputText(element)];
  return name === 'q' ? ['“', ...children, '”'] : children;
}

function undrawnIn(element: HtmlElement, { path, undrawn }: Walk): string | undefined {
  if (TEMPLATE_ATTRIBUTE in element.attributes || undrawn.length >= MOST_UNDRAWN) return undefined;
  return describeUnsupportedEffect(
    element,
    path.some((keys) => keys.has('pre')),
  );
}

const MOST_UNDRAWN = 10;

const MEDIUM = /^(?:img|audio|video|svg|iframe|object|embed|math|anki-mathjax)$/;

function isLeftOut({ name, style = {} }: HtmlElement, veil: CssStyle, { path }: Walk): boolean {
  // KaTeX draws each formula a second time, for browsers without MathML.
  const isCopy = path.at(-1)?.has('.katex-html') === true;
  if (style['display'] === 'none' || isCopy || name === 'button' || name === 'template') return true;
  return MEDIUM.test(name) && isInvisible(name === 'img' ? { ...veil, color: '' } : veil);
}

/** A child can become visible again, unless something around it has no opacity. */
function veilWithin({ visibility, color, opacity }: CssStyle, outer: CssStyle): CssStyle {
  const own = (value: string | undefined): string | undefined => (value === 'inherit' ? undefined : value);
  return {
    visibility: own(visibility) ?? outer['visibility'],
    color: own(color) ?? outer['color'],
    opacity: isInvisible({ opacity }) ? opacity : outer['opacity'],
  };
}

/** Gives an element the name that says how its style displays it, so that the later steps need to know only names. */
function asDisplayed(element: HtmlElement): HtmlElement {
  const { name, children, style = {} } = element;
  const { display = '' } = style;
  const isBox = /^(?:block|flex|grid|flow-root)$/.test(display);
  if (/^(?:inline|contents)$/.test(display) && /^(?:div|p|li|h\d|d[dt]|section)$/.test(name)) {
    return { ...element, name: 'span' };
  }
  if (isBox && (name === 'span' || (name === 'li' && !(COUNTER_PROPERTY in style)))) return { ...element, name: 'div' };
  if (isBox && !isBlockTag(name) && !MEDIUM.test(name) && !/^(?:t[dh]|tbody|thead|br)$/.test(name)) {
    return { name: 'div', attributes: {}, children: [element] };
  }
  if (name !== 'span') return element;
  // Words that only a style keeps apart would run together.
  const space = (margin?: string): readonly string[] => (parsePixels(margin) > 0 ? [' '] : []);
  return { ...element, children: [...space(style['margin-left']), ...children, ...space(style['margin-right'])] };
}

/** The first words are enough to find them again. */
function addWords(colours: Map<string, string>, hue: string, words: string): void {
  const earlier = colours.get(hue) ?? '';
  if (earlier.length < 40) colours.set(hue, `${earlier} ${words.trim()}`.trim().slice(0, 40));
}

function hueWithin(name: string, style: CssStyle, outer: string | null): string | null {
  if (outer === null || name === 'a' || name === 'anki-mathjax' || isCodeTag(name) || hasMonospaceFont(style)) {
    return null;
  }
  const { color, 'background-color': paper = '' } = style;
  return getHueName(paper) || (color === undefined || color === 'inherit' ? outer : getHueName(color));
}

const formulaOf = (math: HtmlElement): HtmlElement => ({
  name: 'anki-mathjax',
  attributes: { block: String(math.attributes['display'] === 'block') },
  children: [mathMlToTex(math)],
});
