/** Keeps of a side's HTML what a browser would show, and reports what is hidden and which words have a colour. */
import { hueOf } from './colours.ts';
import { isInvisible, pixelsOf, type Style } from './css-declarations.ts';
import { COUNTER, keysOf, type Sheet, sheetOf, styleOf, type Styling } from './css-rules.ts';
import { hasOverline, textOfInput, undrawnOf, withOverlines } from './html-effects.ts';
import { hasFixedWidth, isCodeName, MARKED } from './html-style.ts';
import { elementsIn, type HtmlElement, type HtmlNode, isBlock, isHidden, textIn } from './html-tree.ts';
import { texOfMathMl } from './mathml-tex.ts';

export interface ShownHtml {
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
export const OF_TEMPLATE = 'data-template';

export function withOwnSheet(nodes: readonly HtmlNode[], styling: Styling): Styling {
  const css = elementsIn(nodes, /^style$/).map(textIn);
  return css.length === 0 ? styling : { ...styling, sheets: [...styling.sheets, sheetOf(css.join('\n'))] };
}

/** What has been found on the way through a side. */
interface Walk {
  readonly sheets: readonly Sheet[];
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
  readonly veil: Style;
  /** How many lines are drawn over the words. */
  readonly overlines: number;
}

export function shownHtml(all: readonly HtmlNode[], styling: Styling): ShownHtml {
  const { sheets, outer } = withOwnSheet(all, styling);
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
    for (const [attributes, hue] of recoloured) attributes[MARKED] = hue;
    colours.clear();
  }
  const whiteSpace = outer
    .map((_, at) => styleOf(spanOf([]), outer.slice(0, at + 1), sheets)['white-space'])
    .findLast(Boolean);
  const nodes = whiteSpace ? [spanOf(children, { 'white-space': whiteSpace })] : children;
  return { nodes, hidden: hidden.join(' '), undrawn, colours, hadLineNumbers };
}

const spanOf = (children: readonly HtmlNode[], style: Style = {}): HtmlElement => ({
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
  walk.path.push(keysOf(node));
  const style = OF_TEMPLATE in node.attributes ? templateStyle(node, walk) : styleOf(node, walk.path, walk.sheets);
  const shown = shownElement({ ...node, style }, around, walk);
  walk.path.pop();
  return shown ? [shown] : [];
}

/** An editor places them beside the code, but in its HTML they stand between the lines. */
const isLineNumbers = (element: HtmlElement): boolean =>
  /line-?n(?:o|um)|gutter/i.test(element.attributes['class'] ?? '') && /^\s*\d[\d\s]*$/.test(textIn(element));

function shownText(text: string, { hue, veil, overlines }: Around, walk: Walk): string {
  if (text.trim() === '') return text;
  if (isInvisible(veil)) {
    walk.hidden.push(text);
    return text.replaceAll(/\S/g, '\u00a0');
  }
  walk.seen++;
  if (/[\p{L}\p{N}]/u.test(text.replaceAll(/\{\{c\d+/g, ''))) addWords(walk.colours, hue ?? '', text);
  return withOverlines(text, overlines);
}

/** The rules of a deck's design decide how a field breaks into lines, but they do not make all of it bold or code. */
function templateStyle(element: HtmlElement, { path, sheets }: Walk): Style {
  const only = (names: RegExp, style: Style): Style =>
    Object.fromEntries(Object.entries(style).filter(([name, value]) => names.test(name) && value !== 'none'));
  return {
    ...only(/^(?:font|text|vertical)-/, styleOf(element, path, [])),
    ...only(/^(?:display|white-space|list-style-type|counter)$/, styleOf(element, path, sheets)),
  };
}

function shownElement(element: HtmlElement, around: Around, walk: Walk): HtmlElement | null {
  const { name, children, style = {} } = element;
  const veil = veilWithin(style, around.veil);
  if (isLeftOut(element, veil, walk)) {
    const pictures = elementsIn([{ ...element, attributes: {} }, ...children], /^img$/);
    walk.hidden.push(textIn(element), ...pictures.map(({ attributes }) => (attributes['src'] ?? '').slice(0, 100)));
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
  if (isHidden({ name, attributes, children })) return element;
  const hue = hueWithin(name, style, around.hue);
  if ((hue ?? '') !== (around.hue ?? '')) walk.recoloured.push([attributes, hue ?? '']);
  const seenBefore = walk.seen;
  const inner = { hue, veil, overlines: isFormula ? 0 : overlines };
  const within = drawnChildren(element).flatMap((child) => shownNodes(child, inner, walk));
  if (!isInvisible(veil)) return asDisplayed({ name, attributes, style, children: within });
  // An invisible item still counts in its list.
  const isBlank = walk.seen === seenBefore && isBlock(name) && name !== 'li';
  if (isBlank) return { name: 'div', attributes: {}, children: [] };
  return asDisplayed({ name, attributes, style: { ...style, visibility: 'hidden' }, children: within });
}

/** The boxes of a template are its controls, and say nothing about the note. */
function drawnChildren(element: HtmlElement): readonly HtmlNode[] {
  const { name, attributes, children } = element;
  if (name === 'input' && !(OF_TEMPLATE in attributes)) return [textOfInput(element)];
  return name === 'q' ? ['“', ...children, '”'] : children;
}

function undrawnIn(element: HtmlElement, { path, undrawn }: Walk): string | undefined {
  if (OF_TEMPLATE in element.attributes || undrawn.length >= MOST_UNDRAWN) return undefined;
  return undrawnOf(
    element,
    path.some((keys) => keys.has('pre')),
  );
}

const MOST_UNDRAWN = 10;

const MEDIUM = /^(?:img|audio|video|svg|iframe|object|embed|math|anki-mathjax)$/;

function isLeftOut({ name, style = {} }: HtmlElement, veil: Style, { path }: Walk): boolean {
  // KaTeX draws each formula a second time, for browsers without MathML.
  const isCopy = path.at(-1)?.has('.katex-html') === true;
  if (style['display'] === 'none' || isCopy || name === 'button' || name === 'template') return true;
  return MEDIUM.test(name) && isInvisible(name === 'img' ? { ...veil, color: '' } : veil);
}

/** A child can become visible again, unless something around it has no opacity. */
function veilWithin({ visibility, color, opacity }: Style, outer: Style): Style {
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
  if (isBox && (name === 'span' || (name === 'li' && !(COUNTER in style)))) return { ...element, name: 'div' };
  if (isBox && !isBlock(name) && !MEDIUM.test(name) && !/^(?:t[dh]|tbody|thead|br)$/.test(name)) {
    return { name: 'div', attributes: {}, children: [element] };
  }
  if (name !== 'span') return element;
  // Words that only a style keeps apart would run together.
  const space = (margin?: string): readonly string[] => (pixelsOf(margin) > 0 ? [' '] : []);
  return { ...element, children: [...space(style['margin-left']), ...children, ...space(style['margin-right'])] };
}

/** The first words are enough to find them again. */
function addWords(colours: Map<string, string>, hue: string, words: string): void {
  const earlier = colours.get(hue) ?? '';
  if (earlier.length < 40) colours.set(hue, `${earlier} ${words.trim()}`.trim().slice(0, 40));
}

function hueWithin(name: string, style: Style, outer: string | null): string | null {
  if (outer === null || name === 'a' || name === 'anki-mathjax' || isCodeName(name) || hasFixedWidth(style)) {
    return null;
  }
  const { color, 'background-color': paper = '' } = style;
  return hueOf(paper) || (color === undefined || color === 'inherit' ? outer : hueOf(color));
}

const formulaOf = (math: HtmlElement): HtmlElement => ({
  name: 'anki-mathjax',
  attributes: { block: String(math.attributes['display'] === 'block') },
  children: [texOfMathMl(math)],
});
