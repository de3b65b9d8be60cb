/**
 * Parses a file's text into a table: its rows, its column names and whatever its headers declare. Headers are lines
 * such as `#separator:tab` at the top of the file, whereas the header row is the row of column names.
 *
 * Nothing in this folder accesses files or the log. `columns.ts` chooses the columns, and `row-cards.ts` builds the
 * cards.
 */
import { failed, ok, type Result } from '#base/result.ts';
import { stripCodeFence } from '#optional/card-files/rules/fenced-cards.ts';
import { isHeaderRow, hasBothSideNames } from './column-names.ts';
import type { ColumnAnswers, ColumnQuestion } from './column-question.ts';
import { rankSeparators } from './custom-separator.ts';
import { readExtraCells } from './extra-cells.ts';
import { type CellMarkup, chooseMarkup, type MarkupChoices } from './cell-markup.ts';
import {
  getDeclaredColumn,
  listMetadataColumns,
  type FileHeaders,
  readHeaders,
  getDeclaredSeparator,
} from './file-headers.ts';
import { MAX_HEADER_CHARACTERS, MAX_IMPORT_COLUMNS, MAX_IMPORT_ROWS, type ReportProgress } from '../limits.ts';
import { splitAtSimilarSeparators } from './mixed-separators.ts';
import { hasQuizNames } from '#optional/card-files/rules/quiz/quiz-names.ts';
import { attachQuizItems, type QuizTable, readQuizTable } from '#optional/card-files/rules/quiz/quiz-table.ts';
import type { ImportWarning } from '../import-warning.ts';
import {
  findTypicalWidth,
  dropBlankCells,
  containsCloze,
  parseMarkdownRows,
  type SourceRow,
  parseDelimitedRows,
  splitLines,
} from './source-rows.ts';
import { findRowNumberColumn } from './row-numbers.ts';
import { guessSeparator } from './separator.ts';
import { type SideColumns, findSideColumns } from './side-names.ts';
import { joinUnquotedCells } from './unquoted-commas.ts';

/** The learner's overrides for our guesses. */
export interface TableChoices extends MarkupChoices {
  readonly separator?: string;
  /** Whether the table has a header row with the column names. */
  readonly hasNames?: boolean;
  /** Whether a table that has the structure of a multiple-choice quiz really is one, by the table's `id`. */
  readonly isQuizByTable?: ReadonlyMap<string, boolean>;
  readonly columnAnswers?: ColumnAnswers;
  /** Whether to leave a question's options off its card. */
  readonly hidesOptions?: boolean;
}

export interface CardTable extends Required<Pick<TableChoices, 'separator' | 'hasNames'>>, CellMarkup, QuizTable {
  /** Tells apart the tables of a Markdown file. It's '' in any other file. */
  readonly id: string;
  readonly headers: FileHeaders;
  /**
   * The plausible separators, most likely first, regardless of the learner's choice. For JSON, this and `separator` are
   * empty.
   */
  readonly separators: readonly string[];
  /** Whether the file's syntax gives the column names, as the keys of JSON objects do. */
  readonly hasKeys: boolean;
  /** The first row below any title, whether it's a card or the header row. */
  readonly firstRow: readonly string[];
  /** The column that only numbers the rows, or -1. */
  readonly numberColumn: number;
  /** The name of each column, or '' for a column without one. */
  readonly names: readonly string[];
  /**
   * The question and answer columns, if only `findSideColumns` recognises the header row. Such a row may have been typed
   * above an app's export, so it doesn't count as a sign of a spreadsheet.
   */
  readonly sideColumns: SideColumns | undefined;
  /** For a JSON file, the name of the deck that contains its cards. */
  readonly title?: string;
  /** A row with more cells than this has an unquoted separator. */
  readonly typicalColumnCount: number;
  readonly extraCellsQuestion: ColumnQuestion | undefined;
  /** Whether there's any text beyond the last column that we read. */
  readonly hasMoreColumns: boolean;
  readonly remarks: readonly ImportWarning[];
}

/** We look for the header row within this many rows, because there may be a title above it. */
const MAX_HEADER_SEARCH_ROWS = 10;

/** To decide whether the first row is a header row, we compare it with this many rows below it. */
const COMPARISON_ROW_COUNT = 50;

export type TableError = 'tooManyRows' | 'longHeader';

/** Parses delimited text or a Markdown table, guessing whatever the learner hasn't chosen. */
export function readTable(
  text: string,
  choices: TableChoices,
  onProgress: ReportProgress,
): Result<CardTable, TableError> {
  const lines = splitLines(stripCodeFence(text));
  const headers = readHeaders(lines);
  for (const [key, value] of headers.values) {
    if (key !== 'columns' && value.length > MAX_HEADER_CHARACTERS) return failed('longHeader');
  }
  const standardSeparator = chooseStandardSeparator(lines, headers);
  const isSeparatorCertain = headers.lines > 0 || isMarkdownTable(lines, standardSeparator, headers);
  const separators = isSeparatorCertain ? [standardSeparator] : rankSeparators(lines, headers.lines, standardSeparator);
  const separator = choices.separator ?? separators[0] ?? standardSeparator;
  const isMarkdown = isMarkdownTable(lines, separator, headers);
  const parsed = readNonEmptyRows(lines, separator, headers, onProgress);
  if (parsed === null) return failed('tooManyRows');
  const allRows =
    !isSeparatorCertain && separator === separators[0]
      ? splitAtSimilarSeparators(parsed.allRows, separator)
      : parsed.allRows;
  return ok(buildCardTable({ ...parsed, allRows, headers, separator, separators, isMarkdown }, choices));
}

interface ParsedRows extends Partial<
  Pick<CardTable, 'id' | 'headers' | 'separator' | 'separators' | 'isMarkdown' | 'remarks'>
> {
  /** Every row, including any title and header row. */
  readonly allRows: readonly SourceRow[];
  /** The column names, if the file's syntax gives them. */
  readonly keys?: readonly string[];
}

const UNDELIMITED_FILE = {
  id: '',
  headers: readHeaders([]),
  separator: '',
  separators: [],
  isMarkdown: false,
  remarks: [],
};

/** Separates any title and header row from the cards' rows, and guesses whether the cells are HTML. */
export function buildCardTable(file: ParsedRows, choices: TableChoices): CardTable {
  const { id, allRows, keys, headers, separator, separators, isMarkdown, remarks } = { ...UNDELIMITED_FILE, ...file };
  const declaredNames = keys ?? headers.values.get('columns')?.split(separator);
  const { firstRowIndex, hasNames, sideColumns } = keys
    ? KEYED_TABLE_START
    : analyseHeaderRow(allRows, headers, choices.hasNames);
  const headerRow = hasNames && !keys ? allRows[firstRowIndex] : undefined;
  const warnings = [
    ...remarks,
    ...allRows.slice(0, firstRowIndex).map((row): ImportWarning => ({ row, kind: 'title' })),
  ];
  const columnNames = headerRow?.cells ?? declaredNames ?? [];
  const bodyRows = allRows.slice(headerRow ? firstRowIndex + 1 : firstRowIndex);
  const rows = headers.isAnki ? bodyRows : joinUnquotedCells(bodyRows, separator, columnNames);
  const columnCount = rows.reduce((max, { cells }) => Math.max(max, cells.length), columnNames.length);
  const names = Array.from(
    { length: Math.min(columnCount, MAX_IMPORT_COLUMNS) },
    (_, index) => columnNames[index]?.trim() ?? '',
  );
  const declaredWidth = sideColumns ? declaredNames?.length : columnNames.length;
  // Each JSON object has already been parsed with its own keys.
  const namedRows = keys && !isMarkdown ? rows : attachQuizItems(rows, names);
  const numberColumn = headers.isAnki ? -1 : findRowNumberColumn(rows, names);
  // Anki's columns are a note's fields and metadata, so a file with its headers is only a quiz if the names say so.
  const quizTable = readQuizTable(namedRows, headers.isAnki ? [] : names, numberColumn, choices.isQuizByTable?.get(id));
  const mayBeAnkiExport = headers.isAnki || (separator === '\t' && !hasSheetHeader({ hasNames, sideColumns }));
  return {
    id,
    headers,
    separators,
    hasKeys: keys !== undefined,
    firstRow: allRows[firstRowIndex]?.cells.slice(0, MAX_IMPORT_COLUMNS) ?? [],
    numberColumn,
    separator,
    hasNames,
    sideColumns,
    ...chooseMarkup({ rows, headers, isMarkdown, mayBeAnkiExport }, choices),
    names,
    ...countColumns({ rows: quizTable.rows, names, separator, isMarkdown, headers }, declaredWidth, choices),
    ...quizTable,
    remarks: warnings,
    hasMoreColumns:
      columnCount > MAX_IMPORT_COLUMNS &&
      rows.some(({ cells }) => dropBlankCells(cells.slice(MAX_IMPORT_COLUMNS)).length > 0),
  };
}

/** Starts from the number of names or else the usual number of cells, and adds any columns without a name. */
function countColumns(
  {
    rows,
    names,
    separator,
    isMarkdown,
    headers,
  }: Pick<CardTable, 'rows' | 'names' | 'separator' | 'isMarkdown' | 'headers'>,
  declaredWidth: number | undefined,
  { columnAnswers }: TableChoices,
): Pick<CardTable, 'typicalColumnCount' | 'extraCellsQuestion'> {
  const width = declaredWidth || (findTypicalWidth(rows.map(({ cells }) => cells)) ?? 1);
  const isSheet = /^[,;|]$/.test(separator) && !isMarkdown && !headers.isAnki;
  const extraCells = isSheet ? readExtraCells(rows, names, width, columnAnswers) : undefined;
  return { typicalColumnCount: extraCells?.columnCount ?? width, extraCellsQuestion: extraCells?.question };
}

/** Whether the header row shows that the file is from a spreadsheet, rather than Quizlet or an old version of Anki. */
export const hasSheetHeader = ({ hasNames, sideColumns }: Pick<CardTable, 'hasNames' | 'sideColumns'>): boolean =>
  hasNames && !sideColumns;

const KEYED_TABLE_START = { firstRowIndex: 0, hasNames: true, sideColumns: undefined };

/** Like `findTableStart`, but also handles the header rows that only `findSideColumns` recognises. */
function analyseHeaderRow(allRows: readonly SourceRow[], headers: FileHeaders, hasNamesChoice: boolean | undefined) {
  const guess = findTableStart(allRows, headers, undefined);
  // Anki's own exports declare these columns, and never have a header row.
  const isAnkiExport = getDeclaredColumn(headers, 'guid') >= 0 || listMetadataColumns(headers).length > 0;
  const firstCells = allRows[guess.firstRowIndex]?.cells.slice(0, MAX_IMPORT_COLUMNS) ?? [];
  const sideColumns =
    hasNamesChoice === false || guess.hasNames || isAnkiExport ? undefined : findSideColumns(firstCells);
  return { ...findTableStart(allRows, headers, sideColumns ? true : hasNamesChoice), sideColumns };
}

/**
 * Returns the non-empty rows, plus a warning for each comment line that looks like a row. Returns `null` if there are
 * too many rows.
 */
function readNonEmptyRows(
  lines: readonly string[],
  separator: string,
  headers: FileHeaders,
  onProgress: ReportProgress,
): { readonly allRows: readonly SourceRow[]; readonly remarks: ImportWarning[] } | null {
  const allRows: SourceRow[] = [];
  const warnings: ImportWarning[] = [];
  const rows = isMarkdownTable(lines, separator, headers)
    ? parseMarkdownRows(lines, headers.lines)
    : parseDelimitedRows(lines, separator, headers.lines, headers.isAnki);
  for (const row of rows) {
    onProgress(row.line / lines.length);
    const nonEmptyCells = dropBlankCells(row.cells);
    // A Markdown table has a row of dashes below its header row.
    const isDelimiterRow = separator === '|' && nonEmptyCells.every((cell) => /^\s*:?-+:?\s*$/.test(cell));
    if (nonEmptyCells.length === 0 || isDelimiterRow) continue;
    if (!headers.isAnki || !lines[row.line]?.startsWith('#')) allRows.push(row);
    else if (nonEmptyCells.length > 1) warnings.push({ row, kind: 'comment' });
    if (allRows.length > MAX_IMPORT_ROWS) return null;
  }
  return { allRows, remarks: warnings };
}

/** Looks for the row of dashes below a Markdown table's header row, such as `|---|:-:|`, in the first 50 lines. */
const isMarkdownTable = (lines: readonly string[], separator: string, { isAnki }: FileHeaders): boolean =>
  separator === '|' &&
  !isAnki &&
  lines.slice(0, 50).some((line) => /^[\s|:]*-[\s|:-]*\|[\s:-]*$/.test(line.slice(0, 300)));

/**
 * Returns the declared separator if the rows use it, and otherwise a guess. We have to check, because a spreadsheet
 * that re-saves a file keeps the headers but may change the separator.
 */
function chooseStandardSeparator(lines: readonly string[], headers: FileHeaders): string {
  const declaredSeparator = getDeclaredSeparator(headers);
  const isUsed =
    declaredSeparator !== undefined &&
    lines.some((line, index) => index >= headers.lines && line.includes(declaredSeparator));
  return isUsed ? declaredSeparator : guessSeparator(lines, headers.lines);
}

/** Finds the index of the first row below any title (`firstRowIndex`), and whether it's a header row (`hasNames`). */
function findTableStart(rows: readonly SourceRow[], headers: FileHeaders, hasNamesChoice: boolean | undefined) {
  const topRows = rows.slice(0, MAX_HEADER_SEARCH_ROWS).map(({ cells }) => cells.slice(0, MAX_IMPORT_COLUMNS));
  // A first row with one of Quorum's GUIDs is a card from our own export, whatever its cells say.
  const hasQuorumGuid = topRows[0]?.[getDeclaredColumn(headers, 'guid')]?.startsWith('quorum-') === true;
  // Ignore these columns, so that a note of type "Cloze" in the deck "Definitions" isn't mistaken for a header row.
  const metadataColumns = listMetadataColumns(headers);
  const fields = topRows[0]?.filter((_, column) => !metadataColumns.includes(column)) ?? [];
  if (headers.isAnki) {
    return { firstRowIndex: 0, hasNames: hasNamesChoice ?? (!hasQuorumGuid && hasBothSideNames(fields)) };
  }
  // A row that names both sides, or a quiz's columns, is the header row, unless there's a card above it.
  const headerIndex = topRows.findIndex((cells) => hasBothSideNames(cells) || hasQuizNames(cells));
  const looksLikeCard = (cells: readonly string[]) =>
    dropBlankCells(cells).length > 1 && cells.some((cell) => /[?？]/.test(cell));
  if (headerIndex >= 0 && hasNamesChoice !== false && !topRows.slice(0, headerIndex).some(looksLikeCard)) {
    return { firstRowIndex: headerIndex, hasNames: true };
  }
  // Otherwise the table starts at the first row with several cells or a cloze. Anything above that is a title.
  const firstRowIndex = Math.max(
    0,
    topRows.findIndex((cells) => dropBlankCells(cells).length > 1 || cells.some(containsCloze)),
  );
  const cells = topRows[firstRowIndex] ?? [];
  const rowsBelow = rows.slice(firstRowIndex + 1, firstRowIndex + 1 + COMPARISON_ROW_COUNT).map((row) => row.cells);
  return {
    firstRowIndex,
    hasNames: hasNamesChoice ?? (!cells.some(containsCloze) && isHeaderRow(cells, rowsBelow)),
  };
}
