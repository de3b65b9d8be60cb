/** Recognises code that nobody has marked as code. In doubt, a text is prose. */

/** A call, a name with an underscore or a dot, a path, an assignment, a semicolon, a brace, an option or a key. */
const CODE_SIGN =
  /[a-z]{2}[(_][\w"')]|[a-z]{2}\.[a-z]{2}|\w\/\w+\/\w|\w [:+!=]?= |[)\]];$|\{$|^\s*\}| --\w|^\s*[a-z]\w*:( \S+)?$/g;

/** Five plain words in a row, a question, or another script. */
const PROSE = /( [a-z]+,?){5}|\?$|[^\0-\u024f]{4}/i;

/** Whether at least half of the lines have signs of code, and more than one sign in all. */
export function looksLikeCode(text: string): boolean {
  const lines = text.match(/.+/g) ?? [];
  const signs = lines.map((line) => (PROSE.test(line) ? null : line.match(CODE_SIGN))).filter(Boolean);
  return signs.flat().length > 1 && 2 * signs.length >= lines.length;
}
