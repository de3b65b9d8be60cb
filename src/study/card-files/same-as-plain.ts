/** Tells whether the plain text of a side already shows everything that its Markdown would. */
import { escapeMarkdown, plainTextToMarkdown } from '#content/own-cards/markdown-escapes.ts';

/** The two forms spell an indent differently. It may stand in a gap that begins the line. */
const INDENT = /^((?:\{\{c[\d,]+::)*)((?:&nbsp;|&#\d+;|[^\S\n])*)/gm;

const withoutIndents = (text: string): string => text.replaceAll(INDENT, '$1');
const indentsOf = (text: string): readonly number[] =>
  Array.from(text.matchAll(INDENT), ([, , indent = '']) => indent.replaceAll(/&#?\w+;/g, ' ').length);

/** Backticks that somebody has typed into Anki are meant as code, so the plain text may be read in either way. */
export function isSameAsPlain(markdown: string, plain: string): boolean {
  const words = withoutIndents(markdown);
  if (![plainTextToMarkdown, escapeMarkdown].some((write) => write(withoutIndents(plain)) === words)) return false;
  const [first = 0, ...others] = indentsOf(markdown);
  const [firstOfPlain, ...othersOfPlain] = indentsOf(plain);
  // Plain text cannot indent its first line, which matters only if that line is level with, or deeper than, another one.
  const isFirstKept = first === firstOfPlain || first < 2 || others.every((indent) => indent === 0);
  return isFirstKept && others.every((indent, line) => indent === othersOfPlain[line]);
}
