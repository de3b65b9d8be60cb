/**
 * Turns a side of a card from Markdown into a tree of data. Whoever shows it can meet only the elements that are listed
 * here, and only links to `http` and `https`.
 */
import type { Token } from 'markdown-it';
import { parseImageUrl } from './card-images.ts';
import { type MarkedClozes, markClozes } from './markdown-clozes.ts';
import { parseInline, tokeniseMarkdown } from './markdown-parser.ts';
import type { TextRun } from './own-card-sides.ts';

const tags = [
  ...(['p', 'heading', 'blockquote', 'ul', 'ol', 'li', 'pre', 'hr', 'br'] as const),
  ...(['table', 'thead', 'tbody', 'tr', 'th', 'td'] as const),
  ...(['a', 'strong', 'em', 'b', 'i', 'u', 's', 'sub', 'sup', 'mark', 'code', 'span'] as const),
];

export interface CardElement {
  readonly kind: 'element';
  readonly tag: (typeof tags)[number];
  readonly children: readonly CardNode[];
  readonly href?: string;
  /** The first number of a list. */
  readonly start?: number;
  /** What an item shows in the place of its bullet, such as "C.". */
  readonly marker?: string;
  readonly align?: string;
}

export type CardNode =
  | CardElement
  | ({ readonly kind: 'words' } & TextRun)
  | { readonly kind: 'image'; readonly id: string; readonly description: string }
  | { readonly kind: 'formula'; readonly runs: readonly TextRun[]; readonly isBlock: boolean };

/** Elements that lie deeper keep only their words, because a browser cannot lay out thousands of levels. */
const DEEPEST = 40;

export function parseCardMarkdown(runs: readonly TextRun[], isShown: boolean): readonly CardNode[] {
  const gaps = markClozes(runs, isShown);
  const tokens = tokeniseMarkdown(gaps.source);
  const lines = gaps.source.split(/\r\n?|\n/);
  // Each block at the top level starts with one such token, and becomes one node.
  const lineRanges = tokens.filter(({ level, nesting }) => level === 0 && nesting >= 0).map(({ map }) => map ?? []);
  return treeOf(tokens, gaps).map((block, i) => {
    if (!hasOnlyMarkers(block)) return block;
    const typed = lines.slice(...(lineRanges[i] ?? [])).join('\n');
    return element('p', treeOf(parseInline(typed.trim()), gaps));
  });
}

/** Markdown takes "1000000.", "-" or ">" for a list, quotation or heading with nothing in it, but the author meant text. */
const hasOnlyMarkers = (block: CardNode): boolean =>
  block.kind === 'element' && ['ul', 'ol', 'blockquote', 'heading'].includes(block.tag) && isBlank(block);

function isBlank(node: CardNode): boolean {
  if (node.kind === 'words') return !node.isCloze && node.text.trim() === '';
  return node.kind === 'element' && node.tag !== 'hr' && node.marker === undefined && node.children.every(isBlank);
}

function treeOf(tokens: readonly Token[], gaps: MarkedClozes): readonly CardNode[] {
  pairMarks(tokens);
  const open: { readonly token: Token; readonly outer: CardNode[] }[] = [];
  let nodes: CardNode[] = [];
  let tooDeep = 0;
  for (const token of tokens) {
    if (token.nesting === 0) for (const leaf of leavesOf(token, gaps)) nodes.push(leaf);
    else if (tooDeep > 0 || (token.nesting === 1 && open.length === DEEPEST)) tooDeep += token.nesting;
    else if (token.nesting === 1) {
      open.push({ token, outer: nodes });
      nodes = [];
    } else {
      const { token: opening = token, outer = [] } = open.pop() ?? {};
      outer.push(elementOf(opening, nodes, gaps));
      nodes = outer;
    }
  }
  return nodes;
}

/** Lets tags that are properly closed open and close an element. All others stay text, as in `List<u>`. */
function pairMarks(tokens: readonly Token[]): void {
  const open: Token[] = [];
  for (const token of tokens) {
    const last = open.at(-1);
    if (token.nesting === 1 || (token.type === 'mark' && !token.content.startsWith('</'))) open.push(token);
    else if (token.nesting === -1) while (open.pop()?.type === 'mark');
    else if (token.type === 'mark' && last?.type === 'mark' && last.tag === token.tag) {
      [last.nesting, token.nesting] = [1, -1];
      open.pop();
    }
  }
}

const element = (tag: CardElement['tag'], children: readonly CardNode[] = []): CardElement => ({
  kind: 'element',
  tag,
  children,
});

const wordsOf = (text: string, gaps: MarkedClozes): readonly CardNode[] =>
  gaps.splitIntoRuns(text).map((run) => ({ kind: 'words', ...run }));

function leavesOf(token: Token, gaps: MarkedClozes): readonly CardNode[] {
  const { type, content } = token;
  if (type === 'inline') return treeOf(token.children ?? [], gaps);
  if (type === 'softbreak' || type === 'hardbreak') return [element('br')];
  if (type === 'hr') return [element('hr')];
  if (type === 'image') return imageNodes(token, gaps);
  if (type === 'formula')
    return [{ kind: 'formula', runs: gaps.splitIntoRuns(content), isBlock: token.markup === '$$' }];
  if (type === 'code_inline') return [element('code', wordsOf(content, gaps))];
  if (type !== 'fence' && type !== 'code_block') return wordsOf(content, gaps);
  // The name of the language is not shown, but a gap may begin in it.
  gaps.splitIntoRuns(token.info);
  return [element('pre', wordsOf(content.replace(/\n$/, ''), gaps))];
}

function elementOf(token: Token, children: readonly CardNode[], gaps: MarkedClozes): CardElement {
  const tag = /^h\d$/.test(token.tag) ? 'heading' : (tags.find((known) => known === token.tag) ?? 'span');
  if (tag === 'a') return linkOf(String(token.attrGet('href')), children, gaps);
  if (tag === 'ol') return { ...element(tag, children), start: Number(token.attrGet('start') ?? 1) };
  if (tag === 'ul') return element(tag, withMarkers(children));
  // The items of a list without blank lines have no paragraphs.
  if (token.hidden) return element('span', children);
  if (tag === 'table') {
    return element(
      tag,
      children.filter((part) => !isEmptyHead(part)),
    );
  }
  const align = /center|right/.exec(String(token.attrGet('style')))?.[0];
  return { ...element(tag, children), ...(align && { align }) };
}

/** Markdown has no lettered lists, so each item of one starts with its letter and a no-break space. */
const MARKER = /^[\p{L}\d-]{1,15}[.)](?=\u00a0)/u;

function withMarkers(items: readonly CardNode[]): readonly CardNode[] {
  const marked = items.flatMap((item) => (item.kind === 'element' ? (withMarker(item) ?? []) : []));
  return marked.length === items.length ? marked : items;
}

function withMarker(item: CardElement): CardElement | null {
  const [paragraph, ...below] = item.children;
  if (paragraph?.kind !== 'element' || !['p', 'span'].includes(paragraph.tag)) return null;
  const [first, ...others] = paragraph.children;
  if (first?.kind !== 'words' || first.isCloze) return null;
  const marker = MARKER.exec(first.text)?.[0];
  if (marker === undefined) return null;
  const text = first.text.slice(marker.length + 1);
  const children = text === '' ? others : [{ ...first, text }, ...others];
  return { ...item, marker, children: children.length === 0 ? below : [{ ...paragraph, children }, ...below] };
}

const isEmpty = (node: CardNode): boolean => node.kind === 'element' && node.children.every(isEmpty);
const isEmptyHead = (node: CardNode): boolean => node.kind === 'element' && node.tag === 'thead' && isEmpty(node);

/** A picture opens large on a tap and a link opens its address, so neither can stand inside a link. */
const takesTaps = (node: CardNode): boolean =>
  node.kind === 'image' || (node.kind === 'element' && (node.tag === 'a' || node.children.some(takesTaps)));

function linkOf(href: string, children: readonly CardNode[], gaps: MarkedClozes): CardElement {
  if (!/^https?:\/\/[^/]/i.test(href) || gaps.hasClozeMarker(href) || children.some(takesTaps)) {
    return element('span', children);
  }
  return { ...element('a', children.length > 0 ? children : [{ kind: 'words', text: href, isCloze: false }]), href };
}

/** An image that is only an address is never fetched, because that would tell its host when somebody studies. */
function imageNodes(token: Token, gaps: MarkedClozes): readonly CardNode[] {
  const address = String(token.attrGet('src'));
  const runs = gaps.splitIntoRuns((token.children ?? []).map(({ content }) => content).join(''));
  const description = runs.map(({ text }) => text).join('');
  const id = parseImageUrl(address);
  if (id !== undefined) return [{ kind: 'image', id, description }];
  const host = /^https?:\/\/(?:[^/?#]*@)?([^/?#]+)/i.exec(address)?.[1];
  const name = description || (/^[^:]*$/.test(address) ? address.replaceAll('%20', ' ') : '');
  const text = `${host ? `Picture at ${host}` : 'Picture not included'}${name && `: ${name}`}`;
  return [linkOf(address, [element('em', [{ kind: 'words', text, isCloze: false }])], gaps)];
}
