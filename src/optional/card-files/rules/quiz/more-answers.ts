/** Finds columns that name options although they aren't part of the answer key, such as "Also correct" or "My answer". */
import {
  type ColumnAnswers,
  type ColumnQuestion,
  getColumnLabel,
  getQuestionId,
} from '#optional/card-files/rules/table/column-question.ts';
import type { CardTable } from '#optional/card-files/rules/table/card-table.ts';
import { findColumnRole } from '#optional/card-files/rules/table/column-names.ts';
import { solveQuiz } from './correct-options.ts';
import { hasOwnFlags, type QuizItem } from './quiz-item.ts';

export interface ExtendedItems {
  /** Each row's item, with a key that includes the columns that the learner has confirmed. */
  readonly items: readonly (QuizItem | undefined)[];
  readonly addedColumns: readonly number[];
  readonly questions: readonly ColumnQuestion[];
}

const MAX_SAMPLE_ROWS = 200;

export function addMoreAnswers(
  { rows, names }: CardTable,
  unusedColumns: readonly number[],
  answers: ColumnAnswers | undefined,
): ExtendedItems {
  const extendKey = (item: QuizItem, cells: readonly string[]): QuizItem => ({
    ...item,
    key: [...new Set([...item.key, ...cells.map((cell) => cell.trim())])].filter(Boolean),
  });
  const candidates = unusedColumns.flatMap((column) => {
    if ((findColumnRole(names[column] ?? '') ?? 'answer') !== 'answer') return [];
    const filledRows = rows.filter(({ quiz, cells }) => quiz && !hasOwnFlags(quiz) && cells[column]?.trim());
    const sample = filledRows
      .slice(0, MAX_SAMPLE_ROWS)
      .flatMap(({ quiz, cells }) => (quiz ? { quiz, cell: cells[column] ?? '' } : []));
    if (sample.length === 0) return [];
    const items = sample.map(({ quiz, cell }) => extendKey(quiz, [cell]));
    const before = solveQuiz(sample.map(({ quiz }) => quiz));
    const after = solveQuiz(items);
    const gains = sample.map(({ quiz }, index) => {
      const [solution] = after.getSolutions(items[index] ?? quiz);
      return (solution?.options.length ?? Number.NaN) - (before.getSolutions(quiz)[0]?.options.length ?? 0);
    });
    // A column with a number in every row is more likely to be a difficulty or points.
    const isScore = filledRows.length === rows.length && sample.every(({ cell }) => /^\s*\d+\s*$/.test(cell));
    const example = sample[gains.findIndex((gain) => gain > 0)]?.cell;
    if (example === undefined || isScore || gains.some(Number.isNaN)) return [];
    const question = { kind: 'moreAnswers', column: getColumnLabel(names, column), example, values: [] } as const;
    return { column, question, isAdded: answers?.get(getQuestionId(question)) === 'yes' };
  });
  const addedColumns = candidates.filter(({ isAdded }) => isAdded).map(({ column }) => column);
  const items = rows.map(({ quiz, cells }) =>
    quiz && !hasOwnFlags(quiz) && addedColumns.length > 0
      ? extendKey(
          quiz,
          addedColumns.map((column) => cells[column] ?? ''),
        )
      : quiz,
  );
  return { items, addedColumns, questions: candidates.map(({ question }) => question) };
}
