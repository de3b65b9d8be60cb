/** Recognises a table with a row for each option. */
import { findColumnRole } from '#optional/card-files/rules/table/column-names.ts';
import { fractionWhere, type SourceRow } from '#optional/card-files/rules/table/source-rows.ts';
import { isFlag, listMarks, looksLikeMarks, MAX_MARKS } from './flags.ts';
import { getCells, type Group, groupByQuestion, isMixed, listValues } from './option-rows.ts';
import { findQuestionColumn, type QuizLayout } from './quiz-layout.ts';
import { findAnswerKeyColumns, isFlagName, normaliseQuizName, parseOptionLabel } from './quiz-names.ts';

const MAX_SAMPLE_GROUPS = 200;

const isOptionName = (name: string): boolean =>
  /^(?:answer)?(?:option|choice)s?(?:text)?$/.test(normaliseQuizName(name));

/**
 * Looks for rows that share a question, and have different options and different marks. In the layout, `list` is the
 * options' column. All rows are searched, because a question's rows may be far apart.
 */
export function findOptionRowsLayout(
  rows: readonly SourceRow[],
  names: readonly string[],
  numberColumn: number,
): QuizLayout | undefined {
  if (names.length < 3) return undefined;
  const sample = rows.slice(0, MAX_SAMPLE_GROUPS).map(({ cells }) => cells);
  const hasWords = (column: number): boolean =>
    fractionWhere(sample, (cells) => /\p{L}{2}/u.test(cells[column] ?? '')) > 0.5;
  const question = findQuestionColumn(names, sample) ?? [...names.keys()].findIndex(hasWords);
  if (question < 0) return undefined;
  const sharedGroups = [...groupByQuestion(rows, question).values()].filter(({ length }) => length > 1);
  if (sharedGroups.length === 0) return undefined;
  const isMostRows = sharedGroups.reduce((sum, { length }) => sum + length, 0) > rows.length / 2;
  const groups = sharedGroups.slice(0, MAX_SAMPLE_GROUPS);
  const columns = [...names.keys()].filter((column) => column !== question && column !== numberColumn);
  for (const key of listMarkColumns(groups, names, columns)) {
    const [list, rival] = listOptionColumns(groups, names, columns).filter((column) => column !== key);
    const isNamedFlag = isFlagName(names[key] ?? '');
    // In an ordinary deck, a few words have two meanings, of which only one may be marked as learned.
    if (list === undefined || !(isMostRows || (isNamedFlag && isMixed(groups, key)))) continue;
    const listName = names[list] ?? '';
    const hasNamedKey = isNamedFlag || (isOptionName(listName) && findAnswerKeyColumns(names).includes(key));
    const hasClearOptions = rival === undefined || isOptionName(listName) || findColumnRole(listName) === 'answer';
    const isCertain = isMostRows && hasNamedKey && hasClearOptions;
    return { question, list, options: [], keys: [key], hasOptionRows: true, isCertain };
  }
  return undefined;
}

/** Lists the columns that could say which options are correct, most likely first. */
function listMarkColumns(
  groups: readonly Group[],
  names: readonly string[],
  columns: readonly number[],
): readonly number[] {
  const namedKeys = findAnswerKeyColumns(names);
  const rank = (column: number): number => {
    const name = names[column] ?? '';
    const cells = getCells(groups.flat(), column);
    const marks = listMarks(cells);
    // Beside a column of options, a named key can also repeat the correct one's text or letter.
    const isNamed = isFlagName(name) || namedKeys.includes(column);
    const hasOtherRole = !isNamed && (findColumnRole(name) ?? 'other') !== 'other';
    if (marks.length === 0 || isOptionName(name) || hasOtherRole) return 0;
    // Three values in one question may be scores if another column is named as the options, or else just count its rows.
    const hasFewValues =
      (isNamed ? marks.length <= MAX_MARKS : looksLikeMarks(cells)) &&
      (names.some(isOptionName) || fractionWhere(groups, (group) => listValues(group, column).length <= 2) > 0.5);
    const areMarks = isMixed(groups, column) && (hasFewValues || /^(?:is)?correct$/.test(normaliseQuizName(name)));
    if (!areMarks) return Number(isNamed && names.some(isOptionName));
    return 2 + Number(marks.every(isFlag)) + 2 * Number(isFlagName(name));
  };
  // Marks usually follow their options, so the later column wins a tie.
  return sortByRank(columns.toReversed(), rank);
}

/** Lists the columns that have different text in each of a question's rows, most likely first. */
function listOptionColumns(
  groups: readonly Group[],
  names: readonly string[],
  columns: readonly number[],
): readonly number[] {
  const rank = (column: number): number => {
    const name = names[column] ?? '';
    const role = findColumnRole(name);
    // The question may have a row to itself, and two questions may have the same words and an option in common.
    const hasOptions = (group: Group): boolean => listValues(group, column).length > Math.max(1, group.length / 2 - 1);
    const isOtherwiseNamed = (role && !/^(?:answer|term)$/.test(role)) || (name.length > 1 && parseOptionLabel(name));
    if (isOtherwiseNamed || fractionWhere(groups, hasOptions) <= 0.5) return 0;
    // A column in which every question starts with "A" or "1" only labels the options.
    const areLabels = groups.every((group) => /^[a1][.)]?$/i.test(listValues(group, column)[0] ?? ''));
    const hasText = listValues(groups.flat(), column).some((value) => !/^\d+$/.test(value));
    return 1 + 4 * Number(!areLabels) + 2 * Number(isOptionName(name) || role === 'answer') + Number(hasText);
  };
  return sortByRank(columns, rank);
}

/** Puts the highest rank first, and drops the columns whose rank is 0. */
const sortByRank = (columns: readonly number[], getRank: (column: number) => number): readonly number[] =>
  columns
    .map((column) => ({ column, rank: getRank(column) }))
    .filter(({ rank }) => rank > 0)
    .sort((a, b) => b.rank - a.rank)
    .map(({ column }) => column);
