/**
 * Configures markdown-it for cards: raw HTML is off, every newline is a line break, and formulas and a few formatting
 * tags are supported.
 */
import MarkdownIt, { type StateBlock, type StateInline, type Token } from 'markdown-it';

// Link reference definitions aren't rendered, so with that rule on, a line such as `[1]: Lamport` would vanish.
const parser = new MarkdownIt({ html: false, linkify: true }).disable('reference');
parser.linkify.set({ fuzzyLink: false, fuzzyEmail: false });
// The code that renders a link decides which URLs are allowed. A link rejected here would show as raw Markdown.
parser.validateLink = () => true;
// Show a URL as it was typed, without decoding its escapes.
parser.normalizeLinkText = (url) => url;
parser.inline.ruler.before('escape', 'formula', parseInlineFormula);
parser.inline.ruler.before('autolink', 'mark', parseFormattingTag);
parser.block.ruler.before('table', 'formula', parseBlockFormula, { alt: ['paragraph', 'blockquote', 'list'] });

const CJK_CHARACTER = /[\p{scx=Han}\p{scx=Hiragana}\p{scx=Katakana}\p{scx=Hangul}\uff00-\uffef]/u;

/**
 * CommonMark requires a space outside asterisks that touch punctuation. Chinese and Japanese are written without
 * spaces, so the rule is relaxed next to CJK characters.
 */
parser.inline.State = class extends parser.inline.State {
  override scanDelims(start: number, canSplitWord: boolean): ReturnType<StateInline['scanDelims']> {
    const delimiterRun = super.scanDelims(start, canSplitWord);
    const charBefore = this.src[start - 1] ?? ' ';
    const charAfter = this.src[start + delimiterRun.length] ?? ' ';
    // markdown-it sets `canSplitWord` for `*` and `~`, but not for `_`.
    if (!canSplitWord || !CJK_CHARACTER.test(charBefore + charAfter)) return delimiterRun;
    return { ...delimiterRun, can_open: /\S/.test(charAfter), can_close: /\S/.test(charBefore) };
  }
};

/** Parses `source` into markdown-it's flat list of tokens. Tables are left as text if any of them is too sparse. */
export function tokeniseMarkdown(source: string): readonly Token[] {
  if (hasSparseTable(source)) parser.disable('table');
  else parser.enable('table');
  return parser.parse(source, {});
}

/** Parses `source` as the content of a single paragraph, so that none of its lines starts a block. */
export const parseInline = (source: string): readonly Token[] => parser.parseInline(source, {});

/**
 * Whether any table would have more than two cells per character of its source (a rough estimate). The parser pads
 * short rows, so this can happen with a wide header above many rows.
 */
export const hasSparseTable = (source: string): boolean =>
  source.includes('|') &&
  source.split(/\n[ \t]*\n/).some((block) => {
    const lines = block.split('\n');
    const delimiterRows = lines.filter((line) => line.includes('-') && !/[^-|:>\s]/.test(line));
    const maxColumns = delimiterRows.reduce((max, line) => Math.max(max, line.split('|').length), 0);
    return maxColumns * lines.length > 2 * block.length;
  });

/**
 * As in Pandoc, a single `$` can't have a space on its inner side, and the closing one can't be followed by a digit. So
 * `$5 or $6` isn't a formula.
 */
const FORMULA_PATTERN = /\$\$(?<display>(?:\\[^]|[^\\$])+)\$\$|\$(?!\s)(?<inline>(?:\\[^]|[^\\$])+)\$(?!\d)/y;

/**
 * A markdown-it inline rule: returns whether a formula starts at `state.pos`, and if so moves past it. With `isSilent`,
 * it adds no token.
 */
function parseInlineFormula(state: StateInline, isSilent: boolean): boolean {
  FORMULA_PATTERN.lastIndex = state.pos;
  const match = FORMULA_PATTERN.exec(state.src);
  const matchedText = match?.[0];
  const { display, inline = '' } = match?.groups ?? {};
  if (matchedText === undefined || state.pos + matchedText.length > state.posMax || inline !== inline.trimEnd()) {
    return false;
  }
  const content = escapePercentSigns(display ?? inline);
  if (!isSilent) Object.assign(state.push('formula', '', 0), { content, markup: display ? '$$' : '$' });
  state.pos += matchedText.length;
  return true;
}

/** Parses a multi-line formula as one block. Otherwise, any of its lines could start a list or underline a heading. */
function parseBlockFormula(state: StateBlock, startLine: number, endLine: number, isSilent: boolean): boolean {
  const readLine = (line: number): string => state.getLines(line, line + 1, 0, false).trim();
  const openingText = readLine(startLine);
  // The first line has to start with `$$`, and have no other `$$`.
  if (openingText.lastIndexOf('$$') !== 0) return false;
  let closingLine = startLine + 1;
  while (closingLine < endLine && !state.isEmpty(closingLine) && !readLine(closingLine).includes('$$')) closingLine++;
  // The last line has to end with `$$`, and have no other unescaped `$`.
  if (closingLine === endLine || !/^(?:[^$]|\\\$)*\$\$$/.test(readLine(closingLine))) return false;
  if (isSilent) return true;
  const content = state
    .getLines(startLine, closingLine + 1, state.blkIndent, false)
    .trim()
    .slice(2, -2);
  Object.assign(state.push('formula', '', 0), { content: escapePercentSigns(content), markup: '$$' });
  state.line = closingLine + 1;
  return true;
}

/**
 * In TeX, `%` starts a comment. This escapes it as a literal percent sign anywhere in a one-line formula. In a
 * multi-line formula, it's only escaped if it directly follows a digit and isn't at the end of its line.
 */
function escapePercentSigns(tex: string): string {
  // `\\[^]` skips anything that's already escaped.
  const pattern = tex.trim().includes('\n') ? /\\[^]|(?<digit>\d)%(?=[^\n])/g : /\\[^]|(?<digit>\d?)%/g;
  return tex.replaceAll(pattern, (match, digit?: string) => (digit === undefined ? match : `${digit}\\%`));
}

/**
 * These tags are allowed because Markdown has no syntax for some of them, and its asterisks don't work next to
 * punctuation inside a word.
 */
const FORMATTING_TAG = /<br ?\/?>|<\/?(b|i|u|s|sub|sup|mark|code)>/y;

/**
 * A markdown-it inline rule, like `parseInlineFormula`. It adds a `hardbreak` token for `<br>`, and a `mark` token for
 * any other tag.
 */
function parseFormattingTag(state: StateInline, isSilent: boolean): boolean {
  FORMATTING_TAG.lastIndex = state.pos;
  const [matchedText, tagName] = FORMATTING_TAG.exec(state.src) ?? [];
  if (matchedText === undefined) return false;
  if (!isSilent) state.push(tagName ? 'mark' : 'hardbreak', tagName ?? 'br', 0).content = matchedText;
  state.pos += matchedText.length;
  return true;
}
