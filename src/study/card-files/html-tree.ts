/** Parses the HTML of one of Anki's fields into plain data, in a time that grows with its length. */
import { Parser } from 'htmlparser2';
import type { CssStyle } from './css-declarations.ts';
import { BLOCK_TAG_PATTERN, escapeNonTags } from './html-tags.ts';

export interface HtmlElement {
  readonly name: string;
  readonly attributes: Readonly<Record<string, string>>;
  /** Every entity is a text of its own, because it keeps the signs of a gap apart (`cloze-escapes.ts`). */
  readonly children: readonly HtmlNode[];
  /** Set by `html-visibility.ts`, from all rules that apply to the element itself. */
  readonly style?: CssStyle;
}

export type HtmlNode = string | HtmlElement;

const blockName = new RegExp(`^(?:${BLOCK_TAG_PATTERN})$`);
const lineBreak = new RegExp(`<(?:br|${BLOCK_TAG_PATTERN})\\b`, 'i');
const hiddenNames: ReadonlySet<string> = new Set(['script', 'style', 'template', 'head', 'svg', 'rp', 'button']);

/** The parser slows down with every tag that is open, so beyond this depth it is given only the text. */
const DEEPEST = 100;
const CHARACTERS_AT_ONCE = 1000;

export const isBlockTag = (name: string): boolean => blockName.test(name);

export const isHiddenElement = ({ name, attributes }: HtmlElement): boolean =>
  hiddenNames.has(name) || /display:\s*none/.test(attributes['style'] ?? '');

/** Without such tags, the line breaks of a field are meant as line breaks. */
export const hasLineBreakTags = (html: string): boolean => lineBreak.test(html);

export function parseHtml(html: string, escape = escapeNonTags): readonly HtmlNode[] {
  const root: HtmlNode[] = [];
  const open = [root];
  const parser = new Parser({
    onopentag(name, attributes) {
      const children: HtmlNode[] = [];
      open.at(-1)?.push({ name, attributes, children });
      open.push(children);
    },
    ontext: (text) => void open.at(-1)?.push(text),
    onclosetag: () => void (open.length > 1 && open.pop()),
  });
  const text = escape(html);
  for (let from = 0, to = 0; from < text.length; from = to) {
    to = text.indexOf('>', from + CHARACTERS_AT_ONCE) + 1 || text.length;
    const part = text.slice(from, to);
    parser.write(open.length > DEEPEST ? withoutOpeningTags(part) : part);
  }
  parser.end();
  return root;
}

const withoutOpeningTags = (html: string): string =>
  html.replaceAll(/<(?!br\b|img\b)([a-z]\w*)(?:[^\w<>][^<>]*)?>/gi, (_, name: string) =>
    isBlockTag(name) ? '<br>' : '',
  );

/** All text within a node, whether it is shown or not, except that of scripts and styles within it. */
export function getTextContent(node: HtmlNode): string {
  if (typeof node === 'string') return node;
  return node.children
    .filter((child) => typeof child === 'string' || !/^(?:script|style)$/.test(child.name))
    .map(getTextContent)
    .join('');
}

/** The elements with one of these names, also within each other. */
export function findElementsByTag(
  nodes: readonly HtmlNode[],
  names: RegExp,
  found: HtmlElement[] = [],
): readonly HtmlElement[] {
  for (const node of nodes) {
    if (typeof node === 'string') continue;
    if (names.test(node.name)) found.push(node);
    if (!isHiddenElement(node)) findElementsByTag(node.children, names, found);
  }
  return found;
}
