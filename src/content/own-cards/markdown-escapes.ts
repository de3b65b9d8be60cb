/** Writes words so that a card in Markdown shows exactly them. */
import type { CardText } from './own-card.ts';

const anyOf = (flags: string, ...patterns: readonly RegExp[]): RegExp =>
  new RegExp(patterns.map(({ source }) => source).join('|'), flags);

const INLINE_SIGNS = anyOf(
  'gu',
  /[\\`*[\]|$]/, // An escape, code, emphasis, a link, a table or a formula.
  /~{2,}/, // Struck-out text.
  /[\p{L}\p{N}]_+(?=[\p{L}\p{N}])/u, // Underscores inside a word, which are matched only to be skipped.
  /_+/, // Emphasis.
  /<(?=[^\s=])/, // A tag.
  /&(?=#?\w{1,32};)/, // An entity.
);

const LINE_START_SIGNS = anyOf(
  'gm',
  /^[>#]/, // A quotation or a heading.
  /^[-+](?=\s|$)/, // A bullet.
  /^[-=](?=[-=: \t]*$)/, // A rule, or the line under a heading.
  /^:(?=-[-: \t]*$)/, // The line under the head of a table.
);

/**
 * Escapes words that may stand anywhere, even at the start of a line. Line breaks stay line breaks. An underscore inside
 * a word means nothing and stays readable, and braces and pairs of colons are left alone, so the gaps stay what they were.
 */
export const escapeMarkdown = (words: string): string =>
  words
    .replaceAll(INLINE_SIGNS, (signs) => (/^[\p{L}\p{N}]/u.test(signs) ? signs : signs.replaceAll(/./g, '\\$&')))
    .replaceAll(LINE_START_SIGNS, '\\$&')
    .replaceAll(/^(?<number>\d{1,9})(?<mark>[.)])(?=\s|$)/gm, '$<number>\\$<mark>')
    .replaceAll(/^[ \t]/gm, (space) => `&#${space.charCodeAt(0)};`);

/** In plain text, a fenced block may name its language on the first line. The line breaks around a block belong to it. */
export const PLAIN_TEXT_CODE_PATTERN = /(?<fence>\n?```[\w+#-]*\n)(?<block>[^]*?)\n?```\n?|`(?<code>[^`\n]+)`/g;

/** The Markdown that shows the same as the text of a plain card, with the same gaps. */
export function plainTextToMarkdown(text: string): string {
  let markdown = '';
  let done = 0;
  for (const { 0: all, groups, index } of text.matchAll(PLAIN_TEXT_CODE_PATTERN)) {
    const { fence, block } = groups ?? {};
    markdown += escapeMarkdown(text.slice(done, index));
    done = index + all.length;
    markdown += fence
      ? `${index > 0 ? '\n' : ''}${fence.trimStart()}${block}\n\`\`\`${done < text.length ? '\n' : ''}`
      : all;
  }
  return markdown + escapeMarkdown(text.slice(done));
}

const MARKDOWN_SIGNS = anyOf(
  'imu',
  /[\\`*[|$]|~~/, // An escape, code, emphasis, a link, a table, a formula or struck-out text.
  /(?:^|[^\p{L}\p{N}_])_/u, // An underscore that begins a word.
  /<[^\s=]|&#?\w{1,32};/, // A tag or an entity.
  /https?:\/\//, // An address, which becomes a link.
  // A block can begin with a line, or with a gap after its two colons.
  /(?:^|::)[ \t>#]/, // An indent, a quotation or a heading.
  /(?:^|::)(?:[-+=:]{1,3}(?:\s|$)|[-+=:]{4})/, // A bullet, a rule or an underline.
  /(?:^|::)\d{1,9}[.)](?:\s|$)/, // A numbered item.
);

/** Whether a text could look different in Markdown than as plain text. If not, it can be shown without the parser. */
export const hasMarkdownSyntax = (text: string): boolean => MARKDOWN_SIGNS.test(text);

export const hasFormatting = ({ markup, prompt, answer }: Pick<CardText, 'markup' | 'prompt' | 'answer'>): boolean =>
  markup === 'markdown' && (hasMarkdownSyntax(prompt) || hasMarkdownSyntax(answer));
