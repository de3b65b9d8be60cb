/** Finds the cards in a file where each table row is a card. The heading above a table becomes its cards' tag. */
import { hasBothSideNames, type ColumnRole, findColumnRole } from '#optional/card-files/rules/table/column-names.ts';
import { MAX_IMPORT_COLUMNS } from '../limits.ts';
import { findLabelledColumns } from '#optional/card-files/rules/quiz/option-labels.ts';
import { findQuizLayout, type QuizLayout } from '#optional/card-files/rules/quiz/quiz-layout.ts';
import { findAnswerKeyColumns, parseOptionLabel } from '#optional/card-files/rules/quiz/quiz-names.ts';
import { type MarkdownBlock, type RawCard, takeBlocksUntil } from './block.ts';
import { splitOverflowingRow } from './row-cells.ts';
import { headingToTag } from './topics.ts';

/** Whether any table has columns named something like "Question" and "Answer", or is a quiz. */
export const hasTableOfCards = (blocks: readonly MarkdownBlock[]): boolean =>
  blocks.some(({ kind, cells }, index) => kind === 'head' && (hasBothSideNames(cells) || findQuiz(blocks, index)));

export function findTableCards(blocks: readonly MarkdownBlock[]): readonly RawCard[] {
  let topic = '';
  let parseRow: ((row: MarkdownBlock) => RawCard) | undefined;
  return blocks.flatMap((block, index): RawCard | [] => {
    if (block.level > 0) topic = headingToTag(block);
    if (block.kind === 'head') {
      parseRow = createRowParser(block.cells.slice(0, MAX_IMPORT_COLUMNS), topic, findQuiz(blocks, index));
    }
    return block.kind === 'row' && parseRow ? parseRow(block) : [];
  });
}

const MAX_SAMPLE_ROWS = 50;

/** Returns the layout of the table that starts at `headIndex`, if it has labelled options and a column that picks one. */
function findQuiz(blocks: readonly MarkdownBlock[], headIndex: number): QuizLayout | undefined {
  const names = blocks[headIndex]?.cells.slice(0, MAX_IMPORT_COLUMNS) ?? [];
  if (findLabelledColumns(names).length === 0) return undefined;
  // The delimiter row comes between the header row and the others.
  const rows = takeBlocksUntil(blocks.slice(headIndex + 2, headIndex + MAX_SAMPLE_ROWS), ({ kind }) => kind !== 'row');
  const layout = findQuizLayout(
    names,
    rows.map(({ cells }) => cells),
  );
  return layout?.isCertain ? layout : undefined;
}

/**
 * Returns a function that turns a row into a card. Any extra columns are added below the answer, each prefixed with its
 * name.
 */
function createRowParser(
  columnNames: readonly string[],
  topic: string,
  quiz?: QuizLayout,
): (row: MarkdownBlock) => RawCard {
  const roles = columnNames.map(findColumnRole);
  const findColumn = (...candidateRoles: ColumnRole[]): number | undefined =>
    candidateRoles.map((role) => roles.indexOf(role)).find((index) => index >= 0);
  const namedAnswerColumn = findColumn('answer', 'meaning');
  // Default to the first column. Use the second instead if the first is the answer, or if the first is something like
  // an ID and there are at least three columns.
  const questionColumn =
    quiz?.question ??
    findColumn('question', 'term') ??
    Number(namedAnswerColumn === 0 || (columnNames.length > 2 && roles[0] === 'other'));
  const answerColumn = quiz?.key ?? namedAnswerColumn ?? questionColumn + 1;
  const tagsColumn = findColumn('tags');
  // In a quiz, column "A" is the first option rather than the answer.
  const [mainColumn = answerColumn] = parseOptionLabel(columnNames[answerColumn] ?? '')
    ? findAnswerKeyColumns(columnNames)
    : [];
  return (row) => {
    const overflowingRow = splitOverflowingRow(row.words, row.cells.length);
    const cells = (overflowingRow ?? row).cells.slice(0, MAX_IMPORT_COLUMNS);
    const extraLines = cells.flatMap((cell, index) =>
      cell === '' || [questionColumn, mainColumn, tagsColumn].includes(index)
        ? []
        : `${columnNames[index]?.slice(0, 60) || index + 1}: ${cell}`,
    );
    return {
      blocks: [row],
      question: cells[questionColumn] ?? '',
      ...(overflowingRow && { isJoined: overflowingRow.isJoined }),
      answer: [cells[mainColumn] ?? '', ...extraLines].join('\n').trim(),
      tags: cells[tagsColumn ?? -1]?.match(/[^\s,#]+/g) ?? [],
      topic,
    };
  };
}
