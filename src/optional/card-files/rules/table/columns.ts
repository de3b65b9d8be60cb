/** Guesses which columns hold the sides of a card. Each Anki note type has its own fields, and so its own mapping. */
import { looksLikeQuestion, type ColumnRole, findColumnRole } from './column-names.ts';
import { getDeclaredColumn, getHeaderValue, listMetadataColumns } from './file-headers.ts';
import { listOptionColumns } from '#optional/card-files/rules/quiz/quiz-layout.ts';
import {
  findAnswerKeyColumns,
  findAnswerKeys,
  isOptionColumnName,
} from '#optional/card-files/rules/quiz/quiz-names.ts';
import { dropBlankCells, type SourceRow, fractionWhere, isVaried } from './source-rows.ts';
import { type CardTable, hasSheetHeader } from './card-table.ts';
import { groupBy } from '#base/group-by.ts';
import type { SideColumns } from './side-names.ts';

/** Column indexes, or -1 for none. */
export interface ColumnMapping extends SideColumns {
  /** Extra text that goes below the answer. */
  readonly remark: number;
  readonly tags: number;
}

/** A special index meaning every column that has no other role. They can all go below the answer. */
export const ALL_OTHER_COLUMNS = -2;

const MAX_SAMPLE_ROWS = 200;

export const getNoteTypeName = ({ headers }: CardTable, { cells }: SourceRow): string =>
  cells[getDeclaredColumn(headers, 'notetype')]?.trim() || getHeaderValue(headers, 'notetype');

export function findGuidColumn({ headers, names }: CardTable): number {
  const declaredColumn = getDeclaredColumn(headers, 'guid');
  return declaredColumn >= 0 ? declaredColumn : names.findIndex((name) => findColumnRole(name) === 'guid');
}

/** Lists every column except the row numbers, the GUIDs and any declared note type, deck or tags. */
export function listFieldColumns(table: CardTable): readonly number[] {
  const metadataColumns = [...listMetadataColumns(table.headers), findGuidColumn(table), table.numberColumn];
  return [...table.names.keys()].filter((column) => !metadataColumns.includes(column));
}

/** Returns the first rows of each note type. A file without note types has a single entry, with an empty name. */
export function sampleRowsByNoteType(table: CardTable): ReadonlyMap<string, readonly SourceRow[]> {
  const rowsByNoteType = groupBy(table.rows, (row) => getNoteTypeName(table, row));
  return new Map(Array.from(rowsByNoteType, ([noteType, rows]) => [noteType, rows.slice(0, MAX_SAMPLE_ROWS)]));
}

/**
 * Guesses the mapping for one note type. For multiple-choice questions, the answer column is the answer key or, if the
 * correct options are flagged instead, the first column of options.
 */
export function guessColumns(table: CardTable, sample: readonly SourceRow[], ignoresTags = false): ColumnMapping {
  const columns = { ...guessPlainColumns(table, sample), ...(ignoresTags && { tags: -1 }) };
  if (!sample.some(({ quiz }) => quiz)) return columns;
  const remark = table.names.findIndex((name) => findColumnRole(name) === 'remark');
  if (table.isQuiz && table.quizLayout) {
    const { question, keys, list, hasOptionRows } = table.quizLayout;
    const quizColumns = [...keys, ...listOptionColumns(table.quizLayout)];
    return {
      question,
      answer: hasOptionRows ? list : (quizColumns[0] ?? -1),
      remark,
      tags: quizColumns.includes(columns.tags) ? -1 : columns.tags,
    };
  }
  const answer = findAnswerKeyColumns(table.names)[0] ?? table.names.findIndex(isOptionColumnName);
  return answer < 0 || answer === columns.question ? columns : { ...columns, answer, remark };
}

/** Guesses the mapping, ignoring any multiple-choice options. `guessColumns` adjusts the result for those. */
export function guessPlainColumns(table: CardTable, sample: readonly SourceRow[]): ColumnMapping {
  const { question, answer } = guessSides(table, sample);
  const remark = findNamedColumn(table, 'remark') ?? -1;
  return {
    question,
    answer,
    remark: remark === answer ? -1 : remark,
    tags: guessTags(table, sample, Math.max(question, answer)),
  };
}

/** Finds the field whose name gives it one of these roles, preferring the earlier roles. */
function findNamedColumn(table: CardTable, ...roles: readonly ColumnRole[]): number | undefined {
  const fieldColumns = listFieldColumns(table);
  const findColumns = (role: ColumnRole): readonly number[] =>
    fieldColumns
      .filter((column) => findColumnRole(table.names[column] ?? '') === role)
      // One-letter names sort last, because next to "Answer", a column called "A" is a quiz's first option.
      .sort((a, b) => Number(table.names[a]?.length === 1) - Number(table.names[b]?.length === 1));
  return roles.flatMap(findColumns)[0];
}

/** Returns a column's non-empty cells, each cut to its last 500 characters. */
const listSampleCells = (sample: readonly SourceRow[], column: number): readonly string[] =>
  dropBlankCells(sample.map(({ cells }) => cells[column]?.slice(-500) ?? ''));

/** Whether nothing declares the order of the sides, and only the supposed answers look like questions. */
export function looksSwapped(
  table: CardTable,
  sample: readonly SourceRow[],
  { question, answer }: ColumnMapping,
): boolean {
  const getQuestionFraction = (column: number) => fractionWhere(listSampleCells(sample, column), looksLikeQuestion);
  const hasSideName = table.names.some((name) => /^(?:question|term|answer|meaning)$/.test(findColumnRole(name) ?? ''));
  const isOrderKnown = table.headers.isAnki || table.sideColumns !== undefined || hasSideName;
  return !isOrderKnown && getQuestionFraction(answer) > 0.5 && getQuestionFraction(question) === 0;
}

/** Chooses the question column and then the answer column. Each is -1 if there's no candidate. */
function guessSides(table: CardTable, sample: readonly SourceRow[]): SideColumns {
  const fieldColumns = listFieldColumns(table);
  const namedQuestion = table.sideColumns?.question ?? findNamedColumn(table, 'question', 'term');
  const namedAnswer = table.sideColumns?.answer ?? findNamedColumn(table, 'answer', 'meaning');
  const namedTags = findNamedColumn(table, 'tags', 'topic');
  const getCells = (column: number): readonly string[] => listSampleCells(sample, column);
  const isMostlyFilled = (column: number): boolean => getCells(column).length >= sample.length / 2;
  const isUnassigned = (column: number) => column !== namedAnswer && column !== namedTags;
  const textColumns = fieldColumns.filter((column) => column !== namedTags && getCells(column).some(hasWords));
  const availableColumns = (textColumns.length < 2 ? fieldColumns : textColumns).filter(isUnassigned);
  // Unless a column is named as the answer, the last one isn't a candidate, because the answer has to follow.
  const candidates = (namedAnswer === undefined ? availableColumns.slice(0, -1) : availableColumns).filter(
    isMostlyFilled,
  );
  // A column of numbers or topics often comes before the question, so prefer one with questions or with varied text.
  const question =
    namedQuestion ??
    candidates.find((column) => fractionWhere(getCells(column), looksLikeQuestion) > 0.5) ??
    candidates.find((column) => textColumns.length > 2 && isVaried(getCells(column))) ??
    availableColumns[0] ??
    fieldColumns.find(isUnassigned) ??
    -1;
  const laterColumns = availableColumns.filter((column) => column > question);
  const isCloze = fractionWhere(getCells(question), (cell) => cell.includes('{{c')) > 0.5;
  // A cloze card's extra text is often empty, so its answer is simply the next field.
  const nextColumn = isCloze
    ? fieldColumns.find((column) => column > question && column !== namedTags)
    : laterColumns.find(isMostlyFilled);
  return {
    question,
    answer: namedAnswer ?? nextColumn ?? laterColumns[0] ?? fieldColumns.find((column) => column > question) ?? -1,
  };
}

/** Returns the declared or named tags column, or else the last column if it looks like tags, or else -1. */
function guessTags(table: CardTable, sample: readonly SourceRow[], lastSideColumn: number): number {
  const declaredColumn = getDeclaredColumn(table.headers, 'tags');
  if (declaredColumn >= 0) return declaredColumn;
  const namedTags = findNamedColumn(table, 'tags', 'topic');
  if (namedTags !== undefined) return namedTags;
  const lastColumn = table.separator === '\t' ? table.names.length - 1 : table.typicalColumnCount - 1;
  const isSpareField = lastColumn > lastSideColumn && listFieldColumns(table).includes(lastColumn);
  return isSpareField && !hasSheetHeader(table) && looksLikeTags(listSampleCells(sample, lastColumn)) ? lastColumn : -1;
}

/** Extra cells aren't a mistake if the separator is a tab, or if each row names its own note type. */
export const allowsUnevenRows = ({ separator, headers }: CardTable): boolean =>
  separator === '\t' || getDeclaredColumn(headers, 'notetype') >= 0;

/** Finds the columns that have text in at least one row whose note type doesn't use them. */
export function findUnusedColumns(
  table: CardTable,
  columnsByType: ReadonlyMap<string, ColumnMapping>,
): readonly number[] {
  const layout = table.isQuiz ? table.quizLayout : undefined;
  const [namedKey = []] = table.rows.some(({ quiz }) => quiz) ? findAnswerKeys(table.names) : [];
  const quizColumns = layout ? [...listOptionColumns(layout), ...layout.keys] : namedKey;
  const isQuizByColumn = table.names.map((name, column) => isOptionColumnName(name) || quizColumns.includes(column));
  const isUsed = (row: SourceRow, column: number) =>
    (row.quiz !== undefined && isQuizByColumn[column] === true) ||
    Object.values(columnsByType.get(getNoteTypeName(table, row)) ?? {}).some(
      (mappedColumn) => mappedColumn === column || mappedColumn === ALL_OTHER_COLUMNS,
    );
  // Unless the table allows uneven rows, a row with more cells than usual gets its own warning instead.
  return listFieldColumns(table)
    .filter((column) => allowsUnevenRows(table) || column < table.typicalColumnCount)
    .filter((column) => table.rows.some((row) => row.cells[column]?.trim() && !isUsed(row, column)));
}

/**
 * Splits a cell into tags. They're normally separated by spaces, but a topic column, or a cell with commas or
 * semicolons, is split only at those, so "load balancing" becomes "load-balancing". A column that the file's headers
 * declare as tags is always split at spaces.
 */
export function parseTagCell(cell: string, { headers, names }: CardTable, column: number): readonly string[] {
  const isTopic = findColumnRole(names[column] ?? '') === 'topic';
  const isList = column !== getDeclaredColumn(headers, 'tags') && (isTopic || /[,;]/.test(cell));
  return dropBlankCells(cell.split(isList ? /[,;]/ : /[\s,]/)).map((tag) => tag.trim().replaceAll(/\s+/g, '-'));
}

/** Whether the cell has anything besides images and sounds. */
const hasWords = (cell: string): boolean => cell.replaceAll(/<img[^>]*>|\[sound:[^\]]*\]/g, '').trim() !== '';

/**
 * Whether a column looks like tags: its cells aren't sentences or just numbers, and its words either repeat or look
 * like identifiers.
 */
function looksLikeTags(cells: readonly string[]): boolean {
  if (cells.length === 0 || fractionWhere(cells, (cell) => /[<>?!。]|\.\s*$/.test(cell)) > 0.05) return false;
  const words = cells.flatMap((cell) => cell.trim().split(/[\s,]+/));
  if (words.every((word) => /^[\d.]+$/.test(word))) return false;
  const areIdentifiers = words.length <= 3 * cells.length && words.every((word) => /^[a-z\d_-]+$|::/.test(word));
  return areIdentifiers || new Set(words).size <= words.length / 2;
}
