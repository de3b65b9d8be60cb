/**
 * Turns the text of a file into a table: its rows, the names of its columns, and what its headers declare. This folder
 * knows neither files nor the log. `columns.ts` chooses the columns, and `row-cards.ts` makes the cards.
 */
import { failed, ok, type Result } from '#base/result.ts';
import { holdsNames, looksLikeNames, namesBothSides } from './column-names.ts';
import { fittingSeparators } from './custom-separator.ts';
import { columnOf, headerOf, type Headers, readHeaders, separatorOf } from './file-headers.ts';
import { looksLikeHtml } from './html-text.ts';
import { LONGEST_HEADER_CHARACTERS, MOST_COLUMNS, MOST_ROWS, type Pause } from './limits.ts';
import { withSimilarSeparators } from './mixed-separators.ts';
import type { Notation } from './quiz/correct-options.ts';
import { quizItemParser } from './quiz/quiz-parser.ts';
import { namesQuiz } from './quiz/quiz-names.ts';
import type { Remark } from './import-warning.ts';
import { commonest, filledCells, hasGap, markdownRowsIn, type Row, rowsIn, fractionWhere } from './source-rows.ts';
import { guessSeparator } from './separator.ts';
import { type SideColumns, sideColumnsIn } from './side-names.ts';

/** What the learner may decide instead of our guesses. */
export interface TableChoices {
  readonly separator?: string;
  readonly hasNames?: boolean;
  readonly isHtml?: boolean;
  /** How to read an answer key that could mean several options. */
  readonly notation?: Notation | undefined;
}

export interface CardTable extends Required<Omit<TableChoices, 'notation'>>, Pick<TableChoices, 'notation'> {
  readonly headers: Headers;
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
  readonly doubtfulRow: readonly string[] | undefined;
  /** One for each column, and empty where a column has no name. */
  readonly names: readonly string[];
  /** Only for a header that releases up to 1.6.0 took for a card. The cells below it are still parsed as they were then. */
  readonly sideColumns: SideColumns | undefined;
  /** What a JSON file calls the deck around its cards. */
  readonly title?: string;
  /** The number of cells that a row usually has. */
  readonly usualWidth: number;
  /** Whether there is text beyond the last column that is read. */
  readonly hasMoreColumns: boolean;
  readonly rows: readonly Row[];
  readonly remarks: readonly Remark[];
}

/** The names of the columns are looked for in this many rows. */
const MOST_TITLE_ROWS = 10;

/** The first row is compared with so many below it. */
const COMPARED_ROWS = 50;

export type TableError = 'tooManyRows' | 'longHeader';

export async function readTable(
  text: string,
  choices: TableChoices,
  pause: Pause,
): Promise<Result<CardTable, TableError>> {
  const lines = linesOf(text);
  const headers = readHeaders(lines);
  for (const [key, value] of headers.values) {
    if (key !== 'columns' && value.length > LONGEST_HEADER_CHARACTERS) return failed('longHeader');
  }
  const standard = separatorIn(lines, headers);
  const isDeclared = headers.lines > 0 || isMarkdownTable(lines, standard, headers);
  const separators = isDeclared ? [standard] : fittingSeparators(lines, headers.lines, standard);
  const separator = choices.separator ?? separators[0] ?? standard;
  const isMarkdown = isMarkdownTable(lines, separator, headers);
  const found = await filledRows(lines, separator, headers, pause);
  if (found === null) return failed('tooManyRows');
  const all = !isDeclared && separator === separators[0] ? withSimilarSeparators(found.all, separator) : found.all;
  return ok(tableOf({ ...found, all, headers, separator, separators, isMarkdown }, choices));
}

/** The separator at which releases up to 1.4.0 split this text. */
export function standardSeparatorOf(text: string): string {
  const lines = linesOf(text);
  return separatorIn(lines, readHeaders(lines));
}

interface FileRows extends Pick<CardTable, 'headers' | 'separator' | 'separators' | 'isMarkdown' | 'remarks'> {
  /** Including any title and the names of the columns. */
  readonly all: readonly Row[];
  /** The names of the columns, if the rows are JSON objects. */
  readonly keys?: readonly string[];
}

export function tableOf(file: FileRows, choices: TableChoices): CardTable {
  const { all, keys, headers, separator, separators, isMarkdown } = file;
  const declared = keys ?? headers.values.get('columns')?.split(separator);
  const { first, hasNames, sideColumns } = headerRowOf(file, choices.hasNames);
  const nameRow = hasNames && !keys ? all[first] : undefined;
  const remarks = [...file.remarks, ...all.slice(0, first).map((row): Remark => ({ row, kind: 'title' }))];
  const named = nameRow?.cells ?? declared ?? [];
  const rows = keys ? all : withOptions(all.slice(nameRow ? first + 1 : first), named);
  const width = rows.reduce((most, { cells }) => Math.max(most, cells.length), named.length);
  const widths = rows.map(({ cells }) => cells.length).filter((length) => length > 1);
  const html = headerOf(headers, 'html').toLowerCase();
  const isHtmlGuessed =
    html !== 'true' &&
    html !== 'false' &&
    guessHtml(rows, headers, separator === '\t' && !hasSheetHeader({ hasNames, sideColumns }));
  return {
    headers,
    separators,
    hasKeys: keys !== undefined,
    isMarkdown: isMarkdown && choices.isHtml !== true,
    doubtfulRow: isMarkdown || keys ? undefined : doubtfulRowOf(all, first, headers),
    separator,
    hasNames,
    sideColumns,
    isHtml: choices.isHtml ?? (html === 'true' || isHtmlGuessed),
    isHtmlGuessed: isHtmlGuessed && !isMarkdown,
    isPlainText: !(choices.isHtml ?? html !== 'false'),
    notation: choices.notation,
    names: Array.from({ length: Math.min(width, MOST_COLUMNS) }, (_, index) => named[index]?.trim() ?? ''),
    usualWidth: (sideColumns ? declared?.length : named.length) || (commonest(widths) ?? 1),
    rows,
    remarks,
    hasMoreColumns: width > MOST_COLUMNS && rows.some(({ cells }) => filledCells(cells.slice(MOST_COLUMNS)).length > 0),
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

function sideColumnsOf(rows: readonly Row[], headers: Headers): SideColumns | undefined {
  const { first, hasNames } = startOf(rows, headers, undefined);
  // Anki's own exports have such columns, and never a row of names.
  const isExport = (['guid', 'notetype', 'deck', 'tags'] as const).some((role) => columnOf(headers, role) >= 0);
  return hasNames || isExport ? undefined : sideColumnsIn(rows[first]?.cells.slice(0, MOST_COLUMNS) ?? []);
}

function withOptions(rows: readonly Row[], names: readonly string[]): readonly Row[] {
  const parse = quizItemParser(names.slice(0, MOST_COLUMNS));
  return rows.map((row) => {
    const quiz = parse(row.cells);
    return quiz ? { ...row, quiz } : row;
  });
}

/** The rows that hold something, and a remark on each comment that looks like one. `null` if there are too many. */
async function filledRows(
  lines: readonly string[],
  separator: string,
  headers: Headers,
  pause: Pause,
): Promise<{ readonly all: readonly Row[]; readonly remarks: Remark[] } | null> {
  const all: Row[] = [];
  const remarks: Remark[] = [];
  const rows = isMarkdownTable(lines, separator, headers)
    ? markdownRowsIn(lines, headers.lines)
    : rowsIn(lines, separator, headers.lines, headers.isAnki);
  for (const row of rows) {
    if (row.number % 100 === 0) await pause(row.line / lines.length);
    const filled = filledCells(row.cells);
    // A table in Markdown has a row of dashes below its names.
    if (filled.length === 0 || (separator === '|' && filled.every((cell) => /^\s*:?-+:?\s*$/.test(cell)))) continue;
    if (!headers.isAnki || !lines[row.line]?.startsWith('#')) all.push(row);
    else if (filled.length > 1) remarks.push({ row, kind: 'comment' });
    if (all.length > MOST_ROWS) return null;
  }
  return { all, remarks };
}

const isMarkdownTable = (lines: readonly string[], separator: string, { isAnki }: Headers): boolean =>
  separator === '|' &&
  !isAnki &&
  lines.slice(0, 50).some((line) => /^[\s|:]*-[\s|:-]*\|[\s:-]*$/.test(line.slice(0, 300)));

function doubtfulRowOf(rows: readonly Row[], first: number, headers: Headers): readonly string[] | undefined {
  const cells = rows[first]?.cells ?? [];
  if (headers.isAnki || namesBothSides(cells)) return undefined;
  return looksLikeNames(cells) ||
    sideColumnsIn(cells.slice(0, MOST_COLUMNS)) ||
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
function separatorIn(lines: readonly string[], headers: Headers): string {
  const declared = separatorOf(headers);
  const isUsed = declared !== undefined && lines.some((line, at) => at >= headers.lines && line.includes(declared));
  return isUsed ? declared : guessSeparator(lines, headers.lines);
}

/** Finds the first row below any title, and whether it holds the names of the columns. */
function startOf(rows: readonly Row[], headers: Headers, chosen: boolean | undefined) {
  const top = rows.slice(0, MOST_TITLE_ROWS).map(({ cells }) => cells.slice(0, MOST_COLUMNS));
  const hasGuid = top[0]?.[columnOf(headers, 'guid')]?.startsWith('quorum-') === true;
  // A note of the type "Cloze" in the deck "Definitions" is no row of names.
  const taken = (['notetype', 'deck', 'tags'] as const).map((role) => columnOf(headers, role));
  const fields = top[0]?.filter((_, column) => !taken.includes(column)) ?? [];
  if (headers.isAnki) return { first: 0, hasNames: chosen ?? (!hasGuid && namesBothSides(fields)) };
  const named = top.findIndex((cells) => namesBothSides(cells) || namesQuiz(cells));
  const isCard = (cells: readonly string[]) =>
    filledCells(cells).length > 1 && cells.some((cell) => /[?？]/.test(cell));
  if (named >= 0 && chosen !== false && !top.slice(0, named).some(isCard)) return { first: named, hasNames: true };
  const first = Math.max(
    0,
    top.findIndex((cells) => filledCells(cells).length > 1 || cells.some(hasGap)),
  );
  const cells = top[first] ?? [];
  const below = rows.slice(first + 1, first + 1 + COMPARED_ROWS).map((row) => row.cells);
  return { first, hasNames: chosen ?? (!cells.some(hasGap) && holdsNames(cells, below)) };
}

/** Old exports of Anki do not declare their HTML. In a spreadsheet, an occasional tag is more likely meant as text. */
function guessHtml(rows: readonly Row[], headers: Headers, mayBeExport: boolean): boolean {
  const sample = rows.slice(0, 1000);
  const share = fractionWhere(sample, ({ cells }) => cells.some(looksLikeHtml));
  return headers.isAnki || mayBeExport ? share > 0 : share >= 0.3 && share * sample.length > 2;
}
