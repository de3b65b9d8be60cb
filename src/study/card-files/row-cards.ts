/** Makes cards from the rows of a table, and a remark for everything that it leaves out. */
import { plainTextToMarkdown } from '#content/own-cards/markdown-escapes.ts';
import { OWN_CARD_GUID_PREFIX } from '#content/own-cards/own-card-id.ts';
import { type CardText, emptyCardText, listPromptVariants, listCardVariants } from '#content/own-cards/own-card.ts';
import { deckNameToTag } from './anki/anki-collection.ts';
import { findColumnRole } from './column-names.ts';
import { ALL_OTHER_COLUMNS, type ColumnMapping, listFieldColumns, findGuidColumn, getNoteTypeName } from './columns.ts';
import type { FileCard, FileCards } from './file-card.ts';
import {
  type CollapsibleQuestion,
  buildCollapsibleWarnings,
  readCollapsibleQuestion,
  moveCollapsedToAnswer,
} from './collapsible-question.ts';
import { disambiguateQuizIdentities } from './legacy-cards.ts';
import { getDeclaredColumn, getHeaderValue } from './file-headers.ts';
import { escapeUnclosedTags } from './html-tags.ts';
import { parseField } from './html-text.ts';
import { MAX_IMPORT_CARDS, type YieldWithProgress } from './limits.ts';
import { parseMarkdownSide } from './markdown/side-markdown.ts';
import { type QuizRow, resolveQuizRows } from './quiz/quiz-rows.ts';
import { condenseWarnings, createMediaWarning, type ImportWarning } from './import-warning.ts';
import { dropBlankCells, containsCloze, type SourceRow } from './source-rows.ts';
import { isCustomSeparator } from './separator.ts';
import { parseExportedTags } from './anki-text-export.ts';
import { buildSideWarnings } from './side-warnings.ts';
import {
  type FindImage,
  parseGuessedHtmlSide,
  parseHtmlSide,
  unifyMarkup,
  parseExportedSide,
  parsePlainSide,
  type ParsedSide,
  stripClozes,
} from './sides.ts';
import { type CardTable, hasSheetHeader } from './card-table.ts';

/** Only its name tells whether a note type asks in both directions, and Anki translates the names. */
const REVERSED =
  /revers|invers|inverti|umgekehrt|gegenrichtung|beide richtungen|omgekeerd|omvän|odwr|obrácen|fordított|käänt|ters kart|обратн|зворот|反転|裏表|反向|翻转|翻轉|正反|역방향|반대/i;
const OPTIONAL =
  /optio|opci|opcj|opzion|facultat|facoltat|wahlweise|valfri|volitel|выбор|необ|任意|可选|可選|選用|선택/i;
const hasFormula = (text: string): boolean =>
  /\\\((?:[^\\]|\\[^()]){0,40000}\\\)|\\\[(?:[^\\]|\\[^[\]]){0,40000}\\\]|\[latex\]|\[\$\$?\]/.test(
    text.replaceAll('\\\\', ''),
  );

/** `columnsByType` has the columns of each note type. Resolves to `null` as soon as there are too many cards. */
export async function buildCardsFromRows(
  table: CardTable,
  columnsByType: ReadonlyMap<string, ColumnMapping>,
  findImage: FindImage,
  pause: YieldWithProgress,
): Promise<FileCards | null> {
  const cards: FileCard[] = [];
  const remarks: ImportWarning[] = [...table.remarks];
  const quizRows = resolveQuizRows(table, columnsByType);
  const reading = { table, findImage, quizRows, fields: listFieldColumns(table), guidColumn: findGuidColumn(table) };
  let count = 0;
  for (const [index, row] of table.rows.entries()) {
    if (index % 50 === 0) await pause(index / table.rows.length);
    const type = getNoteTypeName(table, row);
    const columns = columnsByType.get(type);
    const last = cards.at(-1);
    if (last && continuesAnswer(table, row)) {
      cards[cards.length - 1] = { ...last, text: withLine(last.text, row.cells[0]) };
      remarks.push({ row, kind: 'continued' });
      continue;
    }
    if (!columns) continue;
    // Releases up to 1.5.0 added such a line to the answer above it.
    if (last && row.originalLine)
      cards[cards.length - 1] = { ...last, formerText: withLine(last.text, row.originalLine) };
    const { card, remarks: own } = await readRow(row, type, columns, reading);
    remarks.push(...own);
    if (!card) continue;
    if (row.originalLine) remarks.push({ row, kind: 'otherSeparator' });
    cards.push(row.originalLine ? { ...card, formerIdentities: [`${type}\n${row.originalLine.trim()}`] } : card);
    count += listCardVariants(card.text).length;
    if (count > MAX_IMPORT_CARDS) return null;
  }
  return { cards: disambiguateQuizIdentities(cards), remarks: condenseWarnings(remarks) };
}

function withLine(text: CardText, line = ''): CardText {
  const added = text.markup === '' ? line.trimEnd() : plainTextToMarkdown(line.trimEnd());
  return { ...text, answer: text.answer ? `${text.answer}\n${added}` : added.trim() };
}

/** Quizlet does not quote an answer of several lines. Spreadsheets and Anki put a tab into every row. */
const continuesAnswer = (table: CardTable, { cells }: SourceRow): boolean =>
  (table.separator === '\t' ? !hasSheetHeader(table) : isCustomSeparator(table.separator)) &&
  !table.headers.isAnki &&
  cells.length === 1 &&
  !/^#|[?？]\s*$|\{\{c\d/.test(cells[0] ?? '');

/** What is the same for all rows of a table. */
interface Reading {
  readonly table: CardTable;
  readonly findImage: FindImage;
  readonly fields: readonly number[];
  readonly guidColumn: number;
  readonly quizRows: ReadonlyMap<SourceRow, QuizRow>;
}

/** The card of a row, if it gives one, and what the learner should know about the row. */
interface ReadRow {
  readonly card?: FileCard;
  readonly remarks: readonly ImportWarning[];
}

async function readRow(row: SourceRow, type: string, columns: ColumnMapping, reading: Reading): Promise<ReadRow> {
  const { table, fields, guidColumn } = reading;
  const guid = row.cells[guidColumn]?.trim() ?? '';
  // Quorum writes its own cards exactly, so nothing about them has to be guessed.
  const isOwn = guid.startsWith(OWN_CARD_GUID_PREFIX);
  const unread = reasonNotToRead(row, table, isOwn);
  if (unread) return { remarks: [{ row, kind: unread }] };
  const { cells, surplus } = withSurplus(table, row, columns);
  const quiz = reading.quizRows.get(row);
  const shown = quiz ? withSurplus(table, { ...row, cells: quiz.cells }, columns).cells : cells;
  const sides = await sidesOfRow(shown, columns, isOwn, reading);
  const whole = wordsOfSides(sides, isOwn, table.isHtml);
  const cellOf = (side: keyof ColumnMapping): string => shown[columns[side]] ?? '';
  const folds = isOwn ? null : await foldsOf(cellOf('question'), reading);
  const words = moveCollapsedToAnswer(whole, folds);
  const { prompt, answer } = words;
  const isCloze = listPromptVariants(prompt)[0] !== 'front';
  const isUnanswered = answer === '' && !isCloze;
  const emptySide = prompt === '' ? sides[0] : isUnanswered && sides[1];
  const lost = sides.flatMap((side) => side.lost);
  if (emptySide && emptySide.lost.length > 0) return { remarks: [createMediaWarning(row, 'onlyMedia', lost)] };
  if (prompt === '') return { remarks: [{ row, kind: 'noQuestion' }] };
  const isReversed = !isUnanswered && !isCloze && asksBothWays(type, cells[fields[2] ?? -1]);
  const tags = parseExportedTags(tagsOfRow(cells, columns, guid, table), guid);
  const text = { ...emptyCardText, ...words, isReversed, ...tags };
  const formerCells = row.formerCells ?? cells;
  const questions = [table.isMarkdown ? cells : formerCells, formerCells].map((each) => each[columns.question] ?? '');
  const card = { ...identitiesOf(guid, type, questions, whole.prompt, table), text };
  if (isUnanswered) return { remarks: [{ row, kind: 'noAnswer', card }] };
  const formerText = (await formerTextOf(row, columns, reading)) ?? (folds && whole);
  return {
    card: { row, ...card, ...(formerText && { formerText }) },
    remarks: [
      ...(surplus ? [surplus] : []),
      ...(quiz?.remarks ?? []),
      ...buildCollapsibleWarnings(row, folds, cellOf('answer'), whole, text),
      ...remarksOnCard(row, sides, { ...text, ...whole }, isOwn),
    ],
  };
}

/** Where nothing else is HTML, a fold that ends the question still is, but one within a sentence is its subject. */
async function foldsOf(cell: string, { table, findImage }: Reading): Promise<CollapsibleQuestion | null> {
  if (table.isHtml || table.isMarkdown) {
    return readCollapsibleQuestion(cell, (part) => sideOf(part, table, false, findImage));
  }
  if (table.isPlainText) return null;
  const folds = await readCollapsibleQuestion(cell, (part) => parseGuessedHtmlSide(part, findImage));
  return !folds || /<\/details>(?:\s|<\/\w+>)*$/i.test(cell.slice(-200))
    ? folds
    : { ...folds, folded: [], hasUnmovedCollapsible: true };
}

function wasMisread({ cells, formerCells }: SourceRow, { isMarkdown, isHtmlGuessed }: CardTable): boolean {
  if (formerCells) return !isMarkdown;
  return isHtmlGuessed && cells.some((cell) => escapeUnclosedTags(cell) !== cell);
}

async function formerTextOf(row: SourceRow, columns: ColumnMapping, reading: Reading): Promise<FileCard['formerText']> {
  const quiz = reading.quizRows.get(row);
  if (!quiz && !wasMisread(row, reading.table)) return undefined;
  const table = quiz ? reading.table : { ...reading.table, isHtmlGuessed: false };
  const { cells } = withSurplus(table, quiz ? row : { ...row, cells: row.formerCells ?? row.cells }, columns);
  const sides = await sidesOfRow(cells, quiz?.formerColumns ?? columns, false, { ...reading, table });
  return wordsOfSides(sides, false, table.isHtml);
}

function reasonNotToRead(
  { cells }: SourceRow,
  { hasNames, names }: CardTable,
  isOwn: boolean,
): ImportWarning['kind'] | null {
  if (hasNames && cells.every((cell, at) => cell.trim() === names[at])) return 'names';
  return !isOwn && cells.some((cell) => cell.includes('::image-occlusion:')) ? 'occlusion' : null;
}

/** The question, the answer, and whatever goes below the answer. */
async function sidesOfRow(
  cells: readonly string[],
  columns: ColumnMapping,
  isOwn: boolean,
  { table, findImage, fields }: Reading,
): Promise<readonly ParsedSide[]> {
  const others = fields.filter((column) => cells[column]?.trim() && !Object.values(columns).includes(column));
  const below = columns.remark === ALL_OTHER_COLUMNS ? others : [columns.remark];
  const sides: ParsedSide[] = [];
  for (const column of [columns.question, columns.answer, ...below]) {
    sides.push(await sideOf(cells[column] ?? '', table, isOwn, findImage));
  }
  return sides;
}

function wordsOfSides(
  sides: readonly ParsedSide[],
  isOwn: boolean,
  isHtml: boolean,
): Pick<CardText, 'markup' | 'prompt' | 'answer'> {
  const { markup, texts } = unifyMarkup(sides, isOwn);
  const [prompt = '', told = '', ...extras] = texts.map(({ text }) => text);
  const shown = isOwn ? told : plainAnswer(told, prompt, isHtml);
  return { markup, prompt, answer: dropBlankCells([shown, ...extras]).join('\n\n') };
}

/** An optional reverse card is asked only if the third field of its note is filled. */
const asksBothWays = (type: string, thirdField = ''): boolean =>
  REVERSED.test(type) && (!OPTIONAL.test(type) || thirdField.trim() !== '');

function tagsOfRow(cells: readonly string[], columns: ColumnMapping, guid: string, table: CardTable): string[] {
  const { headers } = table;
  // Quorum's own exports put all cards into one deck.
  const deck = guid.startsWith('quorum-')
    ? ''
    : cells[getDeclaredColumn(headers, 'deck')]?.trim() || getHeaderValue(headers, 'deck');
  const common = getHeaderValue(headers, 'tags').match(/[^\s,]+/g) ?? [];
  const own = tagsOf(cells[columns.tags] ?? '', table, columns.tags);
  return [...new Set([...common, ...own, ...dropBlankCells([deckNameToTag(deck)])])];
}

function remarksOnCard(
  row: SourceRow,
  sides: readonly ParsedSide[],
  text: CardText,
  isOwn: boolean,
): readonly ImportWarning[] {
  const remarks = buildSideWarnings(row, isOwn ? sides.map(({ plain, lost }) => ({ plain, lost })) : sides, text);
  const hasTypedFormula = text.markup === '' && [text.prompt, text.answer].some(hasFormula);
  return hasTypedFormula ? [...remarks, { row, kind: 'formula' }] : remarks;
}

async function sideOf(
  cell: string,
  { isHtml, isHtmlGuessed, isMarkdown }: CardTable,
  isOwn: boolean,
  findImage: FindImage,
): Promise<ParsedSide> {
  if (isMarkdown) return parseMarkdownSide(cell.trim(), findImage);
  if (!isHtml) return parsePlainSide(cell, false);
  if (isOwn) return parseExportedSide(cell, findImage);
  return isHtmlGuessed ? parseGuessedHtmlSide(cell, findImage) : parseHtmlSide(cell, findImage);
}

/** A row is known by its question as the releases have read it, without escapes, and not as its card shows it now. */
function identitiesOf(
  guid: string,
  type: string,
  [cell = '', formerCell = '']: readonly string[],
  prompt: string,
  table: CardTable,
): Pick<FileCard, 'identity' | 'hasId' | 'formerIdentities'> {
  if (guid.startsWith('quorum-')) return { identity: guid, hasId: true };
  const question = parseField(cell, table.isHtml).unescaped || prompt;
  // An earlier version of the file may have had no guids.
  if (guid !== '') {
    return { identity: guid, hasId: true, formerIdentities: [...new Set([`${type}\n${question}`, `\n${question}`])] };
  }
  const formerQuestions = [
    ...(formerCell.trim() === cell.trim() ? [] : [parseField(formerCell, table.isHtml).unescaped]),
    // Release 1.0.0d ended a cell of Markdown at an escaped bar.
    ...(table.isMarkdown && question.includes('|') ? [`${question.split('|')[0]}\\`] : []),
  ];
  const formerIdentities = formerQuestions.map((former) => `${type}\n${former}`);
  return { identity: `${type}\n${question}`, ...(formerIdentities.length > 0 && { formerIdentities }) };
}

/** A row with more cells than the others has an unquoted comma, most likely in its answer. */
function withSurplus({ separator, typicalColumnCount, headers }: CardTable, row: SourceRow, columns: ColumnMapping) {
  const { cells } = row;
  if (row.isJoined) return { cells, surplus: { row, kind: 'joined' } satisfies ImportWarning };
  const rest = dropBlankCells(cells.slice(typicalColumnCount));
  const isChosen = Object.values(columns).some((column) => column >= typicalColumnCount);
  if (rest.length === 0 || isChosen || separator === '\t' || getDeclaredColumn(headers, 'notetype') >= 0)
    return { cells };
  const last = typicalColumnCount - 1;
  if (last !== columns.answer && last !== columns.tags) {
    return { cells, surplus: { row, kind: 'cut', detail: rest.join(separator) } satisfies ImportWarning };
  }
  const joined = [...cells.slice(0, last), [cells[last], ...rest].join(separator)];
  return { cells: joined, surplus: { row, kind: 'joined' } satisfies ImportWarning };
}

/** An answer has no gaps. The back of an exported card may repeat its front, which our cards show by themselves. */
function plainAnswer(back: string, front: string, isHtml: boolean): string {
  const answer = stripClozes(back);
  const question = stripClozes(front);
  if (answer === question && containsCloze(front)) return '';
  return isHtml && answer.startsWith(`${question}\n`) ? answer.slice(question.length).trim() : answer;
}

/** Spaces separate tags. In a sheet, commas or semicolons may do that instead, and then "load balancing" is one tag. */
function tagsOf(cell: string, { headers, names }: CardTable, column: number): readonly string[] {
  const isTopic = findColumnRole(names[column] ?? '') === 'topic';
  const isList = column !== getDeclaredColumn(headers, 'tags') && (isTopic || /[,;]/.test(cell));
  return dropBlankCells(cell.split(isList ? /[,;]/ : /[\s,]/)).map((tag) => tag.trim().replaceAll(/\s+/g, '-'));
}
