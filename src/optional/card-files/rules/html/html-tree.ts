/** Parses the HTML of an Anki field into a tree of plain objects, in linear time. */
import { Parser } from 'htmlparser2';
import type { CssStyle } from './css-declarations.ts';
import { BLOCK_TAG_PATTERN, escapeNonTags } from './html-tags.ts';

export interface HtmlElement {
  readonly name: string;
  readonly attributes: Readonly<Record<string, string>>;
  /** Each entity is a separate text node, because an entity breaks up cloze syntax (see `cloze-escapes.ts`). */
  readonly children: readonly HtmlNode[];
  /** Set by `html-visibility.ts`, from all the rules that apply to the element itself. */
  readonly style?: CssStyle;
}

export type HtmlNode = string | HtmlElement;

const BLOCK_NAME_REGEX = new RegExp(`^(?:${BLOCK_TAG_PATTERN})$`);
const LINE_BREAK_TAG_REGEX = new RegExp(`<(?:br|${BLOCK_TAG_PATTERN})\\b`, 'i');
const HIDDEN_TAGS: ReadonlySet<string> = new Set(['script', 'style', 'template', 'head', 'svg', 'rp', 'button']);

/** The parser slows down with each open tag, so beyond this depth we strip opening tags before passing it the HTML. */
const MAX_DEPTH = 100;
/** The HTML is parsed in chunks of roughly this size, so that we can check the depth between them. */
const CHUNK_CHARACTERS = 1000;

export const isBlockTag = (name: string): boolean => BLOCK_NAME_REGEX.test(name);

export const isHiddenElement = ({ name, attributes }: HtmlElement): boolean =>
  HIDDEN_TAGS.has(name) || /display:\s*none/.test(attributes['style'] ?? '');

/** Whether the HTML has a `<br>` or a block tag. If a field has neither, its newlines are meant as line breaks. */
export const hasLineBreakTags = (html: string): boolean => LINE_BREAK_TAG_REGEX.test(html);

/** Several steps of an import read the same field in turn, so the last tree is cached. */
let lastParsed: { readonly html: string; readonly nodes: readonly HtmlNode[] } | undefined;

/** Returns the top-level nodes. A `<` that doesn't start a real tag is kept as text. */
export function parseHtml(html: string): readonly HtmlNode[] {
  if (lastParsed?.html !== html) lastParsed = { html, nodes: buildHtmlTree(html) };
  return lastParsed.nodes;
}

function buildHtmlTree(html: string): readonly HtmlNode[] {
  const root: HtmlNode[] = [];
  const childrenStack = [root];
  const parser = new Parser({
    onopentag(name, attributes) {
      const children: HtmlNode[] = [];
      childrenStack.at(-1)?.push({ name, attributes, children });
      childrenStack.push(children);
    },
    ontext: (text) => void childrenStack.at(-1)?.push(text),
    onclosetag: () => {
      if (childrenStack.length > 1) childrenStack.pop();
    },
  });
  const escapedHtml = escapeNonTags(html);
  for (let start = 0, end = 0; start < escapedHtml.length; start = end) {
    // End the chunk after a `>`, or at the end of the HTML if there are no more.
    end = escapedHtml.indexOf('>', start + CHUNK_CHARACTERS) + 1 || escapedHtml.length;
    const chunk = escapedHtml.slice(start, end);
    parser.write(childrenStack.length > MAX_DEPTH ? stripOpeningTags(chunk) : chunk);
  }
  parser.end();
  return root;
}

/** Keeps `<br>` and `<img>`, turns the opening tags of blocks into `<br>`, and removes all other opening tags. */
const stripOpeningTags = (html: string): string =>
  html.replaceAll(/<(?!br\b|img\b)([a-z]\w*)(?:[^\w<>][^<>]*)?>/gi, (_, name: string) =>
    isBlockTag(name) ? '<br>' : '',
  );

/** Returns all the text in a node, visible or not, except for nested scripts and styles. */
export function getTextContent(node: HtmlNode): string {
  if (typeof node === 'string') return node;
  return node.children
    .filter((child) => typeof child === 'string' || !/^(?:script|style)$/.test(child.name))
    .map(getTextContent)
    .join('');
}

/**
 * Finds the elements whose tag name matches, including nested ones, but doesn't look inside hidden elements. `matches`
 * is the recursion's accumulator.
 */
export function findElementsByTag(
  nodes: readonly HtmlNode[],
  namePattern: RegExp,
  matches: HtmlElement[] = [],
): readonly HtmlElement[] {
  for (const node of nodes) {
    if (typeof node === 'string') continue;
    if (namePattern.test(node.name)) matches.push(node);
    if (!isHiddenElement(node)) findElementsByTag(node.children, namePattern, matches);
  }
  return matches;
}
