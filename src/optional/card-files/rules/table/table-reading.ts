/**
 * Decides what a table's columns mean, whether it came from a sheet, JSON or Markdown, and resolves any answer keys. It
 * reports every guess, so that the preview can offer to undo it.
 */
import { findAnswerKeyColumns } from '#optional/card-files/rules/quiz/quiz-names.ts';
import { addMoreAnswers } from '#optional/card-files/rules/quiz/more-answers.ts';
import type { QuizItem } from '#optional/card-files/rules/quiz/quiz-item.ts';
import type { ColumnQuestion } from './column-question.ts';
import { type QuizRow, type ResolvedRows, resolveQuizRows } from '#optional/card-files/rules/quiz/quiz-rows.ts';
import type { CardTable, TableChoices } from './card-table.ts';
import {
  type ColumnMapping,
  findUnusedColumns,
  guessColumns,
  guessPlainColumns,
  looksSwapped,
  sampleRowsByNoteType,
} from './columns.ts';
import type { SourceRow } from './source-rows.ts';

export interface ReadingChoices extends TableChoices {
  /** The column mapping for each note type. */
  readonly columns?: ReadonlyMap<string, ColumnMapping>;
  /** Whether the sides stay in the file's order, even if they seem to be the other way round. */
  readonly keepsSides?: boolean;
  /** Whether to ignore a column without a name that looks like tags. */
  readonly ignoresTags?: boolean;
  /** Set by the import rather than the learner, if the cards would otherwise be the reverse of a deck's. */
  readonly isReversed?: boolean;
}

/** Our guesses about a table's format, which the learner can correct. */
export interface TableGuesses {
  readonly table: Omit<CardTable, 'rows' | 'remarks'>;
  /** The first few rows of each note type. */
  readonly samples: ReadonlyMap<string, readonly SourceRow[]>;
  /** The column mapping for each note type. */
  readonly columns: ReadonlyMap<string, ColumnMapping>;
  /** The columns that have text but no role. */
  readonly unused: readonly number[];
  /** What the learner has to tell us about the columns, including whatever they've already answered. */
  readonly questions: readonly ColumnQuestion[];
  /** Whether any row is a multiple-choice or true-or-false question. */
  readonly hasOptions: boolean;
  /** Why the sides were swapped, if they were: the answers look like `questions`, or the cards reverse a `deck`. */
  readonly swapReason: 'questions' | 'deck' | undefined;
}

export interface TableReading {
  readonly guesses: TableGuesses;
  readonly quizRows: ReadonlyMap<SourceRow, QuizRow>;
}

export function interpretTable(table: CardTable, choices: ReadingChoices): TableReading {
  const samples = sampleRowsByNoteType(table);
  const columns = new Map<string, ColumnMapping>();
  let swapReason: TableGuesses['swapReason'];
  for (const [noteType, sample] of samples) {
    const chosenColumns = choices.columns?.get(noteType);
    const mapping = chosenColumns ?? guessColumns(table, sample, choices.ignoresTags);
    const canSwap = !chosenColumns && !choices.keepsSides && mapping.answer >= 0 && !sample.some(({ quiz }) => quiz);
    const isSwapped = canSwap && looksSwapped(table, sample, mapping) !== (choices.isReversed ?? false);
    if (isSwapped) swapReason = choices.isReversed ? 'deck' : 'questions';
    columns.set(noteType, isSwapped ? { ...mapping, question: mapping.answer, answer: mapping.question } : mapping);
  }
  const spareColumns = findUnusedColumns(table, columns);
  const extraColumns = [...table.names.keys()].slice(table.typicalColumnCount);
  const moreAnswers = addMoreAnswers(table, [...new Set([...spareColumns, ...extraColumns])], choices.columnAnswers);
  const { quizRows, questions: keyQuestions } = findQuizRows(table, moreAnswers.items, samples, columns, choices);
  const questions = [table.extraCellsQuestion ?? [], keyQuestions, moreAnswers.questions].flat();
  const typicalColumnCount = Math.max(
    table.typicalColumnCount,
    ...moreAnswers.addedColumns.map((column) => column + 1),
  );
  const { rows: _rows, remarks: _remarks, ...format } = { ...table, typicalColumnCount };
  const hasOptions = [...quizRows.values()].some((row) => row.hasOptions);
  const unused = spareColumns.filter((column) => !moreAnswers.addedColumns.includes(column));
  return { quizRows, guesses: { table: format, samples, columns, unused, questions, hasOptions, swapReason } };
}

/** A quiz has no note types, so this only uses the first mapping. */
function findQuizRows(
  table: CardTable,
  items: readonly (QuizItem | undefined)[],
  [firstSample]: TableGuesses['samples'],
  [firstMapping]: TableGuesses['columns'],
  choices: ReadingChoices,
): ResolvedRows {
  const sample = firstSample?.[1] ?? [];
  const { question = -1, answer = -1 } = firstMapping?.[1] ?? {};
  if (answer < 0) return { quizRows: new Map(), questions: [] };
  const isAnswerChosen = choices.columns !== undefined && answer !== guessColumns(table, sample).answer;
  const hasOtherAnswers = !isAnswerChosen && table.rows.some(({ quiz }) => quiz);
  const otherAnswers = hasOtherAnswers
    ? [...findAnswerKeyColumns(table.names), guessPlainColumns(table, sample).answer]
    : [];
  return resolveQuizRows(table, items, { question, answer, isAnswerChosen, otherAnswers }, choices);
}
