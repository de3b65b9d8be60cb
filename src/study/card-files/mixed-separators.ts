/** In a list that was typed by hand, some lines have another dash or arrow than the rest, often because of autocorrect. */
import { fractionWhere, containsCloze, type SourceRow } from './source-rows.ts';

/** Code, URLs, "5 - 3" and the option in "push --force" have no separator. */
const NO_SEPARATOR = /`[^`]*`|:\/\/\S*|\d - \d| --[a-z]|--[;)]/g;
const DASH = / [-–—]+ |—+|-{2,}| –|– | -(?=\p{Lu}\p{Ll})/u;
const ARROW = / [-=]{1,3}> |[→⇒⟶]/;

/** Splits the rows that lack the file's separator at a similar one. */
export function splitAtSimilarSeparators(rows: readonly SourceRow[], separator: string): readonly SourceRow[] {
  const similar = similarTo(separator);
  if (!similar) return rows;
  const twoSided = rows.filter(({ cells }) => cells.length > 1);
  const areSpaced = fractionWhere(twoSided, isSpaced) > 0.5;
  let [above] = twoSided;
  return rows.map((row) => {
    const line = row.cells.join(separator);
    if (row.cells.length === 1) {
      const cells = !continuesText(line, above?.cells[0] ?? '') && splitAt(similar, line);
      return cells ? { ...row, cells, originalLine: line } : row;
    }
    above = row;
    // A separator without its usual spaces may be a hyphen in a word, or the start of a longer dash.
    const cells = areSpaced && !isSpaced(row) && splitAt(similar, line);
    return cells ? { ...row, cells, formerCells: row.formerCells ?? row.cells } : row;
  });
}

const isSpaced = ({ cells: [question = '', answer = ''] }: SourceRow): boolean =>
  question.endsWith(' ') && answer.startsWith(' ');

function splitAt(similar: RegExp, line: string): readonly string[] | undefined {
  const found = similar.exec(line.replaceAll(NO_SEPARATOR, ({ length }) => 'x'.repeat(length)));
  if (!found || containsCloze(line)) return undefined;
  const cells = [line.slice(0, found.index), line.slice(found.index + found[0].length)];
  return cells.every((cell) => cell.trim() !== '') ? cells : undefined;
}

function similarTo(separator: string): RegExp | undefined {
  if (/^ ?[-–—]+ ?$/.test(separator)) return DASH;
  return /^ ?(?:[-=]+>|[→⇒⟶]) ?$/.test(separator) ? ARROW : undefined;
}

/** Unlike the question above it, the line is indented, is a list item or starts in the middle of a sentence. */
const continuesText = (line: string, question: string): boolean =>
  [/^\s/, /^[-*•#]/, /^\d+[.)] /, /^\p{Ll}+,? \p{L}/u].some((start) => start.test(line) && !start.test(question)) &&
  !(/^\p{Ll}/u.test(line) && /^\p{Ll}/u.test(question));
