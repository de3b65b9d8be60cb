/** In a hand-typed list, some lines use a different dash or arrow from the rest, often because of autocorrect. */
import { fractionWhere, containsCloze, type SourceRow } from './source-rows.ts';

/** Matches text that only looks like it has a separator: code, URLs, "5 - 3" and the option in "push --force". */
const FALSE_SEPARATOR_PATTERN = /`[^`]*`|:\/\/\S*|\d - \d| --[a-z]|--[;)]/g;
/**
 * Matches a dash or `--`. A single hyphen needs spaces on both sides, or a space before it and a capitalised word
 * after.
 */
const DASH_PATTERN = / [-–—]+ |—+|-{2,}| –|– | -(?=\p{Lu}\p{Ll})/u;
const ARROW_PATTERN = / [-=]{1,3}> |[→⇒⟶]/;

/**
 * Splits a row at a similar dash or arrow if it doesn't contain the file's separator, or if that separator lacks the
 * spaces that it has in most rows. Files with other separators are unchanged.
 */
export function splitAtSimilarSeparators(rows: readonly SourceRow[], separator: string): readonly SourceRow[] {
  const similarPattern = getSimilarPattern(separator);
  if (!similarPattern) return rows;
  const twoSidedRows = rows.filter(({ cells }) => cells.length > 1);
  const areMostlySpaced = fractionWhere(twoSidedRows, isSpaced) > 0.5;
  let [lastTwoSidedRow] = twoSidedRows;
  return rows.map((row) => {
    const line = row.cells.join(separator);
    if (row.cells.length === 1) {
      const cells = !continuesText(line, lastTwoSidedRow?.cells[0] ?? '') && splitLine(similarPattern, line);
      return cells ? { ...row, cells, hasOtherSeparator: true } : row;
    }
    lastTwoSidedRow = row;
    // A separator without its usual spaces may be a hyphen in a word, or the start of a longer dash.
    const cells = areMostlySpaced && !isSpaced(row) && splitLine(similarPattern, line);
    return cells ? { ...row, cells } : row;
  });
}

/** Whether the row's first separator has a space on each side. */
const isSpaced = ({ cells: [question = '', answer = ''] }: SourceRow): boolean =>
  question.endsWith(' ') && answer.startsWith(' ');

/**
 * Returns the text on each side of the first match, or `undefined` if there's no match, a side is blank or the line has
 * a cloze.
 */
function splitLine(similarPattern: RegExp, line: string): readonly string[] | undefined {
  // Mask the false separators with text of the same length, so that the match's offset also applies to `line`.
  const match = similarPattern.exec(line.replaceAll(FALSE_SEPARATOR_PATTERN, ({ length }) => 'x'.repeat(length)));
  if (!match || containsCloze(line)) return undefined;
  const cells = [line.slice(0, match.index), line.slice(match.index + match[0].length)];
  return cells.every((cell) => cell.trim() !== '') ? cells : undefined;
}

function getSimilarPattern(separator: string): RegExp | undefined {
  if (/^ ?[-–—]+ ?$/.test(separator)) return DASH_PATTERN;
  return /^ ?(?:[-=]+>|[→⇒⟶]) ?$/.test(separator) ? ARROW_PATTERN : undefined;
}

/**
 * Whether the line continues the previous answer because it's indented, is a list item or starts mid-sentence, and the
 * previous `question` doesn't start that way. A lower-case start doesn't count if the question has one too.
 */
const continuesText = (line: string, question: string): boolean =>
  // The patterns match an indent, a bullet or `#`, a list number, and a lower-case word followed by another word.
  [/^\s/, /^[-*•#]/, /^\d+[.)] /, /^\p{Ll}+,? \p{L}/u].some(
    (startPattern) => startPattern.test(line) && !startPattern.test(question),
  ) && !(/^\p{Ll}/u.test(line) && /^\p{Ll}/u.test(question));
