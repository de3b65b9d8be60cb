/** Guesses which columns hold the sides of a card. Each of Anki's note types has fields of its own. */
import { looksLikeQuestion, type ColumnRole, findColumnRole } from './column-names.ts';
import { getDeclaredColumn, getHeaderValue } from './file-headers.ts';
import { findAnswerKeyColumns, isOptionColumnName } from './quiz/quiz-names.ts';
import { dropBlankCells, type SourceRow, fractionWhere } from './source-rows.ts';
import { type CardTable, hasSheetHeader } from './card-table.ts';

/** Indexes of columns, or -1 for none. */
export interface ColumnMapping {
  readonly question: number;
  readonly answer: number;
  /** Goes below the answer. */
  readonly remark: number;
  readonly tags: number;
}

/** Stands for all columns without another role, which can go below the answer together. */
export const ALL_OTHER_COLUMNS = -2;

const SAMPLE_ROWS = 200;

export const getNoteTypeName = ({ headers }: CardTable, { cells }: SourceRow): string =>
  cells[getDeclaredColumn(headers, 'notetype')]?.trim() || getHeaderValue(headers, 'notetype');

export function findGuidColumn({ headers, names }: CardTable): number {
  const declared = getDeclaredColumn(headers, 'guid');
  return declared >= 0 ? declared : names.findIndex((name) => findColumnRole(name) === 'guid');
}

/** The columns that are left when those of the guid, note type, deck and tags are removed. */
export function listFieldColumns(table: CardTable): readonly number[] {
  const taken = (['notetype', 'deck', 'tags'] as const).map((role) => getDeclaredColumn(table.headers, role));
  taken.push(findGuidColumn(table));
  return [...table.names.keys()].filter((column) => !taken.includes(column));
}

/** The first rows of each note type. A file without note types has one, whose name is empty. */
export function sampleRowsByNoteType(table: CardTable): ReadonlyMap<string, readonly SourceRow[]> {
  const samples = new Map<string, SourceRow[]>();
  for (const row of table.rows) {
    const type = getNoteTypeName(table, row);
    const sample = samples.get(type) ?? [];
    if (sample.length < SAMPLE_ROWS) sample.push(row);
    samples.set(type, sample);
  }
  return samples;
}

/** What the guesses have to go by. */
interface Clues {
  readonly fields: readonly number[];
  readonly namedQuestion: number | undefined;
  readonly namedAnswer: number | undefined;
  readonly namedTags: number | undefined;
  /** The filled cells of a column in the sample. */
  readonly cellsOf: (column: number) => readonly string[];
  readonly isFull: (column: number) => boolean;
}

/** A multiple-choice question is answered by its key or, if the options themselves are flagged, by those. */
export function guessColumns(table: CardTable, sample: readonly SourceRow[]): ColumnMapping {
  const columns = guessPlainColumns(table, sample);
  if (!sample.some(({ quiz }) => quiz)) return columns;
  const answer = findAnswerKeyColumns(table.names)[0] ?? table.names.findIndex(isOptionColumnName);
  if (answer < 0 || answer === columns.question) return columns;
  return { ...columns, answer, remark: table.names.findIndex((name) => findColumnRole(name) === 'remark') };
}

/** The guess for a table without multiple-choice questions. */
export function guessPlainColumns(table: CardTable, sample: readonly SourceRow[]): ColumnMapping {
  const fields = listFieldColumns(table);
  const cellsOf = (column: number) => dropBlankCells(sample.map(({ cells }) => cells[column]?.slice(-500) ?? ''));
  // Beside a column called "Answer", one called "A" holds the first option of a quiz.
  const byName = fields.toSorted(
    (one, other) => Number(table.names[one]?.length === 1) - Number(table.names[other]?.length === 1),
  );
  const named = (...roles: ColumnRole[]) =>
    roles.flatMap((role) => byName.filter((column) => findColumnRole(table.names[column] ?? '') === role))[0];
  const clues: Clues = {
    fields,
    namedQuestion: table.sideColumns?.question ?? named('question', 'term'),
    namedAnswer: table.sideColumns?.answer ?? named('answer', 'meaning'),
    namedTags: named('tags', 'topic'),
    cellsOf,
    isFull: (column) => cellsOf(column).length >= sample.length / 2,
  };
  const { question, answer } = guessSides(clues);
  const remark = named('remark') ?? -1;
  const asks = (column: number) => fractionWhere(cellsOf(column), looksLikeQuestion);
  const isNamed = table.headers.isAnki || clues.namedAnswer !== undefined || clues.namedQuestion !== undefined;
  const isSwapped = !isNamed && asks(answer) > 0.5 && asks(question) === 0;
  return {
    ...(isSwapped ? { question: answer, answer: question } : { question, answer }),
    remark: remark === answer ? -1 : remark,
    tags: guessTags(table, clues, Math.max(question, answer)),
  };
}

function guessSides(clues: Clues): Pick<ColumnMapping, 'question' | 'answer'> {
  const { fields, namedQuestion, namedAnswer, namedTags, cellsOf, isFull } = clues;
  const isFree = (column: number) => column !== namedAnswer && column !== namedTags;
  const worded = fields.filter((column) => column !== namedTags && cellsOf(column).some(hasWords));
  const open = (worded.length < 2 ? fields : worded).filter(isFree);
  // A column of numbers or of topics often comes before the question.
  const candidates = (namedAnswer === undefined ? open.slice(0, -1) : open).filter(isFull);
  const question =
    namedQuestion ??
    candidates.find((column) => fractionWhere(cellsOf(column), looksLikeQuestion) > 0.5) ??
    candidates.find((column) => worded.length > 2 && isVaried(cellsOf(column))) ??
    open[0] ??
    fields.find(isFree) ??
    -1;
  const later = open.filter((column) => column > question);
  const isCloze = fractionWhere(cellsOf(question), (cell) => cell.includes('{{c')) > 0.5;
  const next = isCloze ? fields.find((column) => column > question && column !== namedTags) : later.find(isFull);
  return { question, answer: namedAnswer ?? next ?? later[0] ?? fields.find((column) => column > question) ?? -1 };
}

function guessTags(table: CardTable, { fields, namedTags, cellsOf }: Clues, lastSide: number): number {
  const declared = getDeclaredColumn(table.headers, 'tags');
  if (declared >= 0) return declared;
  if (namedTags !== undefined) return namedTags;
  const last = table.separator === '\t' ? table.names.length - 1 : table.typicalColumnCount - 1;
  return !hasSheetHeader(table) && last > lastSide && fields.includes(last) && areTags(cellsOf(last)) ? last : -1;
}

/** The fields that have text in some row whose note type does not use them. */
export function findUnusedColumns(
  table: CardTable,
  columnsByType: ReadonlyMap<string, ColumnMapping>,
): readonly number[] {
  const areOptions = table.names.map(isOptionColumnName);
  const isUsed = (row: SourceRow, column: number) =>
    (row.quiz !== undefined && areOptions[column] === true) ||
    Object.values(columnsByType.get(getNoteTypeName(table, row)) ?? {}).some(
      (used) => used === column || used === ALL_OTHER_COLUMNS,
    );
  // In other files, cells beyond the usual ones get a remark of their own.
  const isRagged = table.separator === '\t' || getDeclaredColumn(table.headers, 'notetype') >= 0;
  return listFieldColumns(table)
    .filter((column) => isRagged || column < table.typicalColumnCount)
    .filter((column) => table.rows.some((row) => row.cells[column]?.trim() && !isUsed(row, column)));
}

const hasWords = (cell: string): boolean => cell.replaceAll(/<img[^>]*>|\[sound:[^\]]*\]/g, '').trim() !== '';

/** Neither running numbers nor a few repeated values. */
const isVaried = (cells: readonly string[]): boolean =>
  fractionWhere(cells, (cell) => /^\s*[a-z]{0,3}[-_]?\d+\.?\s*$/i.test(cell)) < 0.9 &&
  new Set(cells).size > cells.length / 2;

/** Tags are not sentences, and either they repeat or they are written like identifiers. */
function areTags(cells: readonly string[]): boolean {
  if (cells.length === 0 || fractionWhere(cells, (cell) => /[<>?!。]|\.\s*$/.test(cell)) > 0.05) return false;
  const words = cells.flatMap((cell) => cell.trim().split(/[\s,]+/));
  if (words.every((word) => /^[\d.]+$/.test(word))) return false;
  const areIdentifiers = words.length <= 3 * cells.length && words.every((word) => /^[a-z\d_-]+$|::/.test(word));
  return areIdentifiers || new Set(words).size <= words.length / 2;
}
