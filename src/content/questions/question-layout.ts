/**
 * Drills, and any questions written for earlier releases, consist of one paragraph and a grid. This file converts them
 * to the only layout that screens support, which is the one that steps use: picture, facts and question.
 */
import type { Grid, Item } from './item.ts';
import type { PictureOf } from '#content/figures/picture.ts';
import { assignTermHues } from '#content/figures/term-hues.ts';
import { splitFactsAndQuestion } from './question-text.ts';

/**
 * Converts the item's grids to pictures and, if it's a single paragraph, splits its prompt into facts and question.
 * `boundary` is a global regex that matches the end of a sentence.
 */
export function normaliseItemLayout({ grid, solution, ...item }: Item, boundary: RegExp): Item {
  const isOneParagraph = item.text === undefined && item.picture === undefined && item.kind !== 'cloze';
  return {
    ...item,
    ...(grid && !item.picture && { picture: gridToPicture(grid) }),
    ...(isOneParagraph && splitFactsAndQuestion(item.prompt, boundary)),
    ...(solution && {
      solution: { text: solution.text, picture: solution.picture ?? (solution.grid && gridToPicture(solution.grid)) },
    }),
  };
}

/** A grid whose caption starts like this is drawn as Raft logs. */
export const RAFT_TERMS_CAPTION = 'The term of each log entry';

const TONE_BY_MARK = { current: 'strong', committed: 'good', removed: 'struck' } as const;

export const gridToTableRows = ({ rows }: Grid): PictureOf<'table'>['rows'] =>
  rows.map(({ name, note, cells }, index) => ({
    id: `row-${index}`,
    label: name,
    note,
    cells: cells.map(({ text, mark }) => (mark ? { label: text, tone: TONE_BY_MARK[mark] } : text)),
  }));

/**
 * Draws the grid as logs if every column heading is a number (or there are none), and otherwise as a table. Rows are
 * drawn as servers if they all have names like A or S1.
 */
function gridToPicture(grid: Grid): PictureOf<'table' | 'logs'> {
  const { caption, rows } = grid;
  const hasServerRows = rows.every(({ name }) => /^[A-Z]\d?$/.test(name));
  // A list of named values gets one blank heading, which makes it a table. As a log, each value would look like a text
  // field.
  const columns = grid.columns ?? (!hasServerRows && rows.every(({ cells }) => cells.length === 1) ? [''] : []);
  const hasLogRows = columns.every((label) => /^\d+$/.test(label));
  return {
    kind: hasLogRows ? 'logs' : 'table',
    meaning: caption,
    caption,
    servers: hasServerRows ? 'rows' : 'none',
    columns: columns.map((label, index) => ({ id: `column-${index}`, label })),
    rows: gridToTableRows(grid),
    ...(hasLogRows && caption.startsWith(RAFT_TERMS_CAPTION) && buildRaftLogs(grid)),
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
