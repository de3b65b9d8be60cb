/** Reads a row that has quotation marks, as spreadsheets write it and as people type it. */
import { MAX_IMPORT_COLUMNS } from './limits.ts';

export interface QuotedRow {
  readonly cells: readonly string[];
  /** The index of its last line, because a quoted cell may have line breaks. */
  readonly last: number;
  /** The cells if one that only begins with a quotation is unquoted too. Stored imports can have been parsed that way. */
  readonly formerCells?: readonly string[];
}

interface Scan extends QuotedRow {
  /** With `open`, a quoted cell never ends. With `stray`, a quotation mark is where none can be. */
  readonly problem?: 'open' | 'stray';
  readonly hasStray?: boolean;
}

/** A quoted cell that is still open after this many lines is taken for a stray quotation mark. */
const MOST_LINES = 4096;

/** A row that cannot be unquoted ends with its first line, so that a stray quotation mark spoils no other row. */
export function parseQuotedRow(lines: readonly string[], first: number, separator: string): QuotedRow {
  const former = readRow(lines, first, separator, false);
  return former.hasStray ? { ...readRow(lines, first, separator, true), formerCells: former.cells } : former;
}

function readRow(lines: readonly string[], first: number, separator: string, keepsQuotations: boolean): Scan {
  const plain = scan(lines, first, separator, keepsQuotations);
  const isPadded =
    ',;'.includes(separator) && lines.slice(first, plain.last + 1).some((line) => /(?:^|[,;]) +"/.test(line));
  const row = isPadded ? scanPadded(lines, first, separator, keepsQuotations) : plain;
  return row.problem ? { cells: cellsAsTyped(lines[first] ?? '', separator), last: first } : row;
}

function scan(lines: readonly string[], first: number, separator: string, keepsQuotations: boolean): Scan {
  const cells: string[] = [];
  let last = first;
  let line = lines[first] ?? '';
  let hasStray = false;
  // Files that were joined have a byte order mark in the middle.
  for (let at = line.startsWith('\uFEFF') ? 1 : 0, end = 0; at <= line.length; at = end + separator.length) {
    if (line[at] !== '"') {
      const next = line.indexOf(separator, at);
      end = next < 0 ? line.length : next;
      cells.push(line.slice(at, end));
      continue;
    }
    let earlierLines = '';
    let start = at + 1;
    let quote = at;
    for (end = -1; end < 0;) {
      quote = line.indexOf('"', quote + 1);
      if (quote < 0) {
        if (hasStray) return { cells, last, problem: 'stray' };
        if (last + 1 >= Math.min(lines.length, first + MOST_LINES)) return { cells, last, problem: 'open' };
        earlierLines += `${line.slice(start)}\n`;
        [line, start] = [lines[++last] ?? '', 0];
      } else if (line[quote + 1] === '"') quote++;
      else {
        end = endAfterQuote(line, quote, separator);
        hasStray ||= end < 0;
      }
    }
    // The rest of the line is scanned again after such a cell, which would take too long in an endless row.
    const typed =
      keepsQuotations && cells.length < MAX_IMPORT_COLUMNS
        ? cellWithQuotation(line.slice(at, end), separator)
        : undefined;
    if (typed !== undefined) end = at + typed.length;
    cells.push(typed ?? (earlierLines + line.slice(start, quote)).replaceAll('""', '"'));
  }
  // People often forget to double the quotation marks inside a quoted cell.
  const isReadable = !hasStray || (last === first && cells.length > 1);
  return isReadable ? { cells, last, hasStray } : { cells, last, problem: 'stray' };
}

/** The second mark closes a quotation, as in `"1" + "2"`, and does not open one, as in `"the "real" time"`. */
const OPENING_QUOTATION = /^"(?:[^"]*[^\s"(=[{]|[^"])?"(?![\p{L}\p{N}"])/u;

/** `text` begins and ends with a mark. If these belong to its words, this is its first cell, with the marks. */
function cellWithQuotation(text: string, separator: string): string | undefined {
  if (!text.trimEnd().slice(1, -1).replaceAll('""', '').includes('"')) return undefined;
  // Nobody types a tab into a cell.
  if (separator === '\t' && text.includes('\t')) return text.slice(0, text.indexOf('\t'));
  const areMarksPaired = text.split('"').length % 2 === 1;
  if (!areMarksPaired || !OPENING_QUOTATION.test(text)) return undefined;
  let isInside = false;
  for (let at = 0; at < text.length; at++) {
    if (text[at] === '"') isInside = !isInside;
    else if (!isInside && text.startsWith(separator, at)) return text.slice(0, at);
  }
  return text;
}

/** Where the cell ends if this quotation mark closes it, and otherwise -1. Only white space may follow the mark. */
function endAfterQuote(line: string, quote: number, separator: string): number {
  let end = quote + 1;
  for (; end < line.length && !line.startsWith(separator, end); end++) if (line[end]?.trim() !== '') return -1;
  return end;
}

/** Hand-written files have spaces between a comma and the quotation mark that follows it. */
function scanPadded(lines: readonly string[], first: number, separator: string, keepsQuotations: boolean): Scan {
  const padded = new RegExp(`(^|${separator}) *("[^"]*(?:""[^"]*)*(?:" *(?=${separator}|\\n|$)|$))`, 'g');
  for (let count = 1; ; count *= 2) {
    const text = lines.slice(first, first + count).join('\n');
    const row = scan(
      (/[,;] +"/.test(text) ? text.replaceAll(padded, '$1$2') : text).split('\n'),
      0,
      separator,
      keepsQuotations,
    );
    if (row.problem !== 'open' || count >= Math.min(MOST_LINES, lines.length - first)) {
      return { ...row, last: first + row.last };
    }
  }
}

/** Unquotes only the cells that are quoted from end to end, so that `"Exactly once" means?` keeps its marks. */
function cellsAsTyped(line: string, separator: string): readonly string[] {
  const end = `(?=${separator.replaceAll(/[$()*+.?[\\\]^{|}]/g, '\\$&')}|$)`;
  const cell = new RegExp(`"([^"]*(?:""[^"]*)*)"${end}|[^]*?${end}`, 'y');
  const cells: string[] = [];
  for (let at = 0; at <= line.length; at = cell.lastIndex + separator.length) {
    cell.lastIndex = at;
    const [whole = '', quoted] = cell.exec(line) ?? [];
    cells.push(quoted?.replaceAll('""', '"') ?? whole);
  }
  return cells;
}
