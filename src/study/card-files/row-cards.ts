/** Makes cards from the rows of a table, and a remark for everything that it leaves out. */
import { markdownOfPlain } from '#content/own-cards/markdown-escapes.ts';
import { guidPrefix } from '#content/own-cards/own-card-id.ts';
import { type CardText, emptyCardText, partsOfPrompt, partsOfText } from '#content/own-cards/own-card.ts';
import { tagOfDeck } from './anki/anki-collection.ts';
import { roleOf } from './column-names.ts';
import { ALL_OTHERS, type Columns, fieldsOf, guidColumnOf, noteTypeOf } from './columns.ts';
import type { FileCard, FileCards } from './file-card.ts';
import { type FoldedQuestion, foldRemarks, readFoldedQuestion, withFoldsMoved } from './collapsible-question.ts';
import { withRepeatsApart } from './legacy-cards.ts';
import { columnOf, headerOf } from './file-headers.ts';
import { withLoneTagsEscaped } from './html-tags.ts';
import { readField } from './html-text.ts';
import { MOST_CARDS, type Pause } from './limits.ts';
import { markdownSide } from './markdown/side-markdown.ts';
import { type QuizRow, quizRowsOf } from './quiz/quiz-rows.ts';
import { condensed, mediaRemark, type Remark } from './import-warning.ts';
import { filledCells, hasGap, type Row } from './source-rows.ts';
import { isCustomSeparator } from './separator.ts';
import { readSharedTags } from './anki-text-export.ts';
import { remarksOnSides } from './side-warnings.ts';
import {
  type FindImage,
  guessedHtmlSide,
  htmlSide,
  inOneMarkup,
  ownSide,
  plainSide,
  type Side,
  withoutGaps,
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
export async function readCards(
  table: CardTable,
  columnsByType: ReadonlyMap<string, Columns>,
  findImage: FindImage,
  pause: Pause,
): Promise<FileCards | null> {
  const cards: FileCard[] = [];
  const remarks: Remark[] = [...table.remarks];
  const quizRows = quizRowsOf(table, columnsByType);
  const reading = { table, findImage, quizRows, fields: fieldsOf(table), guidColumn: guidColumnOf(table) };
  let count = 0;
  for (const [index, row] of table.rows.entries()) {
    if (index % 50 === 0) await pause(index / table.rows.length);
    const type = noteTypeOf(table, row);
    const columns = columnsByType.get(type);
    const last = cards.at(-1);
    if (last && continuesAnswer(table, row)) {
      cards[cards.length - 1] = { ...last, text: withLine(last.text, row.cells[0]) };
      remarks.push({ row, kind: 'continued' });
      continue;
    }
    if (!columns) continue;
    // Releases up to 1.5.0 added such a line to the answer above it.
    if (last && row.unsplit) cards[cards.length - 1] = { ...last, formerText: withLine(last.text, row.unsplit) };
    const { card, remarks: own } = await readRow(row, type, columns, reading);
    remarks.push(...own);
    if (!card) continue;
    if (row.unsplit) remarks.push({ row, kind: 'otherSeparator' });
    cards.push(row.unsplit ? { ...card, formerIdentities: [`${type}\n${row.unsplit.trim()}`] } : card);
    count += partsOfText(card.text).length;
    if (count > MOST_CARDS) return null;
  }
  return { cards: withRepeatsApart(cards), remarks: condensed(remarks) };
}

function withLine(text: CardText, line = ''): CardText {
  const added = text.markup === '' ? line.trimEnd() : markdownOfPlain(line.trimEnd());
  return { ...text, answer: text.answer ? `${text.answer}\n${added}` : added.trim() };
}

/** Quizlet does not quote an answer of several lines. Spreadsheets and Anki put a tab into every row. */
const continuesAnswer = (table: CardTable, { cells }: Row): boolean =>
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
  readonly quizRows: ReadonlyMap<Row, QuizRow>;
}

/** The card of a row, if it gives one, and what the learner should know about the row. */
interface ReadRow {
  readonly card?: FileCard;
  readonly remarks: readonly Remark[];
}

async function readRow(row: Row, type: string, columns: Columns, reading: Reading): Promise<ReadRow> {
  const { table, fields, guidColumn } = reading;
  const guid = row.cells[guidColumn]?.trim() ?? '';
  // Quorum writes its own cards exactly, so nothing about them has to be guessed.
  const isOwn = guid.startsWith(guidPrefix);
  const unread = reasonNotToRead(row, table, isOwn);
  if (unread) return { remarks: [{ row, kind: unread }] };
  const { cells, surplus } = withSurplus(table, row, columns);
  const quiz = reading.quizRows.get(row);
  const shown = quiz ? withSurplus(table, { ...row, cells: quiz.cells }, columns).cells : cells;
  const sides = await sidesOfRow(shown, columns, isOwn, reading);
  const whole = wordsOfSides(sides, isOwn, table.isHtml);
  const cellOf = (side: keyof Columns): string => shown[columns[side]] ?? '';
  const folds = isOwn ? null : await foldsOf(cellOf('question'), reading);
  const words = withFoldsMoved(whole, folds);
  const { prompt, answer } = words;
  const isCloze = partsOfPrompt(prompt)[0] !== 'front';
  const isUnanswered = answer === '' && !isCloze;
  const emptySide = prompt === '' ? sides[0] : isUnanswered && sides[1];
  const lost = sides.flatMap((side) => side.lost);
  if (emptySide && emptySide.lost.length > 0) return { remarks: [mediaRemark(row, 'onlyMedia', lost)] };
  if (prompt === '') return { remarks: [{ row, kind: 'noQuestion' }] };
  const isReversed = !isUnanswered && !isCloze && asksBothWays(type, cells[fields[2] ?? -1]);
  const tags = readSharedTags(tagsOfRow(cells, columns, guid, table), guid);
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
      ...foldRemarks(row, folds, cellOf('answer'), whole, text),
      ...remarksOnCard(row, sides, { ...text, ...whole }, isOwn),
    ],
  };
}

/** Where nothing else is HTML, a fold that ends the question still is, but one within a sentence is its subject. */
async function foldsOf(cell: string, { table, findImage }: Reading): Promise<FoldedQuestion | null> {
  if (table.isHtml || table.isMarkdown) {
    return readFoldedQuestion(cell, (part) => sideOf(part, table, false, findImage));
  }
  if (table.isPlainText) return null;
  const folds = await readFoldedQuestion(cell, (part) => guessedHtmlSide(part, findImage));
  return !folds || /<\/details>(?:\s|<\/\w+>)*$/i.test(cell.slice(-200))
    ? folds
    : { ...folds, folded: [], hasFoldLeft: true };
}

function wasMisread({ cells, formerCells }: Row, { isMarkdown, isHtmlGuessed }: CardTable): boolean {
  if (formerCells) return !isMarkdown;
  return isHtmlGuessed && cells.some((cell) => withLoneTagsEscaped(cell) !== cell);
}

async function formerTextOf(row: Row, columns: Columns, reading: Reading): Promise<FileCard['formerText']> {
  const quiz = reading.quizRows.get(row);
  if (!quiz && !wasMisread(row, reading.table)) return undefined;
  const table = quiz ? reading.table : { ...reading.table, isHtmlGuessed: false };
  const { cells } = withSurplus(table, quiz ? row : { ...row, cells: row.formerCells ?? row.cells }, columns);
  const sides = await sidesOfRow(cells, quiz?.formerColumns ?? columns, false, { ...reading, table });
  return wordsOfSides(sides, false, table.isHtml);
}

function reasonNotToRead({ cells }: Row, { hasNames, names }: CardTable, isOwn: boolean): Remark['kind'] | null {
  if (hasNames && cells.every((cell, at) => cell.trim() === names[at])) return 'names';
  return !isOwn && cells.some((cell) => cell.includes('::image-occlusion:')) ? 'occlusion' : null;
}

/** The question, the answer, and whatever goes below the answer. */
async function sidesOfRow(
  cells: readonly string[],
  columns: Columns,
  isOwn: boolean,
  { table, findImage, fields }: Reading,
): Promise<readonly Side[]> {
  const others = fields.filter((column) => cells[column]?.trim() && !Object.values(columns).includes(column));
  const below = columns.remark === ALL_OTHERS ? others : [columns.remark];
  const sides: Side[] = [];
  for (const column of [columns.question, columns.answer, ...below]) {
    sides.push(await sideOf(cells[column] ?? '', table, isOwn, findImage));
  }
  return sides;
}

function wordsOfSides(
  sides: readonly Side[],
  isOwn: boolean,
  isHtml: boolean,
): Pick<CardText, 'markup' | 'prompt' | 'answer'> {
  const { markup, texts } = inOneMarkup(sides, isOwn);
  const [prompt = '', told = '', ...extras] = texts.map(({ text }) => text);
  const shown = isOwn ? told : plainAnswer(told, prompt, isHtml);
  return { markup, prompt, answer: filledCells([shown, ...extras]).join('\n\n') };
}

/** An optional reverse card is asked only if the third field of its note is filled. */
const asksBothWays = (type: string, thirdField = ''): boolean =>
  REVERSED.test(type) && (!OPTIONAL.test(type) || thirdField.trim() !== '');

function tagsOfRow(cells: readonly string[], columns: Columns, guid: string, table: CardTable): string[] {
  const { headers } = table;
  // Quorum's own exports put all cards into one deck.
  const deck = guid.startsWith('quorum-') ? '' : cells[columnOf(headers, 'deck')]?.trim() || headerOf(headers, 'deck');
  const common = headerOf(headers, 'tags').match(/[^\s,]+/g) ?? [];
  const own = tagsOf(cells[columns.tags] ?? '', table, columns.tags);
  return [...new Set([...common, ...own, ...filledCells([tagOfDeck(deck)])])];
}

function remarksOnCard(row: Row, sides: readonly Side[], text: CardText, isOwn: boolean): readonly Remark[] {
  const remarks = remarksOnSides(row, isOwn ? sides.map(({ plain, lost }) => ({ plain, lost })) : sides, text);
  const hasTypedFormula = text.markup === '' && [text.prompt, text.answer].some(hasFormula);
  return hasTypedFormula ? [...remarks, { row, kind: 'formula' }] : remarks;
}

async function sideOf(
  cell: string,
  { isHtml, isHtmlGuessed, isMarkdown }: CardTable,
  isOwn: boolean,
  findImage: FindImage,
): Promise<Side> {
  if (isMarkdown) return markdownSide(cell.trim(), findImage);
  if (!isHtml) return plainSide(cell, false);
  if (isOwn) return ownSide(cell, findImage);
  return isHtmlGuessed ? guessedHtmlSide(cell, findImage) : htmlSide(cell, findImage);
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
  const question = readField(cell, table.isHtml).unescaped || prompt;
  // An earlier version of the file may have had no guids.
  if (guid !== '') {
    return { identity: guid, hasId: true, formerIdentities: [...new Set([`${type}\n${question}`, `\n${question}`])] };
  }
  const formerQuestions = [
    ...(formerCell.trim() === cell.trim() ? [] : [readField(formerCell, table.isHtml).unescaped]),
    // Release 1.0.0d ended a cell of Markdown at an escaped bar.
    ...(table.isMarkdown && question.includes('|') ? [`${question.split('|')[0]}\\`] : []),
  ];
  const formerIdentities = formerQuestions.map((former) => `${type}\n${former}`);
  return { identity: `${type}\n${question}`, ...(formerIdentities.length > 0 && { formerIdentities }) };
}

/** A row with more cells than the others has an unquoted comma, most likely in its answer. */
function withSurplus({ separator, usualWidth, headers }: CardTable, row: Row, columns: Columns) {
  const { cells } = row;
  if (row.isJoined) return { cells, surplus: { row, kind: 'joined' } satisfies Remark };
  const rest = filledCells(cells.slice(usualWidth));
  const isChosen = Object.values(columns).some((column) => column >= usualWidth);
  if (rest.length === 0 || isChosen || separator === '\t' || columnOf(headers, 'notetype') >= 0) return { cells };
  const last = usualWidth - 1;
  if (last !== columns.answer && last !== columns.tags) {
    return { cells, surplus: { row, kind: 'cut', detail: rest.join(separator) } satisfies Remark };
  }
  const joined = [...cells.slice(0, last), [cells[last], ...rest].join(separator)];
  return { cells: joined, surplus: { row, kind: 'joined' } satisfies Remark };
}

/** An answer has no gaps. The back of an exported card may repeat its front, which our cards show by themselves. */
function plainAnswer(back: string, front: string, isHtml: boolean): string {
  const answer = withoutGaps(back);
  const question = withoutGaps(front);
  if (answer === question && hasGap(front)) return '';
  return isHtml && answer.startsWith(`${question}\n`) ? answer.slice(question.length).trim() : answer;
}

/** Spaces separate tags. In a sheet, commas or semicolons may do that instead, and then "load balancing" is one tag. */
function tagsOf(cell: string, { headers, names }: CardTable, column: number): readonly string[] {
  const isTopic = roleOf(names[column] ?? '') === 'topic';
  const isList = column !== columnOf(headers, 'tags') && (isTopic || /[,;]/.test(cell));
  return filledCells(cell.split(isList ? /[,;]/ : /[\s,]/)).map((tag) => tag.trim().replaceAll(/\s+/g, '-'));
}
