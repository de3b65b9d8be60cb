/** A question about a column that we can't read without guessing. The import waits for the learner's answer. */

export interface ColumnQuestion {
  /**
   * - `mark`: which of `values` marks a correct option? The answer is one of them, or '' for none.
   * - `notation`: which of `values`, each an `AnswerKeyNotation`, is the answer key written in?
   * - `answerText`: is a key that matches no option the answer itself?
   * - `moreAnswers`: does this column, besides the answer key, name correct options too?
   * - `extraCells`: are the cells after the last column part of the answer?
   *
   * The last three have no `values`, and their answer is 'yes' or 'no'.
   */
  readonly kind: 'mark' | 'notation' | 'answerText' | 'moreAnswers' | 'extraCells';
  /** The column's name, or its number if it has none. */
  readonly column: string;
  /** What the column contains in one of the rows in question. */
  readonly example: string;
  readonly values: readonly string[];
}

/** The learner's answers, by `getQuestionId`. */
export type ColumnAnswers = ReadonlyMap<string, string>;

/** A Markdown file's tables share a question if it would have the same answers. */
export const getQuestionId = ({ kind, column, values }: ColumnQuestion): string => [kind, column, ...values].join('\n');

export const getColumnLabel = (names: readonly string[], column: number): string => names[column] || String(column + 1);
