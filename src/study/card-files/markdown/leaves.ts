/** Walks markdown-it's tree of a text, and lists its leaves with their places in it. */
import type { Token } from 'markdown-it';
import { parseBlockTokens } from './file-parser.ts';

export interface MarkdownLeaf {
  readonly kind: 'paragraph' | 'heading' | 'underlined' | 'code' | 'formula' | 'rule' | 'head' | 'row' | 'comment';
  /** The indexes of its first line and of the line after its last. */
  readonly from: number;
  readonly to: number;
  /** Its text, without the signs of the lists and quotations around it. */
  readonly content: string;
  /** The level of a heading, and otherwise 0. */
  readonly level: number;
  /** The index of the first line of each list item around it, beginning with the outermost. */
  readonly items: readonly number[];
  readonly isQuoted: boolean;
  readonly cells: readonly string[];
  /** Whether it is a fence that is not closed. */
  readonly isOpen: boolean;
}

type Place = Pick<MarkdownLeaf, 'items' | 'isQuoted'>;

export const parseMarkdownLeaves = (text: string): readonly MarkdownLeaf[] =>
  leavesIn(text, 0, { items: [], isQuoted: false }, 0);

/** Outliners and the authors of folds indent without meaning code. */
const NOT_CODE = /^\s*(?:(?:[-*+]|\d{1,4}[.)]) |```|~~~|Q: )|(?:^|\n)\s*<\/?(?:details|summary)/;
const DEEPEST_INDENT = 4;

/** `offset` is the index of the text's first line, and `indents` how many times an indent has been taken off it. */
function leavesIn(text: string, offset: number, outer: Place, indents: number): readonly MarkdownLeaf[] {
  const tokens = parseBlockTokens(text.endsWith('\n') ? text : `${text}\n`);
  const leaves: MarkdownLeaf[] = [];
  let { items } = outer;
  let quotations = Number(outer.isQuoted);
  for (const [at, token] of tokens.entries()) {
    const from = offset + (token.map?.[0] ?? 0);
    const to = offset + (token.map?.[1] ?? 0);
    if (token.type === 'list_item_open') items = [...items, from];
    if (token.type === 'list_item_close') items = items.slice(0, -1);
    if (token.tag === 'blockquote') quotations += token.nesting;
    const place = { items, isQuoted: quotations > 0 };
    if (token.type === 'code_block' && indents < DEEPEST_INDENT && NOT_CODE.test(token.content.slice(0, 2000))) {
      for (const inner of leavesIn(token.content, from, place, indents + 1)) leaves.push(inner);
      continue;
    }
    const own = readLeaf(tokens, at);
    if (own) leaves.push({ from, to, content: token.content, level: 0, cells: [], isOpen: false, ...place, ...own });
  }
  return leaves;
}

function readLeaf(
  tokens: readonly Token[],
  at: number,
): (Pick<MarkdownLeaf, 'kind'> & Partial<MarkdownLeaf>) | undefined {
  const token = tokens[at];
  const content = tokens[at + 1]?.content ?? '';
  switch (token?.type) {
    case 'paragraph_open':
      return { kind: 'paragraph', content };
    case 'heading_open':
      return { kind: token.markup.startsWith('#') ? 'heading' : 'underlined', content, level: Number(token.tag[1]) };
    case 'tr_open':
      return { kind: tokens[at - 1]?.type === 'thead_open' ? 'head' : 'row', cells: cellsFrom(tokens, at) };
    case 'fence':
      return { kind: 'code', isOpen: isOpenFence(token) };
    case 'code_block':
      return { kind: 'code' };
    case 'hr':
      return { kind: 'rule' };
    case 'formula':
    case 'comment':
      return { kind: token.type };
    default:
      return undefined;
  }
}

function cellsFrom(tokens: readonly Token[], start: number): readonly string[] {
  const cells: string[] = [];
  for (let at = start; at < tokens.length && tokens[at]?.type !== 'tr_close'; at++) {
    if (tokens[at]?.type === 'inline') cells.push(tokens[at]?.content ?? '');
  }
  return cells;
}

/** If a fence holds the opening of another, it was only closed by that one's end. */
function isOpenFence({ content, markup, map }: Token): boolean {
  const lacksEnd = map !== null && content.split('\n').length === map[1] - map[0];
  return lacksEnd || new RegExp(`^${markup.slice(0, 20)}[a-z]+$`, 'm').test(content);
}
