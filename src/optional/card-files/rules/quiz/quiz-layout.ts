/**
 * Recognises a multiple-choice table by its structure: one column keeps pointing at one of the row's options. This works
 * in any language, whereas `quiz-names.ts` only knows English names.
 */
import { findColumnRole, looksLikeQuestion } from '#optional/card-files/rules/table/column-names.ts';
import { collectJsonStrings, isJsonContainer, type JsonValue } from '#optional/card-files/rules/json/json-values.ts';
import { fractionWhere, isVaried } from '#optional/card-files/rules/table/source-rows.ts';
import { solveQuiz } from './correct-options.ts';
import { findFlagColumns } from './flag-columns.ts';
import { findLabelledColumns } from './option-labels.ts';
import { OPTION_CELL_PATTERN } from './option-list.ts';
import type { QuizColumns } from './quiz-item.ts';
import { findAnswerKeyColumns, findSiblingColumns, isFlagName } from './quiz-names.ts';
import { createQuizItemParser } from './quiz-parser.ts';

export interface QuizLayout extends QuizColumns {
  readonly question: number;
  /** Whether each option has a row of its own, with its text in the `list` column. */
  readonly hasOptionRows?: boolean;
  /** False if an ordinary deck could have the same structure, in which case the learner has to decide. */
  readonly isCertain: boolean;
}

interface Sample {
  readonly names: readonly string[];
  readonly rows: readonly (readonly JsonValue[])[];
  readonly question: number;
  /** Whether the question column is named as one, or mostly has question marks. A word list has neither. */
  readonly asksQuestions: boolean;
}

const MAX_SAMPLE_ROWS = 50;
const MAX_COLUMNS = 30;
const MAX_LIST_COLUMNS = 3;

/** `allNames` has an entry for each column, which is '' if the table has no header row. */
export function findQuizLayout(allNames: readonly string[], allRows: Sample['rows']): QuizLayout | undefined {
  if (allRows.length === 0) return undefined;
  const names = allNames.slice(0, MAX_COLUMNS);
  const rows = allRows.slice(0, MAX_SAMPLE_ROWS);
  const columns = [...names.keys()];
  const askingColumn = findQuestionColumn(names, rows);
  const question = askingColumn ?? columns.find((column) => isVaried(getCells(rows, column))) ?? 0;
  const sample = { names, rows, question, asksQuestions: askingColumn !== undefined };
  const textRows = rows.map((row) => columns.map((column) => getCells([row], column)[0] ?? ''));
  const laterColumns = columns.filter((column) => column > question);
  const flagColumns = findFlagColumns(names, textRows, laterColumns);
  // Without a name that says so, the flags could also mark what the learner has practised.
  if (flagColumns) return { ...flagColumns, question, isCertain: false };
  const matches = listCandidates(sample).flatMap((candidate) => matchCandidate(candidate, sample) ?? []);
  const [best, rival] = matches.sort((a, b) => b.score - a.score);
  if (!best) return undefined;
  // Two columns of small numbers could be the answer key and the difficulty, in either order.
  const isTied = best.isNumeric && rival?.score === best.score && rival.columns.keys[0] !== best.columns.keys[0];
  return { ...best.columns, question, isCertain: best.isCertain && !isTied };
}

/** Returns the column that's named as the question, or mostly has question marks. */
export function findQuestionColumn(names: readonly string[], rows: Sample['rows']): number | undefined {
  const columns = [...names.keys()];
  return (
    columns.find((column) => findColumnRole(names[column] ?? '') === 'question') ??
    columns.find((column) => fractionWhere(getCells(rows, column), looksLikeQuestion) > 0.5)
  );
}

const getCells = (rows: Sample['rows'], column: number): readonly string[] =>
  rows
    .map((row) =>
      collectJsonStrings(row[column] ?? '')
        .join('\n')
        .slice(-500)
        .trim(),
    )
    .filter(Boolean);

interface Candidate extends QuizColumns {
  /** Whether the options have labelled columns or an explicit list, rather than just being next to each other. */
  readonly isMarked: boolean;
}

/** Pairs each column that could start the answer key, and -1 for none, with each place where the options could be. */
function listCandidates({ names, rows, question }: Sample): readonly Candidate[] {
  const otherColumns = [...names.keys()].filter((column) => column !== question);
  const roles = names.map(findColumnRole);
  const isMostly = (column: number, pattern: RegExp): boolean =>
    fractionWhere(rows, ({ [column]: value = '' }) => isJsonContainer(value) || pattern.test(value)) > 0.5;
  const lists = otherColumns
    .filter((column) => (roles[column] ?? 'answer') === 'answer' && isMostly(column, OPTION_CELL_PATTERN))
    .slice(0, MAX_LIST_COLUMNS)
    .map((list) => ({ list, options: [], isMarked: isMostly(list, /\|/) }));
  const labelled = { list: -1, options: findLabelledColumns(names), isMarked: true };
  return [...otherColumns, -1].flatMap((key) => {
    // "Antwort" is a key by itself if "Antwort 1" and "Antwort 2" are the options.
    const siblings = key < 0 ? [] : findSiblingColumns(names, key);
    const hasOwnSeries = lists.length > 0 || !labelled.options.some(({ index }) => siblings.includes(index));
    const keys = hasOwnSeries && siblings[0] === key ? siblings : siblings.filter((column) => column === key);
    // Unlabelled options are between the question and the key, or follow both.
    const between = otherColumns.filter((column) => isBetween(column, question, key));
    const neighbours =
      between.length > 0 ? between : otherColumns.filter((column) => column > question && !keys.includes(column));
    const options = neighbours.filter((column) => !roles[column]).map((index) => ({ index }));
    return [labelled, ...lists, { list: -1, options, isMarked: false }]
      .filter((place) => place.list >= 0 || place.options.length > 1)
      .map((place) => ({ ...place, keys }))
      .filter(
        (candidate) => !listOptionColumns(candidate).some((column) => keys.includes(column) || column === question),
      );
  });
}

const isBetween = (column: number, a: number, b: number): boolean => column > Math.min(a, b) && column < Math.max(a, b);

export const listOptionColumns = ({ list, options }: QuizColumns): readonly number[] =>
  list >= 0 ? [list] : options.map(({ index }) => index);

interface Match {
  readonly columns: QuizColumns;
  readonly isNumeric: boolean;
  readonly isCertain: boolean;
  /** Higher is better. */
  readonly score: number;
}

/** Returns `undefined` unless the candidate's key picks an option in most rows, or its options seem to lack a key. */
function matchCandidate({ isMarked, ...columns }: Candidate, sample: Sample): Match | undefined {
  const { names, rows, question, asksQuestions } = sample;
  const [keyColumn = -1] = columns.keys;
  const keys = getCells(rows, keyColumn);
  const isNumeric = fractionWhere(keys, (key) => /^[\d.]+$/.test(key)) > 0.5;
  if (contradictsNames(columns, isNumeric, sample)) return undefined;
  const items = rows.map(createQuizItemParser(names, columns)).filter((item) => item !== undefined);
  const { getSolutions, questions } = solveQuiz(items);
  // Marks that we don't know pick no option until the learner has explained them.
  const hasUnknownMarks = keyColumn >= 0 && questions.some(({ kind }) => kind === 'mark');
  if (hasUnknownMarks && isMarked) return { columns, isNumeric, isCertain: false, score: 1 };
  const picks = items.flatMap((item) =>
    getSolutions(item)
      .slice(0, 1)
      .flatMap(({ options: [option] }) => (option ? { item, position: item.options.indexOf(option) } : [])),
  );
  const fit = picks.length / Math.max(keys.length, rows.length / 2, items.length);
  if (fit <= (isMarked ? 0.5 : 0.7)) {
    return isMarked && lacksKey(columns, sample) ? { columns, isNumeric, isCertain: false, score: 0 } : undefined;
  }
  const varies = new Set(picks.map(({ position }) => position)).size > 1;
  const hasSeveralOptions = fractionWhere(items, ({ options }) => options.length > 2) > 0.5;
  // Neighbouring columns are often just similar word forms, or come before a difficulty of 1 or 2. And if the text of
  // the answer comes first, the table already reads correctly.
  const isLetter = keys.every((key) => /^\p{L}$/u.test(key));
  // A sentence with commas has a first and a second part too, but other separators suggest a list.
  const isList = fractionWhere(getCells(rows, columns.list), (cell) => /[;\n/]|^\[|^\(?\w[.)] /.test(cell)) > 0.9;
  const isPlausible =
    isLetter ||
    (isList && isNumeric) ||
    (varies && (isNumeric ? hasSeveralOptions : Math.abs(keyColumn - question) > 1));
  if (!isMarked && !isPlausible) return undefined;
  // If no key picks the last of the unlabelled columns, one of them may not be an option, which would shift the rest.
  const reachesLastOption = picks.some(({ item, position }) => position === item.options.length - 1);
  const isTypical = asksQuestions && hasSeveralOptions && varies;
  const isCertain = isMarked
    ? !isNumeric || (isTypical && isNextToQuestion(columns, sample))
    : !isNumeric && isTypical && reachesLastOption && keyColumn > question;
  const score =
    fit + Number(varies) + 2 * Number(!isNumeric) + 4 * Number(isMarked) + 2 * Number(columns.keys.length > 1);
  return { columns, isNumeric, isCertain, score };
}

/** Any other column between the question and its options could be the real answer. */
function isNextToQuestion(columns: QuizColumns, { names, question }: Sample): boolean {
  const optionColumns = listOptionColumns(columns);
  return names.every(
    (_, column) =>
      !isBetween(column, question, optionColumns[0] ?? 0) || [...columns.keys, ...optionColumns].includes(column),
  );
}

/** Whether these are options without a key that we can read, so that the first would be taken for the answer. */
const lacksKey = (columns: QuizColumns, sample: Sample): boolean =>
  columns.keys.length === 0 &&
  columns.options.length >= (sample.names.some(isFlagName) ? 2 : 3) &&
  sample.asksQuestions &&
  isNextToQuestion(columns, sample);

/**
 * Whether the names say that this is an ordinary deck: another column is named as the answer, unless it follows a
 * question's options and so explains them, or the numbers are named as something else, such as "Level".
 */
function contradictsNames(columns: QuizColumns, isNumeric: boolean, { names, asksQuestions }: Sample): boolean {
  const optionColumns = listOptionColumns(columns);
  const namedKeys = findAnswerKeyColumns(names);
  const [keyColumn = -1] = columns.keys;
  if (namedKeys.includes(keyColumn)) return false;
  if (isNumeric && findColumnRole(names[keyColumn] ?? '') !== undefined) return true;
  return names.some((name, column) => {
    if (columns.keys.includes(column) || optionColumns.includes(column)) return false;
    const isExplanation = asksQuestions && column > Math.max(...optionColumns);
    if (namedKeys.includes(column)) return !isExplanation || isNumeric || keyColumn < 0;
    return findColumnRole(name) === 'meaning' && !isExplanation;
  });
}
