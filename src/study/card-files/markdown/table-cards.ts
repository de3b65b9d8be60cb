/** Finds the cards of a file in which each row of a table is one. The heading above a table becomes its tag. */
import { hasBothSideNames, type ColumnRole, findColumnRole } from '../column-names.ts';
import { MAX_IMPORT_COLUMNS } from '../limits.ts';
import { findAnswerKeyColumns, parseOptionLabel } from '#study/card-files/quiz/quiz-names.ts';
import type { MarkdownBlock, RawCard } from './block.ts';
import { splitOverflowingRow } from './row-cells.ts';
import { headingToTag } from './topics.ts';

/** Whether some table calls its columns something like question and answer. */
export const hasTableOfCards = (blocks: readonly MarkdownBlock[]): boolean =>
  blocks.some(({ kind, cells }) => kind === 'head' && hasBothSideNames(cells));

export function findTableCards(blocks: readonly MarkdownBlock[]): readonly RawCard[] {
  let topic = '';
  let read: ((row: MarkdownBlock) => RawCard) | undefined;
  return blocks.flatMap((block): RawCard | [] => {
    if (block.level > 0) topic = headingToTag(block);
    if (block.kind === 'head') read = rowReader(block.cells.slice(0, MAX_IMPORT_COLUMNS), topic);
    return block.kind === 'row' && read ? read(block) : [];
  });
}

/** Any further column goes below the answer, after its name. */
function rowReader(names: readonly string[], topic: string): (row: MarkdownBlock) => RawCard {
  const roles = names.map(findColumnRole);
  const named = (...wanted: ColumnRole[]): number | undefined =>
    wanted.map((role) => roles.indexOf(role)).find((at) => at >= 0);
  const told = named('answer', 'meaning');
  const asked = named('question', 'term') ?? Number(told === 0 || (names.length > 2 && roles[0] === 'other'));
  const answerAt = told ?? asked + 1;
  const tagsAt = named('tags');
  // In a quiz, column "A" is the first option, which releases up to 1.5.0 took for the answer.
  const keyAt = parseOptionLabel(names[answerAt] ?? '') ? findAnswerKeyColumns(names)[0] : undefined;
  return (row) => {
    const wide = splitOverflowingRow(row.words, row.cells.length);
    const cells = (wide ?? row).cells.slice(0, MAX_IMPORT_COLUMNS);
    const answerFrom = (column: number): string => {
      const further = cells.flatMap((cell, at) =>
        cell === '' || [asked, column, tagsAt].includes(at) ? [] : `${names[at]?.slice(0, 60) || at + 1}: ${cell}`,
      );
      return [cells[column] ?? '', ...further].join('\n').trim();
    };
    return {
      blocks: [row],
      question: cells[asked] ?? '',
      ...(wide && { formerQuestion: row.cells[asked] ?? '', isJoined: wide.isJoined }),
      answer: answerFrom(keyAt ?? answerAt),
      ...(keyAt !== undefined && { formerAnswer: answerFrom(answerAt) }),
      tags: cells[tagsAt ?? -1]?.match(/[^\s,#]+/g) ?? [],
      topic,
    };
  };
}
