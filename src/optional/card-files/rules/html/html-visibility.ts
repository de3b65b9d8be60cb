/** Reduces a side's HTML to what a browser would show, and reports any hidden content and coloured text. */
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
  /** The text of hidden elements, and the names of their images. */
  readonly hidden: string;
  /** Descriptions of visual effects in the HTML that a card can't reproduce. */
  readonly undrawn: readonly string[];
  /**
   * The first few words in each hue, keyed by the hue's name. Empty if the text mixes uncoloured words with just one
   * hue, because we highlight that hue instead.
   */
  readonly colours: ReadonlyMap<string, string>;
  /** Whether line numbers next to code were dropped. That doesn't count as losing text. */
  readonly hadLineNumbers: boolean;
}

/**
 * Marks an element that comes from an Anki template and is known to be visible. Its colour is just the deck's design.
 */
export const TEMPLATE_ATTRIBUTE = 'data-template';

/** Returns `styling` with the CSS from any `<style>` elements in `nodes` added as its last stylesheet. */
export function addEmbeddedStylesheet(nodes: readonly HtmlNode[], styling: StyleContext): StyleContext {
  const css = findElementsByTag(nodes, /^style$/).map(getTextContent);
  return css.length === 0 ? styling : { ...styling, sheets: [...styling.sheets, parseCardStylesheet(css.join('\n'))] };
}

/** The state that accumulates while we walk a side's tree. */
interface WalkState {
  readonly sheets: readonly ParsedStylesheet[];
  /** The selectors that match each element (see `getSelectorKeys`), from the outermost one down to the current one. */
  readonly selectorPath: ReadonlySet<string>[];
  readonly hidden: string[];
  readonly undrawn: string[];
  /** As in `VisibleHtml`, but uncoloured text is included, under ''. */
  readonly colours: Map<string, string>;
  /** The attributes of each element that changes the hue, so that it can be marked as highlighted afterwards. */
  readonly recoloured: (readonly [attributes: Record<string, string>, hue: string])[];
  /** The number of visible text nodes and media elements so far. */
  visibleCount: number;
  hadLineNumbers: boolean;
}

/** The state that an element passes on to its children. */
interface InheritedState {
  /**
   * The hue's name, or '' for uncoloured text. `null` inside code, links and formulas, whose colours we ignore because
   * they come from an editor or a web page.
   */
  readonly hue: string | null;
  /** The CSS properties that can make text invisible while it still takes up space. */
  readonly visibilityStyle: CssStyle;
  /** The number of overlines above the text. */
  readonly overlines: number;
}

/** Applies the stylesheets to a side's nodes, sets `style` on the elements and removes those that are hidden. */
export function extractVisibleHtml(allNodes: readonly HtmlNode[], styling: StyleContext): VisibleHtml {
  const { sheets, outer } = addEmbeddedStylesheet(allNodes, styling);
  const state: WalkState = {
    sheets,
    selectorPath: [...outer],
    hidden: [],
    undrawn: [],
    colours: new Map(),
    recoloured: [],
    visibleCount: 0,
    hadLineNumbers: false,
  };
  const children = allNodes.flatMap((node) => visitNode(node, { hue: '', visibilityStyle: {}, overlines: 0 }, state));
  const { colours, recoloured, hidden, undrawn, hadLineNumbers } = state;
  const hasUncolouredText = colours.delete('');
  if (hasUncolouredText && colours.size === 1) {
    for (const [attributes, hue] of recoloured) attributes[HIGHLIGHT_ATTRIBUTE] = hue;
    colours.clear();
  }
  // The side inherits `white-space` from the innermost enclosing element that sets it.
  const whiteSpace = outer
    .map((_, index) => computeElementStyle(createSpan([]), outer.slice(0, index + 1), sheets)['white-space'])
    .findLast(Boolean);
  const nodes = whiteSpace ? [createSpan(children, { 'white-space': whiteSpace })] : children;
  return { nodes, hidden: hidden.join(' '), undrawn, colours, hadLineNumbers };
}

const createSpan = (children: readonly HtmlNode[], style: CssStyle = {}): HtmlElement => ({
  name: 'span',
  attributes: {},
  children,
  style,
});

function visitNode(node: HtmlNode, inherited: InheritedState, state: WalkState): readonly HtmlNode[] {
  if (typeof node === 'string') return [visitText(node, inherited, state)];
  if (isLineNumberGutter(node)) {
    state.hadLineNumbers = true;
    return [];
  }
  state.selectorPath.push(getSelectorKeys(node));
  const style =
    TEMPLATE_ATTRIBUTE in node.attributes
      ? computeTemplateStyle(node, state)
      : computeElementStyle(node, state.selectorPath, state.sheets);
  const visibleElement = visitElement({ ...node, style }, inherited, state);
  state.selectorPath.pop();
  return visibleElement ? [visibleElement] : [];
}

/** An editor displays line numbers next to the code, but in its HTML they're mixed in with the lines. */
const isLineNumberGutter = (element: HtmlElement): boolean =>
  /line-?n(?:o|um)|gutter/i.test(element.attributes['class'] ?? '') && /^\s*\d[\d\s]*$/.test(getTextContent(element));

/** Returns the text to display. Invisible text becomes no-break spaces, because it still takes up room. */
function visitText(text: string, { hue, visibilityStyle, overlines }: InheritedState, state: WalkState): string {
  if (text.trim() === '') return text;
  if (isInvisible(visibilityStyle)) {
    state.hidden.push(text);
    return text.replaceAll(/\S/g, '\u00a0');
  }
  state.visibleCount++;
  if (/[\p{L}\p{N}]/u.test(text.replaceAll(/\{\{c\d+/g, ''))) recordColouredWords(state.colours, hue ?? '', text);
  return addOverlines(text, overlines);
}

/** A deck's stylesheet decides how a field breaks into lines, but we don't let it make the whole field bold or code. */
function computeTemplateStyle(element: HtmlElement, { selectorPath, sheets }: WalkState): CssStyle {
  const pickProperties = (namePattern: RegExp, style: CssStyle): CssStyle =>
    Object.fromEntries(Object.entries(style).filter(([name, value]) => namePattern.test(name) && value !== 'none'));
  return {
    ...pickProperties(/^(?:font|text|vertical)-/, computeElementStyle(element, selectorPath, [])),
    ...pickProperties(
      /^(?:display|white-space|list-style-type|counter)$/,
      computeElementStyle(element, selectorPath, sheets),
    ),
  };
}

/** Returns the element with only its visible content, or `null` if the whole element is dropped. */
function visitElement(element: HtmlElement, inherited: InheritedState, state: WalkState): HtmlElement | null {
  const { name, children, style = {} } = element;
  const visibilityStyle = inheritVisibility(style, inherited.visibilityStyle);
  if (shouldDropElement(element, visibilityStyle, state)) {
    const images = findElementsByTag([{ ...element, attributes: {} }, ...children], /^img$/);
    state.hidden.push(
      getTextContent(element),
      ...images.map(({ attributes }) => (attributes['src'] ?? '').slice(0, 100)),
    );
    return null;
  }
  if (MEDIA_TAG_PATTERN.test(name)) state.visibleCount++;
  const overlines = inherited.overlines + Number(hasOverline(style));
  const isFormula = name === 'math' || name === 'anki-mathjax';
  const unsupportedEffect =
    isFormula && overlines > 0 ? 'a line above a formula' : findUnsupportedEffect(element, state);
  if (unsupportedEffect !== undefined && !isInvisible(visibilityStyle)) state.undrawn.push(unsupportedEffect);
  if (name === 'math') return convertMathElement(element);
  if (name === 'object' && element.attributes['data']) {
    return { name: 'img', attributes: { src: element.attributes['data'] }, children: [] };
  }
  const attributes = { ...element.attributes };
  // An `!important` rule may show an element that its inline style hides.
  if (attributes['style']) attributes['style'] = attributes['style'].replaceAll(/display:\s*none/g, '');
  if (isHiddenElement({ name, attributes, children })) return element;
  const hue = computeHue(name, style, inherited.hue);
  if ((hue ?? '') !== (inherited.hue ?? '')) state.recoloured.push([attributes, hue ?? '']);
  const visibleCountBefore = state.visibleCount;
  const childState = { hue, visibilityStyle, overlines: isFormula ? 0 : overlines };
  const visibleChildren = getRenderedChildren(element).flatMap((child) => visitNode(child, childState, state));
  if (!isInvisible(visibilityStyle)) return applyDisplayStyle({ name, attributes, style, children: visibleChildren });
  // An invisible block with nothing visible inside becomes an empty `<div>`. A list item is kept, because it still
  // counts towards the numbering.
  const isBlank = state.visibleCount === visibleCountBefore && isBlockTag(name) && name !== 'li';
  if (isBlank) return { name: 'div', attributes: {}, children: [] };
  return applyDisplayStyle({ name, attributes, style: { ...style, visibility: 'hidden' }, children: visibleChildren });
}

/**
 * Returns the children as a browser draws them, with an `<input>`'s value and a `<q>`'s quotation marks. A template's
 * inputs are controls rather than part of the note, so they aren't turned into text.
 */
function getRenderedChildren(element: HtmlElement): readonly HtmlNode[] {
  const { name, attributes, children } = element;
  if (name === 'input' && !(TEMPLATE_ATTRIBUTE in attributes)) return [getInputText(element)];
  return name === 'q' ? ['“', ...children, '”'] : children;
}

/**
 * Describes the element's unsupported effect, if any, unless it's part of a template or we've already listed enough.
 */
function findUnsupportedEffect(element: HtmlElement, { selectorPath, undrawn }: WalkState): string | undefined {
  if (TEMPLATE_ATTRIBUTE in element.attributes || undrawn.length >= MAX_UNSUPPORTED_EFFECTS) return undefined;
  return describeUnsupportedEffect(
    element,
    selectorPath.some((keys) => keys.has('pre')),
  );
}

const MAX_UNSUPPORTED_EFFECTS = 10;

const MEDIA_TAG_PATTERN = /^(?:img|audio|video|svg|iframe|object|embed|math|anki-mathjax)$/;

function shouldDropElement(
  { name, style = {} }: HtmlElement,
  visibilityStyle: CssStyle,
  { selectorPath }: WalkState,
): boolean {
  // KaTeX renders each formula a second time, for browsers without MathML.
  const isKatexCopy = selectorPath.at(-1)?.has('.katex-html') === true;
  if (style['display'] === 'none' || isKatexCopy || name === 'button' || name === 'template') return true;
  // `color` has no effect on an image, so a transparent one doesn't hide it.
  return (
    MEDIA_TAG_PATTERN.test(name) && isInvisible(name === 'img' ? { ...visibilityStyle, color: '' } : visibilityStyle)
  );
}

/** A child can make itself visible again, unless an ancestor has zero opacity. */
function inheritVisibility({ visibility, color, opacity }: CssStyle, parentStyle: CssStyle): CssStyle {
  const getOwnValue = (value: string | undefined): string | undefined => (value === 'inherit' ? undefined : value);
  return {
    visibility: getOwnValue(visibility) ?? parentStyle['visibility'],
    color: getOwnValue(color) ?? parentStyle['color'],
    opacity: isInvisible({ opacity }) ? opacity : parentStyle['opacity'],
  };
}

/** Renames or wraps an element to match its CSS `display`, so that later steps only have to look at tag names. */
function applyDisplayStyle(element: HtmlElement): HtmlElement {
  const { name, children, style = {} } = element;
  const { display = '' } = style;
  const isBlockDisplay = /^(?:block|flex|grid|flow-root)$/.test(display);
  if (/^(?:inline|contents)$/.test(display) && /^(?:div|p|li|h\d|d[dt]|section)$/.test(name)) {
    return { ...element, name: 'span' };
  }
  if (isBlockDisplay && (name === 'span' || (name === 'li' && !(COUNTER_PROPERTY in style)))) {
    return { ...element, name: 'div' };
  }
  if (
    isBlockDisplay &&
    !isBlockTag(name) &&
    !MEDIA_TAG_PATTERN.test(name) &&
    !/^(?:t[dh]|tbody|thead|br)$/.test(name)
  ) {
    return { name: 'div', attributes: {}, children: [element] };
  }
  if (name !== 'span') return element;
  // Words that are only separated by a margin would otherwise run together.
  const marginToSpace = (margin?: string): readonly string[] => (parsePixels(margin) > 0 ? [' '] : []);
  return {
    ...element,
    children: [...marginToSpace(style['margin-left']), ...children, ...marginToSpace(style['margin-right'])],
  };
}

/**
 * Adds `words` to the sample for this hue. Only the first 40 characters are kept, which is enough to find the text
 * again.
 */
function recordColouredWords(colours: Map<string, string>, hue: string, words: string): void {
  const existingWords = colours.get(hue) ?? '';
  if (existingWords.length < 40) colours.set(hue, `${existingWords} ${words.trim()}`.trim().slice(0, 40));
}

/** Returns the value for `InheritedState.hue`. A background colour takes precedence over the text colour. */
function computeHue(name: string, style: CssStyle, parentHue: string | null): string | null {
  if (parentHue === null || name === 'a' || name === 'anki-mathjax' || isCodeTag(name) || hasMonospaceFont(style)) {
    return null;
  }
  const { color, 'background-color': background = '' } = style;
  return getHueName(background) || (color === undefined || color === 'inherit' ? parentHue : getHueName(color));
}

const convertMathElement = (math: HtmlElement): HtmlElement => ({
  name: 'anki-mathjax',
  attributes: { block: String(math.attributes['display'] === 'block') },
  children: [mathMlToTex(math)],
});
