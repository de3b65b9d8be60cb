/** markdown-it, set up for cards: no HTML, a line break for every line break, formulas, and a few tags as marks. */
import MarkdownIt, { type StateBlock, type StateInline, type Token } from 'markdown-it';

// A definition of a link shows nothing, so a line such as `[1]: Lamport` would vanish.
const parser = new MarkdownIt({ html: false, linkify: true }).disable('reference');
parser.linkify.set({ fuzzyLink: false, fuzzyEmail: false });
// Whoever renders a link decides what it may open. A refused one would otherwise show as its source.
parser.validateLink = () => true;
// An address is shown as it was typed, so its escapes are not decoded.
parser.normalizeLinkText = (address) => address;
parser.inline.ruler.before('escape', 'formula', inlineFormula);
parser.inline.ruler.before('autolink', 'mark', markTag);
parser.block.ruler.before('table', 'formula', blockFormula, { alt: ['paragraph', 'blockquote', 'list'] });

const CHINESE_OR_JAPANESE = /[\p{scx=Han}\p{scx=Hiragana}\p{scx=Katakana}\p{scx=Hangul}\uff00-\uffef]/u;

/** CommonMark wants a space outside stars that touch punctuation, but Chinese and Japanese are written without spaces. */
parser.inline.State = class extends parser.inline.State {
  override scanDelims(start: number, canSplitWord: boolean): ReturnType<StateInline['scanDelims']> {
    const signs = super.scanDelims(start, canSplitWord);
    const before = this.src[start - 1] ?? ' ';
    const after = this.src[start + signs.length] ?? ' ';
    if (!canSplitWord || !CHINESE_OR_JAPANESE.test(before + after)) return signs;
    return { ...signs, can_open: /\S/.test(after), can_close: /\S/.test(before) };
  }
};

export function tokeniseMarkdown(source: string): readonly Token[] {
  if (hasSparseTable(source)) parser.disable('table');
  else parser.enable('table');
  return parser.parse(source, {});
}

/** Parses a text as the content of one paragraph, so that none of its lines starts a block. */
export const parseInline = (source: string): readonly Token[] => parser.parseInline(source, {});

/** Short rows are filled up, so a wide head above many rows would give more cells than the text has characters. */
export const hasSparseTable = (source: string): boolean =>
  source.includes('|') &&
  source.split(/\n[ \t]*\n/).some((block) => {
    const lines = block.split('\n');
    const belowHeads = lines.filter((line) => line.includes('-') && !/[^-|:>\s]/.test(line));
    const widest = belowHeads.reduce((most, line) => Math.max(most, line.split('|').length), 0);
    return widest * lines.length > 2 * block.length;
  });

/** As in Pandoc, no space stands inside a single dollar sign and no digit after it, so `$5 or $6` is no formula. */
const FORMULA = /\$\$(?<display>(?:\\[^]|[^\\$])+)\$\$|\$(?!\s)(?<inline>(?:\\[^]|[^\\$])+)\$(?!\d)/y;

function inlineFormula(state: StateInline, isSilent: boolean): boolean {
  FORMULA.lastIndex = state.pos;
  const found = FORMULA.exec(state.src);
  const all = found?.[0];
  const { display, inline = '' } = found?.groups ?? {};
  if (all === undefined || state.pos + all.length > state.posMax || inline !== inline.trimEnd()) return false;
  const content = withPercentSigns(display ?? inline);
  if (!isSilent) Object.assign(state.push('formula', '', 0), { content, markup: display ? '$$' : '$' });
  state.pos += all.length;
  return true;
}

/** A formula over several lines, any of which could otherwise begin a list or underline a heading. */
function blockFormula(state: StateBlock, first: number, end: number, isSilent: boolean): boolean {
  const lineAt = (line: number): string => state.getLines(line, line + 1, 0, false).trim();
  const opening = lineAt(first);
  if (opening.lastIndexOf('$$') !== 0) return false;
  let last = first + 1;
  while (last < end && !state.isEmpty(last) && !lineAt(last).includes('$$')) last++;
  if (last === end || !/^(?:[^$]|\\\$)*\$\$$/.test(lineAt(last))) return false;
  if (isSilent) return true;
  const content = state
    .getLines(first, last + 1, state.blkIndent, false)
    .trim()
    .slice(2, -2);
  Object.assign(state.push('formula', '', 0), { content: withPercentSigns(content), markup: '$$' });
  state.line = last + 1;
  return true;
}

/**
 * In TeX, `%` hides the rest of its line. It is taken as a percent sign instead in a formula of one line, and directly
 * after a number with more to follow.
 */
function withPercentSigns(tex: string): string {
  const signs = tex.trim().includes('\n') ? /\\[^]|(?<digit>\d)%(?=[^\n])/g : /\\[^]|(?<digit>\d?)%/g;
  return tex.replaceAll(signs, (all, digit?: string) => (digit === undefined ? all : `${digit}\\%`));
}

/** Markdown has no way to write some of these, and its stars fail next to punctuation inside a word. */
const MARK_TAG = /<br ?\/?>|<\/?(b|i|u|s|sub|sup|mark|code)>/y;

function markTag(state: StateInline, isSilent: boolean): boolean {
  MARK_TAG.lastIndex = state.pos;
  const [all, name] = MARK_TAG.exec(state.src) ?? [];
  if (all === undefined) return false;
  if (!isSilent) state.push(name ? 'mark' : 'hardbreak', name ?? 'br', 0).content = all;
  state.pos += all.length;
  return true;
}
