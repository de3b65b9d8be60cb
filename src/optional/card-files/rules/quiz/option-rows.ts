/** Groups the rows of a table that has a row for each option, and merges them into one row for each question. */
import { groupBy } from '#base/group-by.ts';
import { findColumnRole } from '#optional/card-files/rules/table/column-names.ts';
import { getColumnLabel } from '#optional/card-files/rules/table/column-question.ts';
import { dropBlankCells, fractionWhere, type SourceRow } from '#optional/card-files/rules/table/source-rows.ts';
import { isFlag, listMarks, looksLikeMarks, normaliseMark } from './flags.ts';
import type { QuizItem } from './quiz-item.ts';
import type { QuizLayout } from './quiz-layout.ts';
import { isWrongFlagName } from './quiz-names.ts';

export type Group = readonly SourceRow[];

const getCell = ({ cells }: SourceRow, column: number): string => cells[column]?.trim() ?? '';
export const getCells = (rows: Group, column: number): readonly string[] => rows.map((row) => getCell(row, column));
export const listValues = (rows: Group, column: number): readonly string[] => [
  ...new Set(dropBlankCells(getCells(rows, column))),
];

/** A row without a question belongs to the one above it. */
export function groupByQuestion(
  rows: Group,
  question: number,
  idColumns: readonly number[] = [],
): ReadonlyMap<string, Group> {
  let id = '';
  return groupBy(rows, (row) => {
    const text = getCell(row, question).replaceAll(/\s\s+|[^\S ]/g, ' ');
    if (text !== '') id = idColumns.reduce((prefix, column) => `${prefix}\n${getCell(row, column)}`, text);
    return id;
  });
}

const hasDifferentMarks = (rows: Group, column: number): boolean =>
  new Set(getCells(rows, column).map(normaliseMark)).size > 1;

export const isMixed = (groups: readonly Group[], column: number): boolean =>
  fractionWhere(groups, (group) => hasDifferentMarks(group, column)) >= 0.5;

/** Returns a row for each question, in the position of its first option. */
export function mergeOptionRows(rows: Group, names: readonly string[], layout: QuizLayout): readonly SourceRow[] {
  const {
    question,
    list,
    keys: [key = -1],
  } = layout;
  const isHeaderRow = (row: SourceRow): boolean =>
    [question, list, key].every((column) => names[column] && getCell(row, column) === names[column]);
  const optionRows = rows.filter((row) => !isHeaderRow(row));
  const groups = splitIntoQuestions(optionRows, question, key);
  const keyName = getColumnLabel(names, key);
  const repeatsKey = !groups.some((group) => hasDifferentMarks(group, key));
  const flagType = isWrongFlagName(keyName) ? 'doubtfulFlags' : 'flags';
  const keyCells = getCells(optionRows, key);
  // Otherwise the column may have the correct option's text or letter, in that option's row or in all of them.
  const hasMarkInMostRows = looksLikeMarks(keyCells) && fractionWhere(keyCells, Boolean) > 0.5;
  const areMarks = hasMarkInMostRows || fractionWhere(dropBlankCells(keyCells), isFlag) > 0.5;
  const keyType = (areMarks && !repeatsKey) || listMarks(keyCells).every(isFlag) ? flagType : undefined;
  const mergedRows = groups.flatMap((group): SourceRow | [] => {
    const [firstRow] = group;
    if (!firstRow) return [];
    const filledRows = group.filter((row) => getCell(row, list) !== '');
    const quiz: QuizItem = {
      options: getCells(filledRows, list).map((text) => ({ text })),
      key: repeatsKey && !keyType ? listValues(group, key) : getCells(filledRows, key),
      keyName,
      keyType,
    };
    const cells = names.map((name, column) => {
      if (column === question) return firstRow.cells[column] ?? '';
      if (column === key) return quiz.key.join('\n');
      if (column === list) return listValues(group, column).join('\n');
      return /^(?:tags|topic)$/.test(findColumnRole(name) ?? '')
        ? listValues(group, column).join(',')
        : mergeCells(group, column, list);
    });
    return { ...firstRow, cells, quiz, mergedRows: group };
  });
  return [...mergedRows, ...rows.filter(isHeaderRow)];
}

/**
 * Two questions can have the same words, such as "Which is true?". They're told apart by an ID or a topic before the
 * question, or by being in separate runs of rows that each have a correct and a wrong option.
 */
function splitIntoQuestions(rows: Group, question: number, key: number): readonly Group[] {
  const isIdColumn = (column: number): boolean => {
    const groups = [...groupByQuestion(rows, question, [column]).values()];
    const hasIdInEachRow = rows.every((row) => getCell(row, question) === '' || getCell(row, column) !== '');
    return hasIdInEachRow && isMixed(groups, key);
  };
  const idColumns = Array.from({ length: question }, (_, column) => column).filter(isIdColumn);
  const positions = new Map(rows.map((row, index) => [row, index]));
  const getPosition = (row: SourceRow | undefined): number => (row && positions.get(row)) ?? -2;
  const groups = [...groupByQuestion(rows, question, idColumns).values()];
  const runsByGroup = groups.map((group) => {
    const isWrittenOnce = group.some((row) => getCell(row, question) === '');
    let run = 0;
    const startsRun = (row: SourceRow, index: number): boolean =>
      isWrittenOnce ? getCell(row, question) !== '' : getPosition(row) !== getPosition(group[index - 1]) + 1;
    const runNumbers = new Map(group.map((row, index) => [row, startsRun(row, index) ? ++run : run]));
    const runs = [...groupBy(group, (row) => runNumbers.get(row)).values()];
    return isWrittenOnce || runs.every((rowsOfRun) => hasDifferentMarks(rowsOfRun, key)) ? runs : [group];
  });
  return runsByGroup.flat().sort((a, b) => getPosition(a[0]) - getPosition(b[0]));
}

/** If the rows disagree, as their explanations may, each cell is put after its option. */
function mergeCells(group: Group, column: number, optionColumn: number): string {
  const values = listValues(group, column);
  if (values.length < 2) return values[0] ?? '';
  const filledRows = group.filter((row) => getCell(row, column) !== '');
  return filledRows
    .map((row) => dropBlankCells([getCell(row, optionColumn), getCell(row, column)]).join(': '))
    .join('\n');
}
