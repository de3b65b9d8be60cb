/** Writes blocks as the Markdown of one side of a card, out of the lists and quotations that they stood in. */
import { type MarkdownBlock, isHorizontalRule } from './block.ts';

const linesOf = (blocks: readonly MarkdownBlock[]): readonly string[] =>
  blocks.flatMap(({ source, emptyLinesAbove }) => `${'\n'.repeat(emptyLinesAbove)}${source}`.split('\n'));

const withoutOuterRules = (blocks: readonly MarkdownBlock[]): readonly MarkdownBlock[] =>
  blocks.slice(
    Math.max(
      0,
      blocks.findIndex((block) => !isHorizontalRule(block)),
    ),
    blocks.findLastIndex((block) => !isHorizontalRule(block)) + 1,
  );

const joined = (lines: readonly string[]): string => lines.join('\n').replace(/^\n+/, '');

/** Without the rules around them, and without the indent that all their lines have, unless that makes them code. */
export function blocksToMarkdown(all: readonly MarkdownBlock[]): string {
  const blocks = withoutOuterRules(all);
  const lines = linesOf(blocks);
  const isIndentedCode = blocks.every(({ kind, source }) => kind === 'code' && !/^\s*(?:```|~~~)/.test(source));
  return joined(isIndentedCode ? lines : dedentLines(lines));
}

export function dedentLines(lines: readonly string[]): readonly string[] {
  const indent = lines.reduce((least, line) => (line.trim() ? Math.min(least, line.search(/\S/)) : least), Infinity);
  return lines.map((line) => line.slice(indent));
}

const QUOTATION = /^\s*> ?/;

/** The blocks that follow `first`, as they would stand outside its item or quotation. */
export function unnestBlocks(first: MarkdownBlock, below: readonly MarkdownBlock[]): readonly MarkdownBlock[] {
  const unquoted = (line: string): string => (first.isQuoted ? line.replace(QUOTATION, '') : line);
  const start = /^\s*(?:(?:[-*+]|\d{1,9}[.)])\s+)?/.exec(unquoted(first.source))?.[0] ?? '';
  const indent = new RegExp(`^[ \\t]{0,${Math.min(start.length, 100)}}`);
  if (start === '' && !first.isQuoted) return below;
  return below.map((block) => ({
    ...block,
    source: block.source
      .split('\n')
      .map((line) => unquoted(line).replace(indent, ''))
      .join('\n'),
  }));
}

/** A side that begins with these words of the block `first`. */
export function buildSideText(first: MarkdownBlock, words: string, below: readonly MarkdownBlock[]): string {
  const rest = unnestBlocks(first, below);
  return blocksToMarkdown(words === '' ? rest : [{ ...first, kind: 'text', source: words }, ...rest]).trimEnd();
}

/** The inner items of an outline. One item alone needs no bullet. */
export function outlineToMarkdown(blocks: readonly MarkdownBlock[]): string {
  const lines = linesOf(withoutOuterRules(blocks)).map((line) =>
    line.replace(/^\t+/, ({ length }) => '  '.repeat(length)),
  );
  const text = dedentLines(lines).join('\n').trim();
  return /^[-*+] /.test(text) && !/\n\S/.test(text) ? text.replaceAll(/^(?:[-*+] | {2})/gm, '') : text;
}
