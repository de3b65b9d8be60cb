/** Finds the cards in a file where each table row is a card. The heading above a table becomes its cards' tag. */
import { groupBy } from '#base/group-by.ts';
import { hasQuizNames } from '#optional/card-files/rules/quiz/quiz-names.ts';
import { buildCardTable } from '#optional/card-files/rules/table/card-table.ts';
import { hasBothSideNames } from '#optional/card-files/rules/table/column-names.ts';
import { parseTagCell } from '#optional/card-files/rules/table/columns.ts';
import type { SourceRow } from '#optional/card-files/rules/table/source-rows.ts';
import { interpretTable, type ReadingChoices } from '#optional/card-files/rules/table/table-reading.ts';
import { MAX_IMPORT_COLUMNS } from '../limits.ts';
import type { MarkdownBlock, RawCard } from './block.ts';
import { splitOverflowingRow } from './row-cells.ts';
import { headingToTag } from './topics.ts';

/** Whether the card's table has columns named something like "Question" and "Answer", or looks like a quiz. */
export const isFromTableOfCards = ({ guesses }: RawCard): boolean =>
  guesses !== undefined &&
  (hasBothSideNames(guesses.table.names) ||
    hasQuizNames(guesses.table.names) ||
    guesses.table.quizLayout !== undefined);

interface TableRow extends SourceRow {
  readonly block: MarkdownBlock;
  /** The cells of its table's header row. */
  readonly names: readonly string[];
  readonly topic: string;
}

/** Tables with the same header row are read as one, because a few rows may not show what their answer keys mean. */
export function findTableCards(blocks: readonly MarkdownBlock[], choices: ReadingChoices = {}): readonly RawCard[] {
  let topic = '';
  let names: readonly string[] = [];
  const rows = blocks.flatMap((block): TableRow | [] => {
    if (block.level > 0) topic = headingToTag(block);
    if (block.kind === 'head') names = block.cells.slice(0, MAX_IMPORT_COLUMNS);
    if (block.kind !== 'row') return [];
    const { cells, isJoined = false } = splitOverflowingRow(block.words, block.cells.length) ?? { cells: block.cells };
    return { number: block.lineNumber, line: block.lineNumber - 1, cells, isJoined, block, names, topic };
  });
  return [...groupBy(rows, (row) => row.names.join(', '))]
    .flatMap(([id, tableRows]) => readRows(id, tableRows, choices))
    .sort((a, b) => (a.blocks[0]?.lineNumber ?? 0) - (b.blocks[0]?.lineNumber ?? 0));
}

/** Any extra columns are added below the answer, each prefixed with its name. */
function readRows(id: string, rows: readonly TableRow[], choices: ReadingChoices): readonly RawCard[] {
  const table = buildCardTable({ id, allRows: rows, keys: rows[0]?.names ?? [], isMarkdown: true }, choices);
  const { guesses, quizRows } = interpretTable(table, choices);
  const { question = -1, answer = -1, remark = -1, tags = -1 } = guesses.columns.get('') ?? {};
  const extraColumns = [...table.names.keys()].filter((column) => column === remark || guesses.unused.includes(column));
  // The table's rows are copies of ours, so they still have their blocks.
  return (table.rows as readonly TableRow[]).map((row) => {
    const { topic, isJoined, cells: sourceCells } = row;
    const sourceRows = (row.mergedRows ?? [row]) as readonly TableRow[];
    const quiz = quizRows.get(row);
    const cells = quiz?.cells ?? sourceCells;
    const extraLines = extraColumns.flatMap((column) =>
      !quiz?.lacksCorrectOption && cells[column] && cells[column] !== cells[answer]
        ? `${table.names[column]?.slice(0, 60) || column + 1}: ${cells[column]}`
        : [],
    );
    return {
      blocks: sourceRows.map(({ block }) => block),
      labels: [
        sourceCells[table.numberColumn] ?? '',
        ...(quiz ? sourceRows.flatMap((sourceRow) => sourceRow.cells) : []),
      ],
      question: cells[question] ?? '',
      bareQuestion: sourceCells[question] ?? '',
      answer: [cells[answer] ?? '', ...extraLines].join('\n').trim(),
      tags: parseTagCell(cells[tags] ?? '', table, tags).map((tag) => tag.replace(/^#/, '')),
      topic,
      warnings: [...(isJoined ? [{ kind: 'joined' } as const] : []), ...(quiz?.warning ? [quiz.warning] : [])],
      guesses,
    };
  });
}
