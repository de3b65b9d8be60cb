/** Detects code that isn't marked up as code. Ambiguous text is treated as prose. */

/**
 * Matches a call, a name with an underscore or dot, a path, an assignment, a semicolon, a brace, a command-line option
 * or a `key:` line.
 */
const CODE_PATTERN =
  /[a-z]{2}[(_][\w"')]|[a-z]{2}\.[a-z]{2}|\w\/\w+\/\w|\w [:+!=]?= |[)\]];$|\{$|^\s*\}| --\w|^\s*[a-z]\w*:( \S+)?$/g;

/** Matches five plain words in a row, a final question mark, or four characters in a row from a non-Latin script. */
const PROSE_PATTERN = /( [a-z]+,?){5}|\?$|[^\0-\u024f]{4}/i;

/**
 * True if at least half of the non-empty lines match `CODE_PATTERN` but not `PROSE_PATTERN`, and those lines have at
 * least two matches in total.
 */
export function looksLikeCode(text: string): boolean {
  const lines = text.match(/.+/g) ?? [];
  const codeLineMatches = lines
    .map((line) => (PROSE_PATTERN.test(line) ? null : line.match(CODE_PATTERN)))
    .filter(Boolean);
  return codeLineMatches.flat().length > 1 && 2 * codeLineMatches.length >= lines.length;
}
