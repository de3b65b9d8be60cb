/** Rewrites the rows of a multiple-choice table as ordinary cards, whose answer is the text of the correct option. */
import {
  type ColumnMapping,
  guessColumns,
  guessPlainColumns,
  sampleRowsByNoteType,
} from '#optional/card-files/rules/table/columns.ts';
import type { ImportWarning } from '../import-warning.ts';
import { dropBlankCells, type SourceRow } from '#optional/card-files/rules/table/source-rows.ts';
import type { CardTable } from '#optional/card-files/rules/table/card-table.ts';
import { type AnswerKeyNotation, type QuizSolution, createQuizSolver } from './correct-options.ts';
import type { QuizItem } from './quiz-item.ts';
import { findAnswerKeyColumns } from './quiz-names.ts';

export interface QuizRow {
  /** The row's cells, with the answer and possibly the question rewritten. */
  readonly cells: readonly string[];
  /** The warnings about this row. */
  readonly remarks: readonly ImportWarning[];
}

/**
 * Returns the rewritten cells for each multiple-choice row, and for each other row whose answer cell is blank. The map
 * is empty if the table has no multiple-choice rows. Only the first column mapping in `columnsByType` is used.
 */
export function resolveQuizRows(
  table: CardTable,
  columnsByType: ReadonlyMap<string, ColumnMapping>,
): ReadonlyMap<SourceRow, QuizRow> {
  const quizRows = new Map<SourceRow, QuizRow>();
  const [[noteType, columns] = ['', undefined]] = columnsByType;
  if (!columns || columns.answer < 0 || !table.rows.some(({ quiz }) => quiz)) return quizRows;
  const sample = sampleRowsByNoteType(table).get(noteType) ?? [];
  // False if the learner has picked a different answer column.
  const isAnswerColumnGuessed = columns.answer === guessColumns(table, sample).answer;
  const items = table.rows.map(({ quiz, cells }) =>
    quiz && !isAnswerColumnGuessed ? replaceAnswerKey(quiz, cells[columns.answer] ?? '') : quiz,
  );
  const solve = createQuizSolver(
    items.filter((item) => item !== undefined),
    table.notation,
  );
  // The places to look for an open-ended question's answer, in order.
  const fallbackAnswerColumns = [
    columns.answer,
    ...(isAnswerColumnGuessed ? [...findAnswerKeyColumns(table.names), guessPlainColumns(table, sample).answer] : []),
  ];
  for (const [index, row] of table.rows.entries()) {
    const item = items[index];
    const cells = [...row.cells];
    const solutions = item ? solve(item) : [];
    if (item && (isAnswerColumnGuessed || solutions.length > 0)) {
      const sides = buildSides(cells[columns.question] ?? '', item, solutions, table.isHtml ? '<br>' : '\n');
      [cells[columns.question], cells[columns.answer]] = sides;
      quizRows.set(row, { cells, remarks: [createQuizWarning(row, item, solutions)] });
    } else if (!cells[columns.answer]?.trim()) {
      // An open-ended question in a multiple-choice table has its answer in a different column.
      cells[columns.answer] = dropBlankCells(fallbackAnswerColumns.map((column) => cells[column] ?? ''))[0] ?? '';
      quizRows.set(row, { cells, remarks: [] });
    }
  }
  return quizRows;
}

/** The answer column that the learner chose overrides anything else that the file says. */
const replaceAnswerKey = ({ options }: QuizItem, cell: string): QuizItem => ({
  options: options.map((option) => ({ ...option, isCorrect: false })),
  key: dropBlankCells([cell.trim()]),
  keyIsPosition: false,
});

const notationDescriptions: Readonly<Record<AnswerKeyNotation, string>> = {
  label: 'is the option’s label',
  text: 'is the answer itself',
  fromZero: 'counts from 0',
  fromOne: 'counts from 1',
};

/** Matches a question that makes no sense without its options, such as "Which of the following…?" */
const ASKS_ABOUT_OPTIONS_PATTERN =
  /\bof (?:the following|these)\b|\bwhich (?:statement|option|one|(?:is|are) (?:true|false|correct|not))|all that apply|\bexcept\W*$/i;
/** Matches an answer that refers to other options, such as "All of the above" or "Both A and C". */
const REFERS_TO_OPTIONS_PATTERN =
  /\b(?:all|none|both|neither) of (?:the above|these|them)\b|^(?:both )?[a-d] and [b-e]\W*$/i;

/**
 * Returns the question and the answer. The question only lists the options if the card makes no sense without them. The
 * answer is the solutions if there are any, or else the raw answer key, or else all the options.
 */
function buildSides(
  question: string,
  item: QuizItem,
  solutions: readonly QuizSolution[],
  lineBreak: string,
): [string, string] {
  const optionTexts = dropBlankCells(item.options.map(({ text }) => text));
  const solutionLines = solutions.flatMap(({ notation, options }) =>
    solutions.length === 1
      ? options.flatMap(({ text, explanation = '' }) => dropBlankCells([text, explanation]))
      : `${options.map(({ text }) => text).join(', ')} (if “${item.key.join(', ')}” ${notationDescriptions[notation]})`,
  );
  const answerLines = [solutionLines, item.key].find(({ length }) => length > 0);
  if (!answerLines) return [question, optionTexts.join(lineBreak)];
  const needsOptions =
    ASKS_ABOUT_OPTIONS_PATTERN.test(question) || answerLines.some((line) => REFERS_TO_OPTIONS_PATTERN.test(line));
  const shouldListOptions =
    needsOptions && question.trim() !== '' && !optionTexts.every((text) => question.includes(text));
  return [shouldListOptions ? [question, '', ...optionTexts].join(lineBreak) : question, answerLines.join(lineBreak)];
}

function createQuizWarning(row: SourceRow, { key }: QuizItem, solutions: readonly QuizSolution[]): ImportWarning {
  if (solutions.length === 1) return { row, kind: 'options' };
  if (key.length === 0) return { row, kind: 'noCorrectOption' };
  return { row, kind: solutions.length === 0 ? 'unknownOption' : 'ambiguousOption', detail: key.join(', ') };
}
