/** Drills, and the questions of earlier releases, are written as one paragraph and a grid. Screens know only the layout of a step. */
import type { Grid, Item } from './item.ts';
import type { PictureOf } from '#content/figures/picture.ts';
import { assignTermHues } from '#content/figures/term-hues.ts';
import { splitFactsAndQuestion } from './question-text.ts';

export function normaliseItemLayout({ grid, solution, ...item }: Item, boundary: RegExp): Item {
  const isOneParagraph = item.text === undefined && item.picture === undefined && item.kind !== 'cloze';
  return {
    ...item,
    ...(grid && !item.picture && { picture: pictureOfGrid(grid) }),
    ...(isOneParagraph && splitFactsAndQuestion(item.prompt, boundary)),
    ...(solution && {
      solution: { text: solution.text, picture: solution.picture ?? (solution.grid && pictureOfGrid(solution.grid)) },
    }),
  };
}

/** A grid whose caption starts like this is drawn as Raft logs. */
export const RAFT_TERMS_CAPTION = 'The term of each log entry';

const TONES = { current: 'strong', committed: 'good', removed: 'struck' } as const;

export const gridToTableRows = ({ rows }: Grid): PictureOf<'table'>['rows'] =>
  rows.map(({ name, note, cells }, index) => ({
    id: `row-${index}`,
    label: name,
    note,
    cells: cells.map(({ text, mark }) => (mark ? { label: text, tone: TONES[mark] } : text)),
  }));

/** Rows are logs unless their columns have names, and servers if they are called like A or S1. */
function pictureOfGrid(grid: Grid): PictureOf<'table' | 'logs'> {
  const { caption, rows } = grid;
  const areServers = rows.every(({ name }) => /^[A-Z]\d?$/.test(name));
  // A list of named values is a table, because a lone log entry looks like a text field.
  const columns = grid.columns ?? (!areServers && rows.every(({ cells }) => cells.length === 1) ? [''] : []);
  const isLogs = columns.every((label) => /^\d+$/.test(label));
  return {
    kind: isLogs ? 'logs' : 'table',
    meaning: caption,
    caption,
    servers: areServers ? 'rows' : 'none',
    columns: columns.map((label, index) => ({ id: `column-${index}`, label })),
    rows: gridToTableRows(grid),
    ...(isLogs && caption.startsWith(RAFT_TERMS_CAPTION) && raftLogsOf(grid)),
  };
}

/** As in the lessons, each term has a colour and committed entries are filled. */
const raftLogsOf = (grid: Grid): Pick<PictureOf<'logs'>, 'hues' | 'rows'> => ({
  hues: assignTermHues(grid.rows.flatMap(({ cells }) => cells.map(({ text }) => Number(text)))),
  rows: gridToTableRows(grid).map((row, index) => ({
    ...row,
    committed: 1 + (grid.rows[index]?.cells.findLastIndex(({ mark }) => mark === 'committed') ?? -1),
    cells: row.cells.map((cell) => (typeof cell === 'object' && cell.tone === TONES.committed ? cell.label : cell)),
  })),
});
