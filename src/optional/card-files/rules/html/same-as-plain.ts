/** Checks whether a side's plain text already shows everything that its Markdown would. */
import { escapeMarkdown, plainTextToMarkdown } from '#content/own-cards/markdown-escapes.ts';

/**
 * Group 2 matches a line's indent, which Markdown and plain text write differently. Group 1 matches any cloze openings
 * before it, such as `{{c1::`.
 */
const INDENT_PATTERN = /^((?:\{\{c[\d,]+::)*)((?:&nbsp;|&#\d+;|[^\S\n])*)/gm;

const stripIndents = (text: string): string => text.replaceAll(INDENT_PATTERN, '$1');
const measureIndents = (text: string): readonly number[] =>
  Array.from(text.matchAll(INDENT_PATTERN), ([, , indent = '']) => indent.replaceAll(/&#?\w+;/g, ' ').length);

/**
 * Compares the two without their indents, and then compares the indents. Backticks typed into Anki are meant as code,
 * so the plain text can match with its backticks either kept or escaped.
 */
export function isSameAsPlain(markdown: string, plain: string): boolean {
  const unindentedMarkdown = stripIndents(markdown);
  if (
    ![plainTextToMarkdown, escapeMarkdown].some((toMarkdown) => toMarkdown(stripIndents(plain)) === unindentedMarkdown)
  ) {
    return false;
  }
  const [firstIndent = 0, ...otherIndents] = measureIndents(markdown);
  const [firstPlainIndent, ...otherPlainIndents] = measureIndents(plain);
  // Plain text can't indent its first line. That only matters if the indent is at least two characters and another line
  // is indented too.
  const isFirstIndentCompatible =
    firstIndent === firstPlainIndent || firstIndent < 2 || otherIndents.every((indent) => indent === 0);
  return isFirstIndentCompatible && otherIndents.every((indent, lineIndex) => indent === otherPlainIndents[lineIndex]);
}
