/** Builds cards from a table's rows, with warnings about rows and content that can't be imported. */
import { plainTextToMarkdown } from '#content/own-cards/markdown-escapes.ts';
import { OWN_CARD_GUID_PREFIX } from '#content/own-cards/own-card-id.ts';
import { type CardText, emptyCardText, listPromptVariants, listCardVariants } from '#content/own-cards/own-card.ts';
import { deckNameToTag } from '#optional/card-files/rules/anki/anki-collection.ts';
import {
  ALL_OTHER_COLUMNS,
  allowsUnevenRows,
  type ColumnMapping,
  listFieldColumns,
  parseTagCell,
  findGuidColumn,
  getNoteTypeName,
} from './columns.ts';
import type { FileCard, FileCards, RowResult } from '../file-card.ts';
import {
  type CollapsibleQuestion,
  buildCollapsibleWarnings,
  readCollapsibleQuestion,
  moveCollapsedToAnswer,
  type CardSides,
} from '#optional/card-files/rules/sides/collapsible-question.ts';
import { hasInlineMarkdown } from './cell-markup.ts';
import { getDeclaredColumn, getHeaderValue } from './file-headers.ts';
import { parseField } from '#optional/card-files/rules/html/html-text.ts';
import { MAX_IMPORT_CARDS, type ReportProgress } from '../limits.ts';
import { parseMarkdownSide } from '#optional/card-files/rules/markdown/side-markdown.ts';
import { condenseWarnings, createMediaWarning, type ImportWarning } from '../import-warning.ts';
import { dropBlankCells, containsCloze, type SourceRow } from './source-rows.ts';
import { isCustomSeparator } from './separator.ts';
import type { TableReading } from './table-reading.ts';
import { parseExportedTags } from '#optional/card-files/rules/export/anki-text-export.ts';
import { buildSideWarnings } from '#optional/card-files/rules/sides/side-warnings.ts';
import {
  type FindImage,
  parseGuessedHtmlSide,
  parseHtmlSide,
  unifyMarkup,
  parseExportedSide,
  parsePlainSide,
  type ParsedSide,
  stripClozes,
} from '#optional/card-files/rules/sides/sides.ts';
import { type CardTable, hasSheetHeader } from './card-table.ts';
import type { QuizRow } from '#optional/card-files/rules/quiz/quiz-rows.ts';

/** A note type's name is the only way to tell whether it has a reverse card, and Anki translates those names. */
const REVERSED_TYPE_PATTERN =
  /revers|invers|inverti|umgekehrt|gegenrichtung|beide richtungen|omgekeerd|omvän|odwr|obrácen|fordított|käänt|ters kart|обратн|зворот|反転|裏表|反向|翻转|翻轉|正反|역방향|반대/i;
/** Matches "optional" in those translations, as in "Basic (optional reversed card)". */
const OPTIONAL_TYPE_PATTERN =
  /optio|opci|opcj|opzion|facultat|facoltat|wahlweise|valfri|volitel|выбор|необ|任意|可选|可選|選用|선택/i;

/** Whether the text has a formula in Anki's syntax: `\(…\)`, `\[…\]`, `[latex]`, `[$]` or `[$$]`. */
const hasFormula = (text: string): boolean =>
  /\\\((?:[^\\]|\\[^()]){0,40000}\\\)|\\\[(?:[^\\]|\\[^[\]]){0,40000}\\\]|\[latex\]|\[\$\$?\]/.test(
    text.replaceAll('\\\\', ''),
  );

/** Resolves to `null` as soon as there are more than `MAX_IMPORT_CARDS` cards. */
export async function buildCardsFromRows(
  table: CardTable,
  { guesses, quizRows }: TableReading,
  findImage: FindImage,
  onProgress: ReportProgress,
): Promise<FileCards | null> {
  const cards: FileCard[] = [];
  const warnings: ImportWarning[] = [...table.remarks];
  const context = {
    table: { ...table, ...guesses.table },
    findImage,
    quizRows,
    fields: listFieldColumns(table),
    guidColumn: findGuidColumn(table),
  };
  // This can exceed `cards.length`, because each cloze number and each direction counts as a card.
  let cardCount = 0;
  for (const [index, row] of table.rows.entries()) {
    onProgress(index / table.rows.length);
    const noteType = getNoteTypeName(table, row);
    const columns = guesses.columns.get(noteType);
    const previousCard = cards.at(-1);
    if (previousCard && continuesAnswer(table, row)) {
      cards[cards.length - 1] = { ...previousCard, text: appendAnswerLine(previousCard.text, row.cells[0]) };
      warnings.push({ row, kind: 'continued' });
      continue;
    }
    if (!columns) continue;
    const { card, remarks: rowWarnings } = await convertRow(row, noteType, columns, context);
    warnings.push(...rowWarnings);
    if (!card) continue;
    if (row.hasOtherSeparator) warnings.push({ row, kind: 'otherSeparator' });
    cards.push(card);
    cardCount += listCardVariants(card.text).length;
    if (cardCount > MAX_IMPORT_CARDS) return null;
  }
  return { cards, remarks: condenseWarnings(warnings) };
}

function appendAnswerLine(text: CardText, line = ''): CardText {
  const addedLine = text.markup === '' ? line.trimEnd() : plainTextToMarkdown(line.trimEnd());
  return { ...text, answer: text.answer ? `${text.answer}\n${addedLine}` : addedLine.trim() };
}

/**
 * Whether the row is another line of the previous answer. Quizlet doesn't quote multi-line answers, so they become rows
 * with one cell, whereas spreadsheets and Anki put a tab in every row. A line that starts with `#`, ends in a question
 * mark or has a cloze never counts.
 */
const continuesAnswer = (table: CardTable, { cells }: SourceRow): boolean =>
  (table.separator === '\t' ? !hasSheetHeader(table) : isCustomSeparator(table.separator)) &&
  !table.headers.isAnki &&
  cells.length === 1 &&
  !/^#|[?？]\s*$|\{\{c\d/.test(cells[0] ?? '');

/** The values that all of a table's rows share. */
interface TableContext {
  readonly table: CardTable;
  readonly findImage: FindImage;
  /** The indexes of the columns that hold note fields. */
  readonly fields: readonly number[];
  readonly guidColumn: number;
  readonly quizRows: TableReading['quizRows'];
}

async function convertRow(
  row: SourceRow,
  noteType: string,
  columns: ColumnMapping,
  context: TableContext,
): Promise<RowResult> {
  const { table, fields, guidColumn } = context;
  const guid = row.cells[guidColumn]?.trim() ?? '';
  // Quorum's exports of the learner's own cards are exact, so nothing about them has to be guessed.
  const isOwnCard = guid.startsWith(OWN_CARD_GUID_PREFIX);
  const skipReason = findSkipReason(row, table, isOwnCard);
  if (skipReason) return { remarks: [{ row, kind: skipReason }] };
  const { cells, warning: extraCellsWarning } = handleExtraCells(table, row, columns);
  const quiz = context.quizRows.get(row);
  const resolvedCells = quiz ? handleExtraCells(table, { ...row, cells: quiz.cells }, columns).cells : cells;
  const sideColumns = quiz?.lacksCorrectOption ? { ...columns, remark: -1 } : columns;
  const sides = await parseRowSides(resolvedCells, sideColumns, isOwnCard, context);
  // The card as it would be with any collapsed `<details>` content still in the question.
  const expandedText = combineSides(sides, isOwnCard, table.isHtml);
  const getCell = (side: keyof ColumnMapping): string => resolvedCells[columns[side]] ?? '';
  const collapsible = isOwnCard
    ? null
    : await findCollapsibleQuestion(getCell('question'), cells[columns.question] ?? '', context);
  const cardContent = moveCollapsedToAnswer(expandedText, collapsible);
  const { prompt, answer } = cardContent;
  const isCloze = listPromptVariants(prompt)[0] !== 'front';
  const isUnanswered = answer === '' && !isCloze;
  // The side that makes the card unusable: the question if it's empty, or else the answer if it's missing. `false` if
  // the card has both.
  const emptySide = prompt === '' ? sides[0] : isUnanswered && sides[1];
  const lostMedia = sides.flatMap((side) => side.lost);
  if (emptySide && emptySide.lost.length > 0) return { remarks: [createMediaWarning(row, 'onlyMedia', lostMedia)] };
  if (prompt === '') return { remarks: [{ row, kind: 'noQuestion' }] };
  const isReversed = !isUnanswered && !isCloze && hasReverseCard(noteType, cells[fields[2] ?? -1]);
  const tags = parseExportedTags(collectRowTags(cells, columns, guid, table), guid);
  const text = { ...emptyCardText, ...cardContent, isReversed, ...tags };
  // A row without a GUID is identified by its note type and its question's plain text, which ignores images.
  const getQuestion = (): string => parseField(cells[columns.question] ?? '', table.isHtml).unescaped || prompt;
  const card = { identity: guid || `${noteType}\n${getQuestion()}`, ...(guid !== '' && { hasId: true }), text };
  if (isUnanswered) return { remarks: [{ row, kind: quiz?.hasOptions ? 'noCorrectOption' : 'noAnswer', card }] };
  return {
    card: { row, ...card },
    remarks: [
      ...[extraCellsWarning, quiz?.warning].flatMap((warning) => (warning ? { row, ...warning } : [])),
      ...buildCollapsibleWarnings(row, collapsible, getCell('answer'), expandedText, text),
      ...buildCardWarnings(row, sides, { ...text, ...expandedText }, isOwnCard),
    ],
  };
}

/**
 * Splits a `<details>` element off the question, or returns `null` if there's none or the table is explicitly plain
 * text. If the table isn't HTML or Markdown, the element is only moved if it ends the question, because in the middle
 * of a sentence it's what the question is about.
 */
async function findCollapsibleQuestion(
  cell: string,
  cellWithoutOptions: string,
  context: TableContext,
): Promise<CollapsibleQuestion | null> {
  const { table, findImage } = context;
  if (table.isHtml || table.isMarkdown) {
    return readCollapsibleQuestion(cell, (source) => parseCell(source, false, context));
  }
  if (table.isPlainText) return null;
  const collapsible = await readCollapsibleQuestion(cell, (source) => parseGuessedHtmlSide(source, findImage));
  return !collapsible || /<\/details>(?:\s|<\/\w+>)*$/i.test(cellWithoutOptions.slice(-200))
    ? collapsible
    : { ...collapsible, folded: [], hasUnmovedCollapsible: true };
}

/** A repeat of the header row and an image occlusion note are skipped. Returns `null` for a row to import. */
function findSkipReason({ cells }: SourceRow, table: CardTable, isOwnCard: boolean): ImportWarning['kind'] | null {
  if (table.hasNames && cells.every((cell, index) => cell.trim() === table.names[index])) return 'names';
  return !isOwnCard && cells.some((cell) => cell.includes('::image-occlusion:')) ? 'occlusion' : null;
}

/** Returns the question, the answer, and any extra cells that go below the answer. */
async function parseRowSides(
  cells: readonly string[],
  columns: ColumnMapping,
  isOwnCard: boolean,
  context: TableContext,
): Promise<readonly ParsedSide[]> {
  const mappedColumns = Object.values(columns);
  const otherColumns = context.fields.filter((column) => cells[column]?.trim() && !mappedColumns.includes(column));
  const extraColumns = columns.remark === ALL_OTHER_COLUMNS ? otherColumns : [columns.remark];
  const sides: ParsedSide[] = [];
  for (const column of [columns.question, columns.answer, ...extraColumns]) {
    sides.push(await parseCell(cells[column] ?? '', isOwnCard, context));
  }
  return sides;
}

/** Joins the result of `parseRowSides` into a card's text, with any extra cells below the answer. */
function combineSides(sides: readonly ParsedSide[], isOwnCard: boolean, isHtml: boolean): CardSides {
  const { markup, texts } = unifyMarkup(sides, isOwnCard);
  const [prompt = '', back = '', ...extras] = texts.map(({ text }) => text);
  const answer = isOwnCard ? back : cleanAnswer(back, prompt, isHtml);
  return { markup, prompt, answer: dropBlankCells([answer, ...extras]).join('\n\n') };
}

/** A note with an optional reverse card only has one if its third field is filled in. */
const hasReverseCard = (noteType: string, thirdField = ''): boolean =>
  REVERSED_TYPE_PATTERN.test(noteType) && (!OPTIONAL_TYPE_PATTERN.test(noteType) || thirdField.trim() !== '');

/** Returns the file's tags, the row's tags and a tag for the row's deck. */
function collectRowTags(cells: readonly string[], columns: ColumnMapping, guid: string, table: CardTable): string[] {
  const { headers } = table;
  // Quorum's own exports put all cards into one deck, so its name wouldn't be a useful tag.
  const deck = guid.startsWith('quorum-')
    ? ''
    : cells[getDeclaredColumn(headers, 'deck')]?.trim() || getHeaderValue(headers, 'deck');
  const fileTags = getHeaderValue(headers, 'tags').match(/[^\s,]+/g) ?? [];
  const rowTags = parseTagCell(cells[columns.tags] ?? '', table, columns.tags);
  return [...new Set([...fileTags, ...rowTags, ...dropBlankCells([deckNameToTag(deck)])])];
}

function buildCardWarnings(
  row: SourceRow,
  sides: readonly ParsedSide[],
  text: CardText,
  isOwnCard: boolean,
): readonly ImportWarning[] {
  // For an exported own card, only report missing media.
  const warnings = buildSideWarnings(row, isOwnCard ? sides.map(({ lost }) => ({ lost })) : sides, text);
  const hasTypedFormula = text.markup === '' && [text.prompt, text.answer].some(hasFormula);
  return hasTypedFormula ? [...warnings, { row, kind: 'formula' }] : warnings;
}

async function parseCell(cell: string, isOwnCard: boolean, { table, findImage }: TableContext): Promise<ParsedSide> {
  const { isHtml, isHtmlGuessed, isMarkdown } = table;
  if (isMarkdown || (table.hasMarkdownCells && hasInlineMarkdown(cell))) {
    return parseMarkdownSide(cell.trim(), findImage);
  }
  if (!isHtml) return parsePlainSide(cell, false);
  if (isOwnCard) return parseExportedSide(cell, findImage);
  return isHtmlGuessed ? parseGuessedHtmlSide(cell, findImage) : parseHtmlSide(cell, findImage);
}

/**
 * Returns the row's cells, and a warning if it has too many. Extra cells that aren't a column (see `extra-cells.ts`) come
 * from an unquoted separator. They're joined onto the last column if that's the answer or tags, or else ignored.
 */
function handleExtraCells(
  table: CardTable,
  row: SourceRow,
  columns: ColumnMapping,
): Pick<QuizRow, 'cells' | 'warning'> {
  const { cells } = row;
  if (row.isJoined) return { cells, warning: { kind: 'joined' } };
  const extraCells = dropBlankCells(cells.slice(table.typicalColumnCount));
  const lastColumn = table.typicalColumnCount - 1;
  const isExtraColumnMapped = Object.values(columns).some((column) => column > lastColumn);
  if (extraCells.length === 0 || isExtraColumnMapped || allowsUnevenRows(table)) return { cells };
  if ((row.quiz || lastColumn !== columns.answer) && lastColumn !== columns.tags) {
    return { cells, warning: { kind: 'cut', detail: extraCells.join(table.separator) } };
  }
  const joinedCells = [...cells.slice(0, lastColumn), [cells[lastColumn], ...extraCells].join(table.separator)];
  return { cells: joinedCells, warning: { kind: 'joined' } };
}

/**
 * Strips the cloze markup from an answer, and removes a repeat of the question: an exported card's back may include its
 * front, which our cards already show.
 */
function cleanAnswer(back: string, front: string, isHtml: boolean): string {
  const answer = stripClozes(back);
  const question = stripClozes(front);
  if (answer === question && containsCloze(front)) return '';
  return isHtml && answer.startsWith(`${question}\n`) ? answer.slice(question.length).trim() : answer;
}
