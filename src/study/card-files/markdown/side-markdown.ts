/** Rewrites a side from a Markdown file for our cards, which know neither files, Obsidian's links nor most of HTML. */
import { imageMarkdown } from '#content/own-cards/card-images.ts';
import { MAX_CARD_CHARACTERS } from '#content/own-cards/card-limit.ts';
import { escapeMarkdown, plainTextToMarkdown } from '#content/own-cards/markdown-escapes.ts';
import { isHttpUrl } from '../html-lines.ts';
import { getMediaName } from '../html-text.ts';
import { stripHtmlMarkup } from '../lost-words.ts';
import { type FindImage, parseHtmlSide, type ParsedSide } from '../sides.ts';
import { dedentHtmlBlocks } from './html-indents.ts';
import { parseMarkdownLeaves } from './leaves.ts';
import { maskText, escapeLiteralSymbols } from './literal-symbols.ts';
import { splitOverflowingRow, isDelimiterRow, formatMarkdownRow, countTableColumns } from './row-cells.ts';
import { canEndExpression, isHighlight } from './word-boundaries.ts';

/** Code and formulas come first, because nothing in them is rewritten. */
const SPECIAL = new RegExp(
  [
    /(?<code>(?<fence>```+|~~~+)(?:[^\n`]*\n[^]*?(?:\k<fence>|$))?|`[^`\n]+`|\$\$[^$]*\$\$|\$[^\s$][^$\n]*\$)/,
    /(?<summary><summary>[^<>]{0,30}<\/summary>)/,
    /<(?<container>table|ul|ol|dl|pre|blockquote|h[1-6])(?:\s[^<>]*)?>|(?<html><img\s[^<>]*src=[^<>]*>|<a\s[^<>]*>[^<>]*<\/a>)/,
    /<(?<styled>span)\s[^<>]{0,500}(?:text-decoration|vertical-align|border-(?:top|bottom)|transform:)[^<>]*>/,
    /!\[\[(?<embedded>[^[\]|]+)(?:\|[^[\]]*)?\]\]/,
    /!\[(?<description>[^[\]]*)\]\(<?(?<source>[^()<>"]+(?:\([^()]*\)[^()<>"]*)?)>?(?:"[^"()]*")?\)(?:\{(?::|width=|height=)[^{}]*\})?/,
    /\[\[(?:[^[\]|]*\|)?(?<page>[^[\]|,]+)\]\]/,
    // Tools that turn Markdown into Anki's HTML need every backslash of a formula twice.
    /\\\\(?<opening>[([])(?<doubled>(?:(?!\\\\[()[\]])[^]){0,40000})\\\\[)\]]|\\\\/,
    /\\\((?<inline>(?:[^\\]|\\[^()]){0,40000})\\\)|\\\[(?<display>(?:[^\\]|\\[^[\]]){0,40000})\\\]/,
    /==(?<highlight>[^\s=](?:[^=\n]*[^\s=])?)==/,
    /<(?<slash>\/?)(?<name>span|div|p|font|center|details|summary|small|strong|em|kbd|del|br|hr)(?<attributes>[\s/][^<>]*)?>/,
    /(?<wrap>[\p{L},]\n(?=(?:\*{1,2}|`)?\p{Ll}))/u,
  ]
    .map(({ source }) => source)
    .join('|'),
  'gu',
);

const ownTags: Readonly<Record<string, string>> = { strong: 'b', em: 'i', kbd: 'code', del: 's', br: 'br' };

/** An editor that wraps lines does so beyond this column, and such a break is not meant to be seen. */
const WRAPPED_CHARACTERS = 60;

/** A cell of a table in Markdown. Like a field of Anki, it stays plain unless it has formatting. */
export async function parseMarkdownSide(cell: string, findImage: FindImage): Promise<ParsedSide> {
  const lost: string[] = [];
  const undrawn: string[] = [];
  const rewritten = await rewriteSideMarkdown(cell, { findImage, isVault: false, lost, undrawn });
  const isPlain = plainTextToMarkdown(rewritten) === rewritten || !/[*_$<[\\~&]/.test(rewritten);
  const text = isPlain ? rewritten : escapeLeadingBlockMarker(rewritten);
  return {
    plain: { text, unescaped: text, media: [] },
    lost,
    undrawn,
    words: stripHtmlMarkup(
      cell.replaceAll(/!?\[\[[^[\]]*\]\]|!\[[^[\]]*\]\([^()]*\)|<summary>(?:answer|solution)<\/summary>/gi, ' '),
    ),
    ...(!isPlain && { markdown: { text, unescaped: text } }),
  };
}

/** For a side that begins in a cell or after a label, where `>`, `#` or `+` begins no block, unless a list goes on below. */
export function escapeLeadingBlockMarker(side: string): string {
  const [mark = ''] = /^(?:>|#{1,6}(?=\s|$)|[-+*](?=\s|$)|[-*_]{3,}(?=\n|$))/.exec(side) ?? [];
  const goesOn = side.split('\n').some((line, at) => at > 0 && line.trimStart().startsWith(`${mark} `));
  return mark === '' || goesOn ? side : escapeMarkdown(mark) + side.slice(mark.length);
}

type Groups = Partial<Record<string, string>>;

interface SideReading {
  readonly findImage: FindImage;
  /** Whether the marks of Obsidian and Logseq apply. */
  readonly isVault: boolean;
  /** These two get the names of the pictures that did not come with the file, and what else a card cannot draw. */
  readonly lost: string[];
  readonly undrawn: string[];
}

/** `below` is the rest of the card, which may close a tag of this side. */
export async function rewriteSideMarkdown(typedSide: string, reading: SideReading, below = ''): Promise<string> {
  const side = withWholeRows(dedentHtmlBlocks(typedSide));
  const isInCode = testOfIndentedCode(side);
  const closings = closingsIn(side + below);
  const special = new RegExp(SPECIAL);
  /** The second list has blanks for what was rewritten, whose signs are meant as Markdown. */
  const pieces: string[] = [];
  const typedPieces: string[] = [];
  let done = 0;
  for (let found = special.exec(side); found; found = special.exec(side)) {
    const { 0: whole, groups = {}, index } = found;
    const { styled, container = styled, name = container } = groups;
    // A word in angle brackets is text, unless its closing tag follows or it needs none.
    const isClosed = (closings.get(name ?? '') ?? -1) > index;
    if (isInCode(index) || (name !== undefined && !isClosed && !isMarkupAlone(groups))) continue;
    if (!isMarkHere(found, reading.isVault)) {
      special.lastIndex = index + 1;
      continue;
    }
    if (container !== undefined) special.lastIndex = endOfElement(side, container, index);
    const typed = side.slice(index, special.lastIndex);
    const isWrapped = groups['wrap'] !== undefined && isWrappedAt(side, index);
    const written = isWrapped ? whole.replace('\n', ' ') : await withMedia(typed, groups, reading);
    const piece = written ?? rewritten(groups, side[special.lastIndex] ?? '\n') ?? whole;
    const isTyped = piece === whole || isWrapped || groups['highlight'] !== undefined;
    pieces.push(side.slice(done, index), piece);
    typedPieces.push(side.slice(done, index), isTyped ? piece : piece.replaceAll(/\S+/g, maskText));
    done = special.lastIndex;
  }
  const text = withSignsKept(pieces.join('') + side.slice(done), typedPieces.join('') + side.slice(done));
  return text.trimEnd().replace(/^\s*\n|^ {1,3}(?! )/, '');
}

function withSignsKept(text: string, typed: string): string {
  if (text.length > MAX_CARD_CHARACTERS || !/[$*_~\\]|\]\(/.test(text)) return text;
  const isInCode = testOfIndentedCode(text);
  return escapeLiteralSymbols(
    text,
    typed.replaceAll(/.+/g, (line, at: number) => (isInCode(at) ? maskText(line) : line)),
  );
}

/** In any file, `[[ -f x ]]`, `[[:alpha:]]`, `list[[1]]` and `i==n or a==b` are code. */
function isMarkHere({ 0: whole, groups = {}, index, input }: RegExpExecArray, isVault: boolean): boolean {
  const { page, embedded, highlight, inline } = groups;
  const end = index + whole.length;
  // In sed, `\1` refers to what stands between `\(` and `\)`.
  if (inline !== undefined) return !/^\S*\\\d/.test(input.slice(end, end + 40));
  if (highlight !== undefined) return isVault && isHighlight(input, index, highlight);
  if (page === undefined && embedded === undefined) return true;
  if (/\[\[[\s:]/.test(whole)) return false;
  return page === undefined ? isVault || /\.\w+$/.test(embedded ?? '') : isVault && !canEndExpression(input[index - 1]);
}

/** Escapes the bars that would give a row more cells than its table shows. */
function withWholeRows(side: string): string {
  const lines = side.split('\n');
  if (!lines.some(isDelimiterRow)) return side;
  let width = Infinity;
  for (const { kind, from } of parseMarkdownLeaves(side)) {
    if (kind === 'head') width = countTableColumns(lines[from + 1] ?? '');
    const line = lines[from] ?? '';
    const [indent = ''] = /^[\s>]*/.exec(line) ?? [];
    const wide = kind === 'row' ? splitOverflowingRow(line.slice(indent.length), width) : null;
    if (wide) lines[from] = indent + formatMarkdownRow(wide.cells);
  }
  return lines.join('\n');
}

/** Where each kind of tag is closed for the last time. */
const closingsIn = (text: string): ReadonlyMap<string, number> =>
  new Map(Array.from(text.matchAll(/<\/([a-z\d]+)>/g), ({ 1: name = '', index }) => [name, index]));

const isMarkupAlone = ({ name, slash, attributes = '' }: Groups): boolean =>
  name === 'br' || name === 'hr' || slash === '/' || attributes.includes('=');

/** The index after the closing tag of the element that opens at `from`. It may hold others of its kind. */
function endOfElement(side: string, name: string, from: number): number {
  const tags = new RegExp(`<(/?)${name}(?:\\s[^<>]*)?>`, 'g');
  tags.lastIndex = from;
  let depth = 0;
  for (let tag = tags.exec(side); tag; tag = tags.exec(side)) {
    depth += tag[1] ? -1 : 1;
    if (depth === 0) return tags.lastIndex;
  }
  return side.length;
}

/** Tells for indexes in rising order whether they lie in code that is only marked by its indent. */
function testOfIndentedCode(side: string): (index: number) => boolean {
  if (!/^(?: {4}|\t)/m.test(side)) return () => false;
  const starts = [0, ...Array.from(side.matchAll(/\n/g), ({ index }) => index + 1)];
  const code = parseMarkdownLeaves(side).filter(({ kind }) => kind === 'code');
  const ranges = code.map(({ from, to }) => [starts[from] ?? 0, starts[to] ?? side.length] as const).reverse();
  return (index) => {
    while (index >= (ranges.at(-1)?.[1] ?? Infinity)) ranges.pop();
    return index >= (ranges.at(-1)?.[0] ?? Infinity);
  };
}

const isWrappedAt = (side: string, index: number): boolean =>
  index >= WRAPPED_CHARACTERS && !side.slice(index - WRAPPED_CHARACTERS, index).includes('\n');

/** Rewrites HTML and pictures, and returns nothing for all else. */
async function withMedia(typed: string, groups: Groups, reading: SideReading): Promise<string | undefined> {
  const { findImage: find, lost, undrawn } = reading;
  const { container, styled, html = styled, embedded, description, source = embedded } = groups;
  if (container !== undefined || html !== undefined) {
    const read = await parseHtmlSide(typed, find);
    lost.push(...read.lost.slice(0, 100));
    undrawn.push(...(read.undrawn ?? []));
    const { unescaped } = read.markdown ?? read.plain;
    return container === undefined ? unescaped : `\n\n${unescaped}\n\n`;
  }
  if (source === undefined || isHttpUrl(source)) return undefined;
  const id = await find(source.trim());
  if (id === undefined) lost.push(getMediaName(source.trim()));
  return id === undefined ? '' : imageMarkdown(id, description);
}

/** `next` is the character that follows the tag. */
function rewrittenTag(name: string, slash: string, next: string): string {
  if (name in ownTags) return `<${slash}${ownTags[name]}>`;
  if (name === 'hr') return '\n\n---\n\n';
  return slash && next !== '\n' && (name === 'p' || name === 'div') ? '\n' : '';
}

function rewritten(groups: Groups, next: string): string | undefined {
  const { page, summary, opening, doubled, inline, display, highlight, slash = '', name } = groups;
  if (page !== undefined) return page;
  // A fold called "Answer" has done its job once the card shows the answer.
  if (summary !== undefined) return /answer|solution/i.test(summary) ? '' : summary.replaceAll('summary>', 'b>');
  if (highlight !== undefined) return `<mark>${highlight}</mark>`;
  if (name !== undefined) return rewrittenTag(name, slash, next);
  if (doubled !== undefined) return formulaOf(doubled.replaceAll(/\\([\\_*])/g, '$1'), opening === '[');
  const formula = inline ?? display ?? '';
  // Otherwise these are brackets with a backslash before them, as around words or the number of a source.
  const isFormula = /[\\^_=]/.test(formula) || (inline !== undefined && !/\p{L}{4}|^\P{L}*$/u.test(inline));
  return isFormula ? formulaOf(formula, inline === undefined) : undefined;
}

function formulaOf(tex: string, isBlock: boolean): string {
  const sign = isBlock ? '$$' : '$';
  return sign + tex.replaceAll(/\s+/g, ' ').trim() + sign;
}
