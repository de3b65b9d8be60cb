/**
 * Parses a card's side from Markdown into a tree of plain data. Renderers can rely on the tree containing only the
 * elements listed here, and only `http` and `https` links.
 */
import type { Token } from 'markdown-it';
import { parseImageUrl } from './card-images.ts';
import { type MarkedClozes, markClozes } from './markdown-clozes.ts';
import { parseInline, tokeniseMarkdown } from './markdown-parser.ts';
import type { TextRun } from './own-card-sides.ts';

const ALLOWED_TAGS = [
  ...(['p', 'heading', 'blockquote', 'ul', 'ol', 'li', 'pre', 'hr', 'br'] as const),
  ...(['table', 'thead', 'tbody', 'tr', 'th', 'td'] as const),
  ...(['a', 'strong', 'em', 'b', 'i', 'u', 's', 'sub', 'sup', 'mark', 'code', 'span'] as const),
];

export interface CardElement {
  readonly kind: 'element';
  readonly tag: (typeof ALLOWED_TAGS)[number];
  readonly children: readonly CardNode[];
  readonly href?: string;
  /** The first number of an ordered list. */
  readonly start?: number;
  /** The label that a list item shows instead of a bullet, such as "C.". */
  readonly marker?: string;
  /** A table cell's alignment: `center` or `right`. Absent for the default. */
  readonly align?: string;
}

export type CardNode =
  | CardElement
  | ({ readonly kind: 'words' } & TextRun)
  | { readonly kind: 'image'; readonly id: string; readonly description: string }
  | { readonly kind: 'formula'; readonly runs: readonly TextRun[]; readonly isBlock: boolean };

/** Elements nested deeper than this keep only their content, because browsers can't lay out thousands of levels. */
const MAX_ELEMENT_DEPTH = 40;

/**
 * Parses a side, given as `runs`, and returns one node for each top-level block. `isRevealed` says whether the cloze
 * runs hold answers or hints.
 */
export function parseCardMarkdown(runs: readonly TextRun[], isRevealed: boolean): readonly CardNode[] {
  const clozes = markClozes(runs, isRevealed);
  const tokens = tokeniseMarkdown(clozes.source);
  const lines = clozes.source.split(/\r\n?|\n/);
  // Each top-level block starts with exactly one of these tokens, and becomes one node.
  const lineRanges = tokens.filter(({ level, nesting }) => level === 0 && nesting >= 0).map(({ map }) => map ?? []);
  return buildTree(tokens, clozes).map((block, i) => {
    if (!hasOnlyMarkers(block)) return block;
    // Parse the block's source again as a plain paragraph, so that its markers are shown.
    const blockSource = lines.slice(...(lineRanges[i] ?? [])).join('\n');
    return createElement('p', buildTree(parseInline(blockSource.trim()), clozes));
  });
}

/** Markdown treats "1000000.", "-" or ">" as an empty list, quote or heading, but the author meant them as text. */
const hasOnlyMarkers = (block: CardNode): boolean =>
  block.kind === 'element' && ['ul', 'ol', 'blockquote', 'heading'].includes(block.tag) && isBlank(block);

/** Whether the node has nothing to show apart from whitespace. */
function isBlank(node: CardNode): boolean {
  if (node.kind === 'words') return !node.isCloze && node.text.trim() === '';
  return node.kind === 'element' && node.tag !== 'hr' && node.marker === undefined && node.children.every(isBlank);
}

/**
 * Nests a flat list of tokens. A token's `nesting` is 1 if it opens an element, -1 if it closes one, and 0 otherwise.
 */
function buildTree(tokens: readonly Token[], clozes: MarkedClozes): readonly CardNode[] {
  pairFormattingTags(tokens);
  // A stack with each open element's opening token, and the nodes that came before it in its parent.
  const openElements: { readonly token: Token; readonly parentNodes: CardNode[] }[] = [];
  let nodes: CardNode[] = [];
  // The number of open elements beyond `MAX_ELEMENT_DEPTH`. Their opening and closing tokens are skipped.
  let excessDepth = 0;
  for (const token of tokens) {
    if (token.nesting === 0) for (const leaf of buildLeafNodes(token, clozes)) nodes.push(leaf);
    else if (excessDepth > 0 || (token.nesting === 1 && openElements.length === MAX_ELEMENT_DEPTH)) {
      excessDepth += token.nesting;
    } else if (token.nesting === 1) {
      openElements.push({ token, parentNodes: nodes });
      nodes = [];
    } else {
      const { token: openingToken = token, parentNodes = [] } = openElements.pop() ?? {};
      parentNodes.push(buildElement(openingToken, nodes, clozes));
      nodes = parentNodes;
    }
  }
  return nodes;
}

/**
 * Sets `nesting` on properly paired formatting tags, so that they form an element. Unpaired tags stay text, as in
 * `List<u>`. Every formatting tag, not just `<mark>`, has the token type `mark` (see `markdown-parser.ts`).
 *
 * When a Markdown element closes, any formatting tags that are still open inside it are left unpaired.
 */
function pairFormattingTags(tokens: readonly Token[]): void {
  const openTokens: Token[] = [];
  for (const token of tokens) {
    const innermostToken = openTokens.at(-1);
    if (token.nesting === 1 || (token.type === 'mark' && !token.content.startsWith('</'))) openTokens.push(token);
    else if (token.nesting === -1) while (openTokens.pop()?.type === 'mark');
    else if (token.type === 'mark' && innermostToken?.type === 'mark' && innermostToken.tag === token.tag) {
      [innermostToken.nesting, token.nesting] = [1, -1];
      openTokens.pop();
    }
  }
}

const createElement = (tag: CardElement['tag'], children: readonly CardNode[] = []): CardElement => ({
  kind: 'element',
  tag,
  children,
});

const buildTextNodes = (text: string, clozes: MarkedClozes): readonly CardNode[] =>
  clozes.splitIntoRuns(text).map((run) => ({ kind: 'words', ...run }));

/** Converts a token that neither opens nor closes an element. */
function buildLeafNodes(token: Token, clozes: MarkedClozes): readonly CardNode[] {
  const { type, content } = token;
  if (type === 'inline') return buildTree(token.children ?? [], clozes);
  if (type === 'softbreak' || type === 'hardbreak') return [createElement('br')];
  if (type === 'hr') return [createElement('hr')];
  if (type === 'image') return buildImageNodes(token, clozes);
  if (type === 'formula') {
    return [{ kind: 'formula', runs: clozes.splitIntoRuns(content), isBlock: token.markup === '$$' }];
  }
  if (type === 'code_inline') return [createElement('code', buildTextNodes(content, clozes))];
  if (type !== 'fence' && type !== 'code_block') return buildTextNodes(content, clozes);
  // The language name isn't shown, but a cloze can start in it, so the splitter still has to see it.
  clozes.splitIntoRuns(token.info);
  return [createElement('pre', buildTextNodes(content.replace(/\n$/, ''), clozes))];
}

/** Builds the element for an opening token. A tag that isn't allowed becomes a `span`. */
function buildElement(token: Token, children: readonly CardNode[], clozes: MarkedClozes): CardElement {
  const tag = /^h\d$/.test(token.tag)
    ? 'heading'
    : (ALLOWED_TAGS.find((allowedTag) => allowedTag === token.tag) ?? 'span');
  if (tag === 'a') return buildLink(String(token.attrGet('href')), children, clozes);
  if (tag === 'ol') return { ...createElement(tag, children), start: Number(token.attrGet('start') ?? 1) };
  if (tag === 'ul') return createElement(tag, extractListMarkers(children));
  // In a tight list (one without blank lines), the parser marks the items' paragraphs as hidden.
  if (token.hidden) return createElement('span', children);
  if (tag === 'table') {
    return createElement(
      tag,
      children.filter((child) => !isEmptyTableHead(child)),
    );
  }
  const align = /center|right/.exec(String(token.attrGet('style')))?.[0];
  return { ...createElement(tag, children), ...(align && { align }) };
}

/** Markdown has no lettered lists, so they're written as bullets that start with the letter and a no-break space. */
const LIST_MARKER = /^[\p{L}\d-]{1,15}[.)](?=\u00a0)/u;

/** Moves each item's letter from its text to its `marker`, but only if every item has one. */
function extractListMarkers(items: readonly CardNode[]): readonly CardNode[] {
  const markedItems = items.flatMap((item) => (item.kind === 'element' ? (extractItemMarker(item) ?? []) : []));
  return markedItems.length === items.length ? markedItems : items;
}

/** Returns the item with its letter moved to `marker`, or `null` if its text doesn't start with a `LIST_MARKER`. */
function extractItemMarker(item: CardElement): CardElement | null {
  const [paragraph, ...laterBlocks] = item.children;
  if (paragraph?.kind !== 'element' || !['p', 'span'].includes(paragraph.tag)) return null;
  const [firstChild, ...laterChildren] = paragraph.children;
  if (firstChild?.kind !== 'words' || firstChild.isCloze) return null;
  const marker = LIST_MARKER.exec(firstChild.text)?.[0];
  if (marker === undefined) return null;
  // The `+ 1` skips the no-break space.
  const text = firstChild.text.slice(marker.length + 1);
  const children = text === '' ? laterChildren : [{ ...firstChild, text }, ...laterChildren];
  return {
    ...item,
    marker,
    children: children.length === 0 ? laterBlocks : [{ ...paragraph, children }, ...laterBlocks],
  };
}

/** Whether the node contains only elements, with no text, image or formula at any depth. */
const isEmpty = (node: CardNode): boolean => node.kind === 'element' && node.children.every(isEmpty);
const isEmptyTableHead = (node: CardNode): boolean => node.kind === 'element' && node.tag === 'thead' && isEmpty(node);

/** Tapping an image enlarges it and tapping a link opens it, so neither can be nested inside a link. */
const isTappable = (node: CardNode): boolean =>
  node.kind === 'image' || (node.kind === 'element' && (node.tag === 'a' || node.children.some(isTappable)));

/**
 * Builds a link, or a plain `span` if the URL isn't HTTP(S), a cloze starts or ends in the URL, or the label contains
 * an image or another link. An empty label is replaced by the URL.
 */
function buildLink(href: string, children: readonly CardNode[], clozes: MarkedClozes): CardElement {
  if (!/^https?:\/\/[^/]/i.test(href) || clozes.hasClozeMarker(href) || children.some(isTappable)) {
    return createElement('span', children);
  }
  return {
    ...createElement('a', children.length > 0 ? children : [{ kind: 'words', text: href, isCloze: false }]),
    href,
  };
}

/**
 * Returns an image node for an image that's stored in the app, and a text placeholder for any other. Remote images are
 * linked to but never fetched, because that would tell the host when the learner is studying.
 */
function buildImageNodes(token: Token, clozes: MarkedClozes): readonly CardNode[] {
  const url = String(token.attrGet('src'));
  const runs = clozes.splitIntoRuns((token.children ?? []).map(({ content }) => content).join(''));
  const description = runs.map(({ text }) => text).join('');
  const id = parseImageUrl(url);
  if (id !== undefined) return [{ kind: 'image', id, description }];
  const host = /^https?:\/\/(?:[^/?#]*@)?([^/?#]+)/i.exec(url)?.[1];
  // Without alt text, use the URL as the name if it has no scheme, which makes it a file path.
  const name = description || (/^[^:]*$/.test(url) ? url.replaceAll('%20', ' ') : '');
  const text = `${host ? `Picture at ${host}` : 'Picture not included'}${name && `: ${name}`}`;
  return [buildLink(url, [createElement('em', [{ kind: 'words', text, isCloze: false }])], clozes)];
}
