/** Detects Markdown syntax without loading the parser. Every review needs this, so it's kept apart from escaping. */
import type { CardText } from './own-card.ts';

/** Builds one regex that matches any of `patterns`, so that each alternative can have its own comment. */
export const combinePatterns = (flags: string, ...patterns: readonly RegExp[]): RegExp =>
  new RegExp(patterns.map(({ source }) => source).join('|'), flags);

/**
 * Matches fenced and inline code in a plain-text card. A fenced block can name its language on the first line, and the
 * match includes the line breaks around it.
 */
export const PLAIN_TEXT_CODE_PATTERN = /(?<fence>\n?```[\w+#-]*\n)(?<block>[^]*?)\n?```\n?|`(?<code>[^`\n]+)`/g;

const MARKDOWN_SYNTAX = combinePatterns(
  'imu',
  /[\\`*[|$]|~~/, // An escape, code, emphasis, a link, a table, a formula or strikethrough.
  /(?:^|[^\p{L}\p{N}_])_/u, // An underscore at the start of a word.
  /<[^\s=]|&#?\w{1,32};/, // A tag or an entity.
  /https?:\/\//, // A URL, which becomes a link.
  // A block can start at the beginning of a line, or after a cloze's `::`.
  /(?:^|::)[ \t>#]/, // An indent, a block quote or a heading.
  /(?:^|::)(?:[-+=:]{1,3}(?:\s|$)|[-+=:]{4})/, // A bullet, a rule or an underline.
  /(?:^|::)\d{1,9}[.)](?:\s|$)/, // A numbered item.
);

/**
 * Whether `text` could render differently as Markdown than as plain text. If not, it can be shown without the parser.
 */
export const hasMarkdownSyntax = (text: string): boolean => MARKDOWN_SYNTAX.test(text);

/** Whether the card is Markdown and either side may use Markdown syntax. */
export const hasFormatting = ({ markup, prompt, answer }: Pick<CardText, 'markup' | 'prompt' | 'answer'>): boolean =>
  markup === 'markdown' && (hasMarkdownSyntax(prompt) || hasMarkdownSyntax(answer));
