/** Finds the multiple-choice questions among a table's rows, by the columns' names or else by their structure. */
import { fractionWhere, type SourceRow } from '#optional/card-files/rules/table/source-rows.ts';
import { MAX_ROW_CELLS } from '../limits.ts';
import { solveQuiz } from './correct-options.ts';
import { isFlag } from './flags.ts';
import { isOptionListName } from './quiz-names.ts';
import { findOptionRowsLayout } from './option-rows-layout.ts';
import { mergeOptionRows } from './option-rows.ts';
import { findQuizLayout, type QuizLayout } from './quiz-layout.ts';
import { createQuizItemParser } from './quiz-parser.ts';

export interface QuizTable {
  /** The rows below any title and header row. */
  readonly rows: readonly SourceRow[];
  /** The columns that look like a quiz although their names don't say so, regardless of the learner's choice. */
  readonly quizLayout: QuizLayout | undefined;
  /** Whether the rows were read with `quizLayout`. */
  readonly isQuiz: boolean;
}

/** Sets `quiz` on each row that has options, in `layout` or else in columns with known names. */
export function attachQuizItems(
  rows: readonly SourceRow[],
  names: readonly string[],
  layout?: QuizLayout,
): readonly SourceRow[] {
  const parse = createQuizItemParser(names, layout);
  return rows.map((row) => {
    const quiz = parse(getValues(row));
    return quiz ? { ...row, quiz } : row;
  });
}

/**
 * Looks for a quiz's structure, unless the names have already led to most of the correct options. `numberColumn` only
 * numbers the rows, so it can't be the key.
 */
export function readQuizTable(
  rows: readonly SourceRow[],
  names: readonly string[],
  numberColumn: number,
  isQuizChoice?: boolean,
): QuizTable {
  // Among a thousand cells, some are bound to look like options and their key.
  const sample = rows.slice(0, 200).filter(({ cells }) => !cells[MAX_ROW_CELLS]);
  const namedItems = sample.flatMap(({ quiz }) => quiz ?? []);
  const { getSolutions } = solveQuiz(namedItems);
  const isSolved = fractionWhere(namedItems, (item) => getSolutions(item).length > 0) > 0.5;
  const getUnnumberedValues = (row: SourceRow) =>
    getValues(row).map((value, column) => (column === numberColumn ? '' : value));
  const layout = isSolved ? undefined : findQuizLayout(names, sample.map(getUnnumberedValues));
  // Without a key, the structure adds nothing to what the names say.
  const columnsLayout = namedItems.length > 0 && layout?.keys.length === 0 ? undefined : layout;
  const rowsLayout = columnsLayout?.isCertain ? undefined : findRivalRowsLayout(rows, names, numberColumn);
  const quizLayout = rowsLayout?.isCertain ? rowsLayout : (columnsLayout ?? rowsLayout);
  if (!quizLayout || !(isQuizChoice ?? quizLayout.isCertain)) return { quizLayout, isQuiz: false, rows };
  const readRows = quizLayout.hasOptionRows ? mergeOptionRows : attachQuizItems;
  return { quizLayout, isQuiz: true, rows: readRows(rows, names, quizLayout) };
}

/** Looks for a row for each option, unless most rows clearly have all their options, and only repeat a question. */
function findRivalRowsLayout(
  rows: readonly SourceRow[],
  names: readonly string[],
  numberColumn: number,
): QuizLayout | undefined {
  const hasNamedItems = fractionWhere(rows, ({ quiz }) => quiz !== undefined) > 0.5;
  if (!hasNamedItems) return findOptionRowsLayout(rows, names, numberColumn);
  // A single option with a comma in it looks like a list too.
  const list = names.findIndex(isOptionListName);
  const hasOnlyCommas = list >= 0 && !rows.some(({ cells }) => /[\n|;]/.test(cells[list] ?? ''));
  const layout = hasOnlyCommas ? findOptionRowsLayout(rows, names, numberColumn) : undefined;
  const hasFlags = rows.every(({ cells }) => isFlag(cells[layout?.keys[0] ?? -1] ?? ''));
  return layout?.isCertain && hasFlags ? { ...layout, isCertain: false } : undefined;
}

const getValues = ({ values, cells }: SourceRow): NonNullable<SourceRow['values']> => values ?? cells;
