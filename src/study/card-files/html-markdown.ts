/** Turns the HTML of one of Anki's fields into the Markdown of a card. Nothing of it ever reaches the page as HTML. */
import { escapeMarkdown } from '#content/own-cards/markdown-escapes.ts';
import {
  type BlockLine,
  type FieldContext,
  isBlankLine,
  type HtmlLine,
  layOutHtmlLines,
  layOutBlockLines,
  extractVerbatimText,
  type InlineLine,
} from './html-lines.ts';
import { BULLET, type HtmlListItem, parseHtmlLists } from './html-lists.ts';
import { type TextStyle, computeTextStyle, defaultTextStyle } from './html-style.ts';
import { cellsToLines, findTableCaptions, buildTableGrid } from './html-tables.ts';
import { findElementsByTag, hasLineBreakTags, type HtmlNode } from './html-tree.ts';
import {
  joinRuns,
  runsToMarkdown,
  measureLongestBacktickRun,
  NO_BREAK_SPACE,
  escapeLeadingSpace,
} from './markdown-line.ts';

/** The result still has the seams of `cloze-escapes.ts`. `nodes` are those that `html` shows. */
export function htmlToMarkdown(html: string, nodes: readonly HtmlNode[], images: FieldContext['images']): string {
  const field = { images, preservesNewlines: !hasLineBreakTags(html) };
  const chunks = chunksOf(layOutHtmlLines(nodes, defaultTextStyle, field), field);
  const common = leastMargin(chunks.filter(({ text }) => text !== ''));
  return written(chunks.map((chunk) => ({ ...chunk, margin: chunk.margin - common })));
}

/** A line or a block of Markdown. An empty one ends a paragraph. */
interface Chunk {
  readonly text: string;
  readonly isBlock: boolean;
  /** In spaces. Markdown can indent only a line by it, and no block. */
  readonly margin: number;
  /** A list with other signs, because Markdown would take it for the rest of a list directly above it. */
  readonly afterList?: string;
}

const APART: Chunk = { text: '', isBlock: false, margin: 0 };

const leastMargin = (parts: readonly { readonly margin: number }[]): number =>
  parts.reduce((least, { margin }) => Math.min(least, margin), Infinity);

function written(chunks: readonly Chunk[], isInItem = false): string {
  const pieces: string[] = [];
  let followsLine = false;
  let followsList = false;
  for (const { text, isBlock, margin, afterList } of chunks) {
    if (text === '') {
      followsLine = false;
      continue;
    }
    // A list may follow its item's words directly, unless it starts with another number than 1.
    const isTight = followsLine && (!isBlock || (isInItem && /^(?:-|1\.) /.test(text)));
    if (pieces.length > 0) pieces.push(isTight ? '\n' : '\n\n');
    const line = isBlock ? text : NO_BREAK_SPACE.repeat(margin) + text;
    if (followsList && afterList !== undefined) pieces.push(afterList);
    else pieces.push(isTight ? line : escapeLeadingSpace(line));
    followsList = !followsList && afterList !== undefined;
    followsLine = !isBlock;
  }
  return pieces.join('');
}

const markdownOf = (nodes: readonly HtmlNode[], look: TextStyle, field: FieldContext): string =>
  written(chunksOf(layOutHtmlLines(nodes, { ...look, margin: 0 }, field), field));

function chunksOf(lines: readonly HtmlLine[], field: FieldContext): readonly Chunk[] {
  const chunks: (readonly Chunk[])[] = [];
  for (let at = 0; at < lines.length; at++) {
    const line = lines[at] ?? { kind: 'space' };
    const last = field.within === 'cell' ? at : lastLineOfCode(lines, at);
    if (last > at) {
      const code = lines
        .slice(at, last + 1)
        .flatMap((each) => (each.kind === 'block' ? codeLinesOf(each, field) : each));
      chunks.push(codeChunks(code, ''));
    } else if (line.kind === 'block') chunks.push(blockChunks(line, field));
    else if (line.kind === 'space' || isBlankLine(line)) chunks.push([APART]);
    else chunks.push([{ text: runsToMarkdown(line.runs), isBlock: false, margin: line.margin }]);
    at = last;
  }
  return chunks.flat();
}

const isTyped = (line: HtmlLine | undefined): boolean =>
  line?.kind === 'words' &&
  !isBlankLine(line) &&
  line.runs.every(({ kind, text }) => kind === 'typewriter' || text.trim() === '');

const isOneLineBlock = (line: HtmlLine | undefined): boolean =>
  line?.kind === 'block' &&
  line.element.name === 'pre' &&
  !extractVerbatimText(line.element.children).trim().includes('\n');

/** Code that was pasted from an editor is several lines in a font of fixed width, or a block for each line. */
function lastLineOfCode(lines: readonly HtmlLine[], first: number): number {
  const isCode = [isTyped, isOneLineBlock].find((fits) => fits(lines[first]));
  if (isCode === undefined) return first;
  let last = first;
  for (let at = first + 1; at < lines.length; at++) {
    const line = lines[at];
    if (isCode(line)) last = at;
    else if (line && !isBlankLine(line)) break;
  }
  return last;
}

const codeLinesOf = (block: BlockLine, field: FieldContext): readonly HtmlLine[] =>
  layOutBlockLines(block, { ...field, within: 'code' });

function blockChunks(block: BlockLine, field: FieldContext): readonly Chunk[] {
  const { name, children } = block.element;
  const { margin } = block.look;
  if (name === 'hr') return [{ text: '---', isBlock: true, margin }];
  if (name === 'table') return [{ text: tableOf(block, field), isBlock: true, margin }];
  if (/^(?:[uo]l|li)$/.test(name)) return listChunks(block, field);
  if (name === 'pre' || name === 'code') {
    const lines = codeLinesOf(block, field);
    if (field.within === 'cell') return chunksOf(lines, field);
    const classes = [block.element, ...findElementsByTag(children, /^code$/)].map(
      ({ attributes }) => attributes['class'],
    );
    const language = /\blang(?:uage)?-([\w+#-]+)/.exec(classes.join(' '))?.[1] ?? '';
    return codeChunks(lines, language).map((chunk) => ({ ...chunk, margin }));
  }
  const chunks = chunksOf(layOutBlockLines(block, field), field);
  const text = written(chunks);
  if (name === 'blockquote') return [{ text: text && text.replaceAll(/^/gm, '> '), isBlock: true, margin }];
  if (text === '' || text.includes('\n') || chunks.some(({ isBlock }) => isBlock)) return [APART, ...chunks, APART];
  return [{ text: `${'#'.repeat(Number(name[1]))} ${text.replace(/ #(?=#*$)/, ' \\#')}`, isBlock: true, margin }];
}

/** A block of code cannot hold pictures, so they follow it. */
function codeChunks(all: readonly HtmlLine[], language: string): readonly Chunk[] {
  const lines = all.filter((line) => line.kind === 'words');
  const margin = leastMargin(lines.filter((line) => !isBlankLine(line)));
  const isPicture = ({ kind, text }: InlineLine['runs'][number]): boolean =>
    kind === 'markdown' && text.startsWith('!');
  const code = lines
    .map((line) => ' '.repeat(Math.max(0, line.margin - margin)) + joinRuns(line.runs.filter((run) => !isPicture(run))))
    .map((line) => line.replaceAll('\u200b', '').trimEnd())
    .join('\n')
    .replace(/^\n+/, '')
    .trimEnd();
  const fence = '`'.repeat(Math.max(3, measureLongestBacktickRun(code) + 1));
  return [
    { text: code && `${fence}${language}\n${code}\n${fence}`, isBlock: true, margin },
    { text: runsToMarkdown(lines.flatMap(({ runs }) => runs.filter(isPicture))), isBlock: true, margin },
  ];
}

/** A browser indents a list by this many of our spaces, also if it has no markers. */
const LIST_MARGIN = 4;

function listChunks(block: BlockLine, field: FieldContext): readonly Chunk[] {
  const { unmarked, lists } = parseHtmlLists(block, field);
  const { margin } = block.look;
  const above = chunksOf(unmarked, field).map((chunk) => ({ ...chunk, margin: chunk.margin + margin + LIST_MARGIN }));
  return [...above, ...lists.map((items) => ({ ...listOf(items, field), isBlock: true, margin }))];
}

/**
 * Markdown can only count up in digits. Any other marker becomes the first word of a bulleted item, with a no-break space
 * after it. `markdown-nodes.ts` shows it in the place of the bullet, and a release that does not know this shows both.
 */
function listOf(items: readonly HtmlListItem[], field: FieldContext): Pick<Chunk, 'text' | 'afterList'> {
  const start = Number(/^\d{1,6}(?=\.$)/.exec(items[0]?.marker ?? '')?.[0]);
  const isCounting = items.every(({ marker }, index) => marker === `${start + index}.`);
  const texts = items
    .map(({ marker, lines }) => itemOf(isCounting || marker === BULLET ? '' : marker, chunksOf(lines, field)))
    .filter((text) => isCounting || text !== '');
  const withSigns = (bullet: string, dot: string): string =>
    texts.map((text, index) => withSign(isCounting ? `${start + index}${dot} ` : `${bullet} `, text)).join('\n');
  return { text: withSigns('-', '.'), afterList: withSigns('*', ')') };
}

const withSign = (sign: string, text: string): string =>
  (sign + text.replaceAll(/\n(?=.)/g, `\n${' '.repeat(sign.length)}`)).trimEnd();

function itemOf(marker: string, chunks: readonly Chunk[]): string {
  // After a bullet, three dashes would turn the whole item into a rule.
  const text = written(chunks, true).replace(/^---$/m, '___');
  if (marker === '') return text;
  const label = escapeMarkdown(marker) + NO_BREAK_SPACE;
  if (chunks.find((chunk) => chunk.text !== '')?.isBlock === false) return label + text;
  return `${label.trimEnd()}&nbsp;\n\n${text}`.trimEnd();
}

function tableOf({ element, look }: BlockLine, field: FieldContext): string {
  const grid = buildTableGrid(element);
  if (grid === null) return markdownOf(cellsToLines(element.children), look, field);
  const cellOf = (cell: (typeof grid.head)[number]): string =>
    cell === null
      ? ''
      : markdownOf(cell.children, computeTextStyle(cell, look), { ...field, within: 'cell' })
          .replaceAll(/\n+/g, '<br>')
          .replaceAll(/\\[^]|\|/g, (sign) => (sign === '|' ? '\\|' : sign));
  const rows = [grid.head.map(cellOf), grid.head.map(() => '---'), ...grid.body.map((cells) => cells.map(cellOf))];
  const caption = markdownOf(findTableCaptions(element), look, field);
  return (caption && `${caption}\n\n`) + rows.map((cells) => `| ${cells.join(' | ')} |`).join('\n');
}
