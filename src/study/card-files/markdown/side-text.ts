/**
 * Serialises blocks as the Markdown for one side of a card, lifting them out of any enclosing list item or blockquote.
 */
import { type MarkdownBlock, isHorizontalRule } from './block.ts';

const blocksToLines = (blocks: readonly MarkdownBlock[]): readonly string[] =>
  blocks.flatMap(({ source, emptyLinesAbove }) => `${'\n'.repeat(emptyLinesAbove)}${source}`.split('\n'));

const trimHorizontalRules = (blocks: readonly MarkdownBlock[]): readonly MarkdownBlock[] =>
  blocks.slice(
    Math.max(
      0,
      blocks.findIndex((block) => !isHorizontalRule(block)),
    ),
    blocks.findLastIndex((block) => !isHorizontalRule(block)) + 1,
  );

const joinLines = (lines: readonly string[]): string => lines.join('\n').replace(/^\n+/, '');

/**
 * Drops leading and trailing horizontal rules and removes the common indent, unless the indent is what makes the blocks
 * code.
 */
export function blocksToMarkdown(allBlocks: readonly MarkdownBlock[]): string {
  const blocks = trimHorizontalRules(allBlocks);
  const lines = blocksToLines(blocks);
  const isIndentedCode = blocks.every(({ kind, source }) => kind === 'code' && !/^\s*(?:```|~~~)/.test(source));
  return joinLines(isIndentedCode ? lines : dedentLines(lines));
}

export function dedentLines(lines: readonly string[]): readonly string[] {
  const indent = lines.reduce(
    (minIndent, line) => (line.trim() ? Math.min(minIndent, line.search(/\S/)) : minIndent),
    Infinity,
  );
  return lines.map((line) => line.slice(indent));
}

const QUOTE_MARKER_PATTERN = /^\s*> ?/;

/**
 * Lifts the blocks in `below` out of the list item or blockquote that `first` is in, by removing its indent and quote
 * markers.
 */
export function unnestBlocks(first: MarkdownBlock, below: readonly MarkdownBlock[]): readonly MarkdownBlock[] {
  const stripQuoteMarker = (line: string): string => (first.isQuoted ? line.replace(QUOTE_MARKER_PATTERN, '') : line);
  const itemPrefix = /^\s*(?:(?:[-*+]|\d{1,9}[.)])\s+)?/.exec(stripQuoteMarker(first.source))?.[0] ?? '';
  const indentPattern = new RegExp(`^[ \\t]{0,${Math.min(itemPrefix.length, 100)}}`);
  if (itemPrefix === '' && !first.isQuoted) return below;
  return below.map((block) => ({
    ...block,
    source: block.source
      .split('\n')
      .map((line) => stripQuoteMarker(line).replace(indentPattern, ''))
      .join('\n'),
  }));
}

/** Builds a side that starts with `words` (taken from the block `first`) and continues with the blocks in `below`. */
export function buildSideText(first: MarkdownBlock, words: string, below: readonly MarkdownBlock[]): string {
  const rest = unnestBlocks(first, below);
  return blocksToMarkdown(words === '' ? rest : [{ ...first, kind: 'text', source: words }, ...rest]).trimEnd();
}

/** Serialises the nested items of an outline. A single item loses its bullet. */
export function outlineToMarkdown(blocks: readonly MarkdownBlock[]): string {
  const lines = blocksToLines(trimHorizontalRules(blocks)).map((line) =>
    line.replace(/^\t+/, ({ length }) => '  '.repeat(length)),
  );
  const text = dedentLines(lines).join('\n').trim();
  return /^[-*+] /.test(text) && !/\n\S/.test(text) ? text.replaceAll(/^(?:[-*+] | {2})/gm, '') : text;
}
