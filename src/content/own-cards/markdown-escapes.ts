/** Escapes text so that a Markdown card shows it literally. */
import { combinePatterns, PLAIN_TEXT_CODE_PATTERN } from './markdown-syntax.ts';

const INLINE_SYNTAX = combinePatterns(
  'gu',
  /[\\`*[\]|$]/, // An escape, code, emphasis, a link, a table or a formula.
  /~{2,}/, // Strikethrough.
  /[\p{L}\p{N}]_+(?=[\p{L}\p{N}])/u, // Underscores inside a word, which are matched only to be skipped.
  /_+/, // Emphasis.
  /<(?=[^\s=])/, // A tag.
  /&(?=#?\w{1,32};)/, // An entity.
);

const LINE_START_SYNTAX = combinePatterns(
  'gm',
  /^[>#]/, // A block quote or a heading.
  /^[-+](?=\s|$)/, // A bullet.
  /^[-=](?=[-=: \t]*$)/, // A horizontal rule or a heading's underline.
  /^:(?=-[-: \t]*$)/, // A table's delimiter row.
);

/**
 * Escapes text for use anywhere in Markdown, even at the start of a line. Line breaks are kept. Underscores inside a
 * word aren't syntax, so they're left readable. Braces and `::` are left alone too, so clozes still work.
 */
export const escapeMarkdown = (text: string): string =>
  text
    .replaceAll(INLINE_SYNTAX, (match) => (/^[\p{L}\p{N}]/u.test(match) ? match : match.replaceAll(/./g, '\\$&')))
    .replaceAll(LINE_START_SYNTAX, '\\$&')
    // A numbered item: `1.` becomes `1\.`.
    .replaceAll(/^(?<number>\d{1,9})(?<mark>[.)])(?=\s|$)/gm, '$<number>\\$<mark>')
    // A backslash can't escape indentation, so its first character becomes an entity.
    .replaceAll(/^[ \t]/gm, (space) => `&#${space.charCodeAt(0)};`);

/** Converts a plain-text card to Markdown that looks the same and has the same clozes. */
export function plainTextToMarkdown(text: string): string {
  let markdown = '';
  let offset = 0;
  for (const { 0: match, groups, index } of text.matchAll(PLAIN_TEXT_CODE_PATTERN)) {
    const { fence, block } = groups ?? {};
    markdown += escapeMarkdown(text.slice(offset, index));
    offset = index + match.length;
    // Inline code is kept as it is. A code block's fences go on their own lines, as Markdown requires.
    markdown += fence
      ? `${index > 0 ? '\n' : ''}${fence.trimStart()}${block}\n\`\`\`${offset < text.length ? '\n' : ''}`
      : match;
  }
  return markdown + escapeMarkdown(text.slice(offset));
}
