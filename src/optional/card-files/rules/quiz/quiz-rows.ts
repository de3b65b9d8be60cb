/**
 * Rewrites the rows of a multiple-choice table as ordinary cards: the options go below the question, and the answer is
 * the text of the correct option.
 */
import { looksLikeQuestion } from '#optional/card-files/rules/table/column-names.ts';
import type { SideColumns } from '#optional/card-files/rules/table/side-names.ts';
import type { ImportWarning } from '../import-warning.ts';
import { dropBlankCells, type SourceRow } from '#optional/card-files/rules/table/source-rows.ts';
import type { CardTable, TableChoices } from '#optional/card-files/rules/table/card-table.ts';
import {
  type ColumnQuestion,
  getColumnLabel,
  getQuestionId,
} from '#optional/card-files/rules/table/column-question.ts';
import { solveQuiz } from './correct-options.ts';
import type { AnswerKeyNotation, QuizSolution } from './key-readings.ts';
import { formatOptionLines } from './option-labels.ts';
import { addCorrectOptions, listKeyValues, type QuizItem } from './quiz-item.ts';

export interface QuizRow {
  /** The row's cells, with the question and the answer rewritten. */
  readonly cells: readonly string[];
  /** False for an open-ended question. */
  readonly hasOptions: boolean;
  /** If no option is correct, an explanation mustn't take the answer's place. */
  readonly lacksCorrectOption: boolean;
  readonly warning?: Omit<ImportWarning, 'row'> | undefined;
}

export interface QuizRowColumns extends SideColumns {
  /** Whether the learner picked the answer column, which then overrides anything else that the file says. */
  readonly isAnswerChosen: boolean;
  /** The other places to look for an open-ended question's answer, in order. */
  readonly otherAnswers: readonly number[];
}

export interface ResolvedRows {
  /** The rewritten cells for each quiz row, and for each other row whose answer is in another column. */
  readonly quizRows: ReadonlyMap<SourceRow, QuizRow>;
  readonly questions: readonly ColumnQuestion[];
}

/** `rowItems` has an entry for each of the table's rows. */
export function resolveQuizRows(
  table: CardTable,
  rowItems: readonly (QuizItem | undefined)[],
  columns: QuizRowColumns,
  { columnAnswers, hidesOptions }: TableChoices,
): ResolvedRows {
  const quizRows = new Map<SourceRow, QuizRow>();
  const items = rowItems.map((item, index) => {
    if (!item || !columns.isAnswerChosen) return item;
    const key = [table.rows[index]?.cells[columns.answer]?.trim() ?? ''];
    return { options: item.options, key, keyName: getColumnLabel(table.names, columns.answer) };
  });
  const listedItems = items.filter((item) => item !== undefined);
  const { getSolutions, questions } = solveQuiz(listedItems, columnAnswers);
  // A key that matches no option may be the answer itself, or mark the correct options in a way that we don't know.
  const unsolvedItems = columns.isAnswerChosen ? [] : listedItems.filter((item) => getSolutions(item).length === 0);
  const textQuestion = askAboutAnswerText(unsolvedItems);
  const isKeyText = textQuestion && columnAnswers?.get(getQuestionId(textQuestion)) === 'yes';
  // If the file only lists the wrong options, a card with just those would have no right choice.
  const omitsCorrectOptions = isKeyText && unsolvedItems.length === listedItems.length;
  const findImpliedItem = createImpliedItemFinder(table, columns);
  const lineBreak = table.isHtml && !table.isMarkdown ? '<br>' : '\n';
  for (const [index, row] of table.rows.entries()) {
    const { [columns.question]: question = '', [columns.answer]: answer = '' } = row.cells;
    const item = items[index];
    const solutions = item ? getSolutions(item) : [];
    const rewrite = (newAnswer: string, shownItem?: QuizItem, warning?: QuizRow['warning']): void => {
      const prompt = shownItem && !hidesOptions ? appendOptions(question, shownItem, lineBreak) : question;
      const cells = Object.assign([...row.cells], { [columns.question]: prompt, [columns.answer]: newAnswer });
      quizRows.set(row, {
        cells,
        hasOptions: shownItem !== undefined,
        lacksCorrectOption: shownItem !== undefined && newAnswer === '',
        warning,
      });
    };
    const impliedItem = item ? undefined : findImpliedItem(question, answer);
    if (item && (!columns.isAnswerChosen || solutions.length > 0)) {
      const lines = isKeyText && solutions.length === 0 ? listKeyValues(item) : listAnswerLines(solutions, item);
      const shownItem = omitsCorrectOptions ? addCorrectOptions(item) : item;
      rewrite(lines.join(lineBreak), shownItem, findQuizWarning(item, solutions));
    } else if (impliedItem) {
      rewrite(answer, impliedItem);
    } else if (listedItems.length > 0 && answer.trim() === '') {
      rewrite(dropBlankCells(columns.otherAnswers.map((column) => row.cells[column] ?? ''))[0] ?? '');
    }
  }
  return { quizRows, questions: textQuestion ? [...questions, textQuestion] : questions };
}

function askAboutAnswerText(items: readonly QuizItem[]): ColumnQuestion | undefined {
  const item = items.find((candidate) => listKeyValues(candidate).length > 0);
  return item && { kind: 'answerText', column: item.keyName, example: formatKey(item), values: [] };
}

const MIN_ROWS_WITH_TWO_ANSWERS = 4;

/**
 * Returns a function that gives a statement the two options that its file leaves out, because it would otherwise read
 * as a fact. In any language, those are the answers of a table that only has two. Elsewhere, they're true and false.
 */
function createImpliedItemFinder(
  { rows, headers }: CardTable,
  columns: QuizRowColumns,
): (question: string, answer: string) => QuizItem | undefined {
  // An Anki note must give the same card as it does in a package.
  if (headers.isAnki) return () => undefined;
  const listDistinctCells = (column: number): readonly string[] => {
    const texts = dropBlankCells(rows.map(({ cells }) => cells[column]?.trim() ?? ''));
    return [...new Map(texts.map((text) => [text.toLowerCase(), text])).values()];
  };
  const answers = listDistinctCells(columns.answer);
  const hasTwoAnswers = answers.length === 2 && listDistinctCells(columns.question).length >= MIN_ROWS_WITH_TWO_ANSWERS;
  const isBoolean = (text: string): boolean => /^\s*(?:true|false)\s*$/i.test(text);
  const texts =
    hasTwoAnswers && !answers.every(isBoolean)
      ? answers.toSorted((a, b) => a.localeCompare(b, 'en'))
      : ['True', 'False'];
  const item = { options: texts.map((text) => ({ text })), key: [], keyName: '' };
  return (question, answer) => {
    // "True" can also be the translation of a single word.
    const isJudged = hasTwoAnswers
      ? answer.trim() !== ''
      : isBoolean(answer) && /\S\s+\S|\S{12}|\p{Lo}{5}/u.test(question);
    return isJudged && !looksLikeQuestion(question) ? item : undefined;
  };
}

/** Lists the options below the question, unless it already has a line for each of them. */
function appendOptions(question: string, { options }: QuizItem, lineBreak: string): string {
  const lines = question.split(lineBreak).slice(1).map(stripMarker);
  const areListed = options.every(({ text }) => text === '' || lines.includes(stripMarker(text)));
  const isOpenEnded = options.filter(({ text }) => text !== '').length < 2;
  return areListed || isOpenEnded || question.trim() === ''
    ? question
    : [question.trimEnd(), '', ...formatOptionLines(options)].join(lineBreak);
}

/** Removes a bullet, and a label such as "b)". */
const stripMarker = (line: string): string => line.trim().replace(/^(?:[-*•] +)?(?:\(?[\p{L}\d][.):] *)?/u, '');

const notationDescriptions: Readonly<Record<AnswerKeyNotation, string>> = {
  label: 'is the option’s label',
  text: 'is the answer itself',
  fromZero: 'counts from 0',
  fromOne: 'counts from 1',
  flags: 'has a flag for each option',
};

/** Returns the correct options, or each possibility if the key is ambiguous. */
const listAnswerLines = (solutions: readonly QuizSolution[], item: QuizItem): readonly string[] =>
  solutions.flatMap(({ notation, options }) =>
    solutions.length === 1
      ? options.flatMap(({ text, explanation = '' }) => dropBlankCells([text, explanation]))
      : `${options.map(({ text }) => text).join(', ')} (if “${formatKey(item)}” ${notationDescriptions[notation]})`,
  );

const formatKey = (item: QuizItem): string => listKeyValues(item).join(', ');

function findQuizWarning(item: QuizItem, solutions: readonly QuizSolution[]): QuizRow['warning'] {
  if (solutions.length > 1) return { kind: 'ambiguousOption', detail: formatKey(item) };
  return solutions[0]?.options[0] ? undefined : { kind: 'unknownOption', detail: formatKey(item) };
}
