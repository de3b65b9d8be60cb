/**
 * A question can be written as one paragraph, and a drill has a grid in place of a picture. This file converts both to
 * the only layout that screens support: facts, question and picture.
 */
import type { Item } from './item.ts';
import type { PictureOf } from '#content/figures/picture.ts';
import { assignTermHues } from '#content/figures/term-hues.ts';
import { splitFactsAndQuestion } from './question-text.ts';

/** A table that a drill generates, with one row of data per server, such as its log, counters or distances. */
export interface Grid {
  /** Says what the cells are, such as "The term of each log entry". */
  readonly caption: string;
  /** A heading above each cell, such as the index of a log entry. */
  readonly columns?: readonly string[] | undefined;
  readonly rows: readonly {
    readonly name: string;
    /** A few words beside the name, such as "leader". */
    readonly note?: string | undefined;
    readonly cells: readonly { readonly text: string; readonly mark?: keyof typeof TONE_BY_MARK | undefined }[];
  }[];
}

/** The keys that a drill's question has in addition to an item's. */
export interface DrillGrids {
  readonly grid?: Grid | undefined;
  readonly solution?: (NonNullable<Item['solution']> & { readonly grid?: Grid | undefined }) | undefined;
}

/**
 * Replaces the item's grid and its solution's grid with pictures. Where there's already a picture, the grid is dropped.
 * If the item came with neither `text` nor `picture` and isn't a cloze, its prompt is also split into facts and a
 * question. `sentenceEndPattern` must be a global regex.
 */
export function normaliseItemLayout({ grid, solution, ...item }: Item & DrillGrids, sentenceEndPattern: RegExp): Item {
  const isOneParagraph = item.text === undefined && item.picture === undefined && item.kind !== 'cloze';
  return {
    ...item,
    ...(grid && !item.picture && { picture: gridToPicture(grid) }),
    ...(isOneParagraph && splitFactsAndQuestion(item.prompt, sentenceEndPattern)),
    ...(solution && {
      solution: { text: solution.text, picture: solution.picture ?? (solution.grid && gridToPicture(solution.grid)) },
    }),
  };
}

/** A grid that's drawn as logs gets the Raft styling (see `buildRaftLogs`) if its caption starts with this text. */
export const RAFT_TERMS_CAPTION = 'The term of each log entry';

const TONE_BY_MARK = { current: 'strong', committed: 'good', removed: 'struck' } as const;

const gridToTableRows = ({ rows }: Grid): PictureOf<'table'>['rows'] =>
  rows.map(({ name, note, cells }, index) => ({
    id: `row-${index}`,
    label: name,
    note,
    cells: cells.map(({ text, mark }) => (mark ? { label: text, tone: TONE_BY_MARK[mark] } : text)),
  }));

/**
 * Draws the grid as a table if any column heading isn't a number, or if it's a list of name/value pairs without
 * headings. Otherwise, draws it as logs. Rows are drawn as servers if they all have names like A or S1.
 */
function gridToPicture(grid: Grid): PictureOf<'table' | 'logs'> {
  const { caption, rows } = grid;
  const hasServerRows = rows.every(({ name }) => /^[A-Z]\d?$/.test(name));
  // Name/value pairs are drawn as a table, because a one-cell log looks like a text field. They get one blank heading,
  // which fails the test for numbers below.
  const columns = grid.columns ?? (!hasServerRows && rows.every(({ cells }) => cells.length === 1) ? [''] : []);
  const isDrawnAsLogs = columns.every((label) => /^\d+$/.test(label));
  return {
    kind: isDrawnAsLogs ? 'logs' : 'table',
    // `meaning` is the picture's alt text.
    meaning: caption,
    caption,
    servers: hasServerRows ? 'rows' : 'none',
    columns: columns.map((label, index) => ({ id: `column-${index}`, label })),
    rows: gridToTableRows(grid),
    ...(isDrawnAsLogs && caption.startsWith(RAFT_TERMS_CAPTION) && buildRaftLogs(grid)),
  };
}

/** As in the lessons, each term has a colour and committed entries are filled. */
const buildRaftLogs = (grid: Grid): Pick<PictureOf<'logs'>, 'hues' | 'rows'> => ({
  hues: assignTermHues(grid.rows.flatMap(({ cells }) => cells.map(({ text }) => Number(text)))),
  rows: gridToTableRows(grid).map((row, index) => ({
    ...row,
    // The number of cells up to and including the last committed one.
    committed: 1 + (grid.rows[index]?.cells.findLastIndex(({ mark }) => mark === 'committed') ?? -1),
    // `committed` already fills those cells, so they don't need a tone as well.
    cells: row.cells.map((cell) =>
      typeof cell === 'object' && cell.tone === TONE_BY_MARK.committed ? cell.label : cell,
    ),
  })),
});
