/**
 * Turns the text of a file into a table: its rows, the names of its columns, and what its headers declare. This folder
 * knows neither files nor the log. `columns.ts` chooses the columns, and `row-cards.ts` makes the cards.
 */
import { failed, ok, type Result } from '#base/result.ts';
import { isHeaderRow, looksLikeColumnNames, hasBothSideNames } from './column-names.ts';
import { rankSeparators } from './custom-separator.ts';
import {
  getDeclaredColumn,
  getHeaderValue,
  type FileHeaders,
  readHeaders,
  getDeclaredSeparator,
} from './file-headers.ts';
import { looksLikeHtml } from './html-text.ts';
import { MAX_HEADER_CHARACTERS, MAX_IMPORT_COLUMNS, MAX_IMPORT_ROWS, type YieldWithProgress } from './limits.ts';
import { splitAtSimilarSeparators } from './mixed-separators.ts';
import type { AnswerKeyNotation } from './quiz/correct-options.ts';
import { createQuizItemParser } from './quiz/quiz-parser.ts';
import { hasQuizNames } from './quiz/quiz-names.ts';
import type { ImportWarning } from './import-warning.ts';
import {
  findMostCommon,
  dropBlankCells,
  containsCloze,
  parseMarkdownRows,
  type SourceRow,
  parseDelimitedRows,
  fractionWhere,
} from './source-rows.ts';
import { guessSeparator } from './separator.ts';
import { type SideColumns, findSideColumns } from './side-names.ts';

/** What the learner may decide instead of our guesses. */
export interface TableChoices {
  readonly separator?: string;
  readonly hasNames?: boolean;
  readonly isHtml?: boolean;
  /** How to read an answer key that could mean several options. */
  readonly notation?: AnswerKeyNotation | undefined;
}

export interface CardTable extends Required<Omit<TableChoices, 'notation'>>, Pick<TableChoices, 'notation'> {
  readonly headers: FileHeaders;
  /** The separators that fit the file, whichever the learner has chosen. JSON has none, and its `separator` is empty. */
  readonly separators: readonly string[];
  /** Whether the names of its columns are the keys of JSON objects. */
  readonly hasKeys: boolean;
  /** Whether it is a table of Markdown, whose cells are Markdown too. */
  readonly isMarkdown: boolean;
  /** Whether it looks like HTML without declaring it, whatever the learner has chosen. */
  readonly isHtmlGuessed: boolean;
  /** Whether the file or the learner says that it has no HTML. */
  readonly isPlainText: boolean;
  /** Its first row, if that may be a card just as well as the names of the columns. */
  readonly ambiguousFirstRow: readonly string[] | undefined;
  /** One for each column, and empty where a column has no name. */
  readonly names: readonly string[];
  /** Only for a header that releases up to 1.6.0 took for a card. The cells below it are still parsed as they were then. */
  readonly sideColumns: SideColumns | undefined;
  /** What a JSON file calls the deck around its cards. */
  readonly title?: string;
  /** The number of cells that a row usually has. */
  readonly typicalColumnCount: number;
  /** Whether there is text beyond the last column that is read. */
  readonly hasMoreColumns: boolean;
  readonly rows: readonly SourceRow[];
  readonly remarks: readonly ImportWarning[];
}

/** The names of the columns are looked for in this many rows. */
const MOST_TITLE_ROWS = 10;

/** The first row is compared with so many below it. */
const COMPARED_ROWS = 50;

export type TableError = 'tooManyRows' | 'longHeader';

export async function readTable(
  text: string,
  choices: TableChoices,
  pause: YieldWithProgress,
): Promise<Result<CardTable, TableError>> {
  const lines = linesOf(text);
  const headers = readHeaders(lines);
  for (const [key, value] of headers.values) {
    if (key !== 'columns' && value.length > MAX_HEADER_CHARACTERS) return failed('longHeader');
  }
  const standard = separatorIn(lines, headers);
  const isDeclared = headers.lines > 0 || isMarkdownTable(lines, standard, headers);
  const separators = isDeclared ? [standard] : rankSeparators(lines, headers.lines, standard);
  const separator = choices.separator ?? separators[0] ?? standard;
  const isMarkdown = isMarkdownTable(lines, separator, headers);
  const found = await filledRows(lines, separator, headers, pause);
  if (found === null) return failed('tooManyRows');
  const all = !isDeclared && separator === separators[0] ? splitAtSimilarSeparators(found.all, separator) : found.all;
  return ok(buildCardTable({ ...found, all, headers, separator, separators, isMarkdown }, choices));
}

/** The separator at which releases up to 1.4.0 split this text. */
export function detectStandardSeparator(text: string): string {
  const lines = linesOf(text);
  return separatorIn(lines, readHeaders(lines));
}

interface FileRows extends Pick<CardTable, 'headers' | 'separator' | 'separators' | 'isMarkdown' | 'remarks'> {
  /** Including any title and the names of the columns. */
  readonly all: readonly SourceRow[];
  /** The names of the columns, if the rows are JSON objects. */
  readonly keys?: readonly string[];
}

export function buildCardTable(file: FileRows, choices: TableChoices): CardTable {
  const { all, keys, headers, separator, separators, isMarkdown } = file;
  const declared = keys ?? headers.values.get('columns')?.split(separator);
  const { first, hasNames, sideColumns } = headerRowOf(file, choices.hasNames);
  const nameRow = hasNames && !keys ? all[first] : undefined;
  const remarks = [...file.remarks, ...all.slice(0, first).map((row): ImportWarning => ({ row, kind: 'title' }))];
  const named = nameRow?.cells ?? declared ?? [];
  const rows = keys ? all : withOptions(all.slice(nameRow ? first + 1 : first), named);
  const width = rows.reduce((most, { cells }) => Math.max(most, cells.length), named.length);
  const widths = rows.map(({ cells }) => cells.length).filter((length) => length > 1);
  const html = getHeaderValue(headers, 'html').toLowerCase();
  const isHtmlGuessed =
    html !== 'true' &&
    html !== 'false' &&
    guessHtml(rows, headers, separator === '\t' && !hasSheetHeader({ hasNames, sideColumns }));
  return {
    headers,
    separators,
    hasKeys: keys !== undefined,
    isMarkdown: isMarkdown && choices.isHtml !== true,
    ambiguousFirstRow: isMarkdown || keys ? undefined : doubtfulRowOf(all, first, headers),
    separator,
    hasNames,
    sideColumns,
    isHtml: choices.isHtml ?? (html === 'true' || isHtmlGuessed),
    isHtmlGuessed: isHtmlGuessed && !isMarkdown,
    isPlainText: !(choices.isHtml ?? html !== 'false'),
    notation: choices.notation,
    names: Array.from({ length: Math.min(width, MAX_IMPORT_COLUMNS) }, (_, index) => named[index]?.trim() ?? ''),
    typicalColumnCount: (sideColumns ? declared?.length : named.length) || (findMostCommon(widths) ?? 1),
    rows,
    remarks,
    hasMoreColumns:
      width > MAX_IMPORT_COLUMNS &&
      rows.some(({ cells }) => dropBlankCells(cells.slice(MAX_IMPORT_COLUMNS)).length > 0),
  };
}

/** Whether the header shows that the file comes from a spreadsheet, rather than from Quizlet or an old version of Anki. */
export const hasSheetHeader = ({ hasNames, sideColumns }: Pick<CardTable, 'hasNames' | 'sideColumns'>): boolean =>
  hasNames && !sideColumns;

function headerRowOf({ all, keys, headers }: FileRows, chosen: boolean | undefined) {
  if (keys) return { first: 0, hasNames: true, sideColumns: undefined };
  const sideColumns = chosen === false ? undefined : sideColumnsOf(all, headers);
  return { ...startOf(all, headers, sideColumns ? true : chosen), sideColumns };
}

function sideColumnsOf(rows: readonly SourceRow[], headers: FileHeaders): SideColumns | undefined {
  const { first, hasNames } = startOf(rows, headers, undefined);
  // Anki's own exports have such columns, and never a row of names.
  const isExport = (['guid', 'notetype', 'deck', 'tags'] as const).some(
    (role) => getDeclaredColumn(headers, role) >= 0,
  );
  return hasNames || isExport ? undefined : findSideColumns(rows[first]?.cells.slice(0, MAX_IMPORT_COLUMNS) ?? []);
}

function withOptions(rows: readonly SourceRow[], names: readonly string[]): readonly SourceRow[] {
  const parse = createQuizItemParser(names.slice(0, MAX_IMPORT_COLUMNS));
  return rows.map((row) => {
    const quiz = parse(row.cells);
    return quiz ? { ...row, quiz } : row;
  });
}

/** The rows that hold something, and a remark on each comment that looks like one. `null` if there are too many. */
async function filledRows(
  lines: readonly string[],
  separator: string,
  headers: FileHeaders,
  pause: YieldWithProgress,
): Promise<{ readonly all: readonly SourceRow[]; readonly remarks: ImportWarning[] } | null> {
  const all: SourceRow[] = [];
  const remarks: ImportWarning[] = [];
  const rows = isMarkdownTable(lines, separator, headers)
    ? parseMarkdownRows(lines, headers.lines)
    : parseDelimitedRows(lines, separator, headers.lines, headers.isAnki);
  for (const row of rows) {
    if (row.number % 100 === 0) await pause(row.line / lines.length);
    const filled = dropBlankCells(row.cells);
    // A table in Markdown has a row of dashes below its names.
    if (filled.length === 0 || (separator === '|' && filled.every((cell) => /^\s*:?-+:?\s*$/.test(cell)))) continue;
    if (!headers.isAnki || !lines[row.line]?.startsWith('#')) all.push(row);
    else if (filled.length > 1) remarks.push({ row, kind: 'comment' });
    if (all.length > MAX_IMPORT_ROWS) return null;
  }
  return { all, remarks };
}

const isMarkdownTable = (lines: readonly string[], separator: string, { isAnki }: FileHeaders): boolean =>
  separator === '|' &&
  !isAnki &&
  lines.slice(0, 50).some((line) => /^[\s|:]*-[\s|:-]*\|[\s:-]*$/.test(line.slice(0, 300)));

function doubtfulRowOf(rows: readonly SourceRow[], first: number, headers: FileHeaders): readonly string[] | undefined {
  const cells = rows[first]?.cells ?? [];
  if (headers.isAnki || hasBothSideNames(cells)) return undefined;
  return looksLikeColumnNames(cells) ||
    findSideColumns(cells.slice(0, MAX_IMPORT_COLUMNS)) ||
    startOf(rows, headers, undefined).hasNames
    ? cells
    : undefined;
}

/** Rows that were copied from a chat or a README still have the fence of their block around them. */
function linesOf(text: string): readonly string[] {
  const lines = text
    .replace(/^\uFEFF+/, '')
    .replaceAll('\0', '')
    .split(/\r?\r?\n|\r/);
  const ends = [lines.findIndex((line) => line !== ''), lines.findLastIndex((line) => line !== '')];
  const isFenced = ends.every((index) => /^```\w*$/.test(lines[index] ?? ''));
  return isFenced ? lines.map((line, index) => (ends.includes(index) ? '' : line)) : lines;
}

/** A spreadsheet that saves a file again keeps its headers, but may change its separator. */
function separatorIn(lines: readonly string[], headers: FileHeaders): string {
  const declared = getDeclaredSeparator(headers);
  const isUsed = declared !== undefined && lines.some((line, at) => at >= headers.lines && line.includes(declared));
  return isUsed ? declared : guessSeparator(lines, headers.lines);
}

/** Finds the first row below any title, and whether it holds the names of the columns. */
function startOf(rows: readonly SourceRow[], headers: FileHeaders, chosen: boolean | undefined) {
  const top = rows.slice(0, MOST_TITLE_ROWS).map(({ cells }) => cells.slice(0, MAX_IMPORT_COLUMNS));
  const hasGuid = top[0]?.[getDeclaredColumn(headers, 'guid')]?.startsWith('quorum-') === true;
  // A note of the type "Cloze" in the deck "Definitions" is no row of names.
  const taken = (['notetype', 'deck', 'tags'] as const).map((role) => getDeclaredColumn(headers, role));
  const fields = top[0]?.filter((_, column) => !taken.includes(column)) ?? [];
  if (headers.isAnki) return { first: 0, hasNames: chosen ?? (!hasGuid && hasBothSideNames(fields)) };
  const named = top.findIndex((cells) => hasBothSideNames(cells) || hasQuizNames(cells));
  const isCard = (cells: readonly string[]) =>
    dropBlankCells(cells).length > 1 && cells.some((cell) => /[?？]/.test(cell));
  if (named >= 0 && chosen !== false && !top.slice(0, named).some(isCard)) return { first: named, hasNames: true };
  const first = Math.max(
    0,
    top.findIndex((cells) => dropBlankCells(cells).length > 1 || cells.some(containsCloze)),
  );
  const cells = top[first] ?? [];
  const below = rows.slice(first + 1, first + 1 + COMPARED_ROWS).map((row) => row.cells);
  return { first, hasNames: chosen ?? (!cells.some(containsCloze) && isHeaderRow(cells, below)) };
}

/** Old exports of Anki do not declare their HTML. In a spreadsheet, an occasional tag is more likely meant as text. */
function guessHtml(rows: readonly SourceRow[], headers: FileHeaders, mayBeExport: boolean): boolean {
  const sample = rows.slice(0, 1000);
  const share = fractionWhere(sample, ({ cells }) => cells.some(looksLikeHtml));
  return headers.isAnki || mayBeExport ? share > 0 : share >= 0.3 && share * sample.length > 2;
}
