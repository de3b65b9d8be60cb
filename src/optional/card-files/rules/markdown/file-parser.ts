/**
 * Configures markdown-it to find the blocks in a card file. HTML is left as text, because decks put cards inside it.
 */
import MarkdownIt, { type StateBlock, type Token } from 'markdown-it';
import { hasSparseTable } from '#content/own-cards/markdown-parser.ts';

/** Each list counts twice, because its items are a level of their own. */
const MAX_NESTING = 50;

const parser = new MarkdownIt({ html: false, maxNesting: MAX_NESTING + 10 }).disable('reference');
/** The blocks that our two rules can interrupt without a blank line. */
const interruptibleRules = ['paragraph', 'blockquote', 'list'];
parser.block.ruler.before('table', 'comment', parseCommentBlock, { alt: interruptibleRules });
parser.block.ruler.before('lheading', 'formula', parseFormulaBlock, { alt: interruptibleRules });
parser.block.ruler.before('blockquote', 'deepLine', parseDeepLine);

export function parseBlockTokens(text: string): readonly Token[] {
  if (hasSparseTable(text)) parser.disable('table');
  else parser.enable('table');
  const tokens: Token[] = [];
  parser.block.parse(text, parser, {}, tokens);
  return tokens;
}

/** Returns the offset of the line's first character after its indent. */
const getLineStart = (state: StateBlock, line: number): number => (state.bMarks[line] ?? 0) + (state.tShift[line] ?? 0);
const getLineText = (state: StateBlock, line: number): string =>
  state.src.slice(getLineStart(state, line), state.eMarks[line]);

/**
 * A block rule that reads a deeply nested line as a paragraph. At its own nesting limit, markdown-it would skip the rest
 * of the text, with all its cards.
 */
function parseDeepLine(state: StateBlock, startLine: number): boolean {
  if (state.level < MAX_NESTING) return false;
  state.line = startLine + 1;
  state.push('paragraph_open', 'p', 0).map = [startLine, state.line];
  state.push('inline', '', 0).content = getLineText(state, startLine);
  return true;
}

/**
 * Caches the last search for `-->`, so that many unclosed comments don't each scan the whole text. `from` is where the
 * search started, and `offset` is its result, or -1.
 */
const commentEndCache = new WeakMap<StateBlock, { readonly from: number; readonly offset: number }>();

function findCommentEnd(state: StateBlock, from: number): number {
  const cached = commentEndCache.get(state);
  if (cached && from >= cached.from && (cached.offset < 0 || from <= cached.offset)) return cached.offset;
  const offset = state.src.indexOf('-->', from);
  commentEndCache.set(state, { from, offset });
  return offset;
}

/**
 * A block rule for an HTML comment that's on lines of its own. It can contain anything, including commented-out cards.
 *
 * Like every markdown-it block rule, this returns whether it matches. Unless `isSilent` is set, it also adds a token
 * and advances `state.line`.
 */
function parseCommentBlock(state: StateBlock, startLine: number, endLine: number, isSilent: boolean): boolean {
  const start = getLineStart(state, startLine);
  if (!state.src.startsWith('<!--', start)) return false;
  const commentEnd = findCommentEnd(state, start + '<!--'.length);
  const isLineEnd = /^--> *\n/.test(state.src.slice(commentEnd, commentEnd + 20));
  if (commentEnd < 0 || !isLineEnd || commentEnd > (state.eMarks[endLine - 1] ?? 0)) return false;
  if (isSilent) return true;
  state.line = startLine + 1;
  while ((state.eMarks[state.line - 1] ?? commentEnd) < commentEnd) state.line++;
  const content = state.src.slice(start + '<!--'.length, commentEnd);
  Object.assign(state.push('comment', '', 0), { content, map: [startLine, state.line] });
  return true;
}

/**
 * A block rule for a multi-line `$$` formula, whose lines could otherwise start a list or a card. The token's `content`
 * is the first line.
 */
function parseFormulaBlock(state: StateBlock, startLine: number, endLine: number, isSilent: boolean): boolean {
  const content = getLineText(state, startLine);
  // The line must have an odd number of `$$` outside inline code, so that the last one opens a formula.
  if (!content.includes('$$') || content.replaceAll(/`[^`]*`/g, '').split('$$').length % 2 === 1) return false;
  let lastLine = startLine + 1;
  // Look for the closing `$$`, but give up at a blank line or a heading.
  while (lastLine < endLine && !/^$|^#{1,6} |\$\$/.test(getLineText(state, lastLine))) lastLine++;
  if (lastLine === endLine || !getLineText(state, lastLine).includes('$$')) return false;
  if (isSilent) return true;
  state.line = lastLine + 1;
  Object.assign(state.push('formula', '', 0), { content, map: [startLine, state.line] });
  return true;
}
