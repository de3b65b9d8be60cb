/** In a hand-typed list, some lines use a different dash or arrow from the rest, often because of autocorrect. */
import { fractionWhere, containsCloze, type SourceRow } from './source-rows.ts';

/** Matches text that only looks like it has a separator: code, URLs, "5 - 3" and the option in "push --force". */
const FALSE_SEPARATOR_PATTERN = /`[^`]*`|:\/\/\S*|\d - \d| --[a-z]|--[;)]/g;
const DASH_PATTERN = / [-–—]+ |—+|-{2,}| –|– | -(?=\p{Lu}\p{Ll})/u;
const ARROW_PATTERN = / [-=]{1,3}> |[→⇒⟶]/;

/** If a row doesn't contain the file's separator, splits it at a similar one. */
export function splitAtSimilarSeparators(rows: readonly SourceRow[], separator: string): readonly SourceRow[] {
  const similarPattern = getSimilarPattern(separator);
  if (!similarPattern) return rows;
  const twoSidedRows = rows.filter(({ cells }) => cells.length > 1);
  const areMostlySpaced = fractionWhere(twoSidedRows, isSpaced) > 0.5;
  let [previousRow] = twoSidedRows;
  return rows.map((row) => {
    const line = row.cells.join(separator);
    if (row.cells.length === 1) {
      const cells = !continuesText(line, previousRow?.cells[0] ?? '') && splitLine(similarPattern, line);
      return cells ? { ...row, cells, originalLine: line } : row;
    }
    previousRow = row;
    // A separator without its usual spaces may be a hyphen in a word, or the start of a longer dash.
    const cells = areMostlySpaced && !isSpaced(row) && splitLine(similarPattern, line);
    return cells ? { ...row, cells, formerCells: row.formerCells ?? row.cells } : row;
  });
}

const isSpaced = ({ cells: [question = '', answer = ''] }: SourceRow): boolean =>
  question.endsWith(' ') && answer.startsWith(' ');

function splitLine(similarPattern: RegExp, line: string): readonly string[] | undefined {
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
 * Whether the line continues the previous answer because, unlike the question above it, it's indented, is a list item
 * or starts mid-sentence.
 */
const continuesText = (line: string, question: string): boolean =>
  [/^\s/, /^[-*•#]/, /^\d+[.)] /, /^\p{Ll}+,? \p{L}/u].some(
    (startPattern) => startPattern.test(line) && !startPattern.test(question),
  ) && !(/^\p{Ll}/u.test(line) && /^\p{Ll}/u.test(question));
