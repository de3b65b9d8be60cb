/** markdown-it, set up to find the blocks of a file of cards. HTML is left as text, because decks put cards inside it. */
import MarkdownIt, { type StateBlock, type Token } from 'markdown-it';
import { hasSparseTable } from '#content/own-cards/markdown-parser.ts';

const parser = new MarkdownIt({ html: false, maxNesting: 60 }).disable('reference');
const alt = ['paragraph', 'blockquote', 'list'];
parser.block.ruler.before('table', 'comment', comment, { alt });
parser.block.ruler.before('lheading', 'formula', formula, { alt });

export function parseBlockTokens(text: string): readonly Token[] {
  if (hasSparseTable(text)) parser.disable('table');
  else parser.enable('table');
  const tokens: Token[] = [];
  parser.block.parse(text, parser, {}, tokens);
  return tokens;
}

const startOf = (state: StateBlock, line: number): number => (state.bMarks[line] ?? 0) + (state.tShift[line] ?? 0);
const lineAt = (state: StateBlock, line: number): string => state.src.slice(startOf(state, line), state.eMarks[line]);

/** Remembers where the next comment ends, so that many open ones do not each search the whole text. */
const closings = new WeakMap<StateBlock, { readonly from: number; readonly at: number }>();

function closingAfter(state: StateBlock, from: number): number {
  const known = closings.get(state);
  if (known && from >= known.from && (known.at < 0 || from <= known.at)) return known.at;
  const at = state.src.indexOf('-->', from);
  closings.set(state, { from, at });
  return at;
}

/** A comment that has its lines to itself. It may hold anything, such as cards that are switched off. */
function comment(state: StateBlock, first: number, end: number, isSilent: boolean): boolean {
  const start = startOf(state, first);
  if (!state.src.startsWith('<!--', start)) return false;
  const closing = closingAfter(state, start + '<!--'.length);
  const isLineEnd = /^--> *\n/.test(state.src.slice(closing, closing + 20));
  if (closing < 0 || !isLineEnd || closing > (state.eMarks[end - 1] ?? 0)) return false;
  if (isSilent) return true;
  state.line = first + 1;
  while ((state.eMarks[state.line - 1] ?? closing) < closing) state.line++;
  const content = state.src.slice(start + '<!--'.length, closing);
  Object.assign(state.push('comment', '', 0), { content, map: [first, state.line] });
  return true;
}

/** A formula over several lines, any of which could otherwise begin a list or a card. `content` is its first line. */
function formula(state: StateBlock, first: number, end: number, isSilent: boolean): boolean {
  const content = lineAt(state, first);
  if (!content.includes('$$') || content.replaceAll(/`[^`]*`/g, '').split('$$').length % 2 === 1) return false;
  let last = first + 1;
  while (last < end && !/^$|^#{1,6} |\$\$/.test(lineAt(state, last))) last++;
  if (last === end || !lineAt(state, last).includes('$$')) return false;
  if (isSilent) return true;
  state.line = last + 1;
  Object.assign(state.push('formula', '', 0), { content, map: [first, state.line] });
  return true;
}
