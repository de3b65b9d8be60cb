/** Drills, and the questions of earlier releases, are written as one paragraph and a grid. Screens know only the layout of a step. */
import type { Grid, Item } from './item.ts';
import type { PictureOf } from '#content/figures/picture.ts';
import { factsAndQuestion } from './question-words.ts';

export function laidOut({ grid, solution, ...item }: Item, boundary: RegExp): Item {
  const isOneParagraph = item.text === undefined && item.picture === undefined && item.kind !== 'cloze';
  return {
    ...item,
    ...(grid && !item.picture && { picture: pictureOfGrid(grid) }),
    ...(isOneParagraph && factsAndQuestion(item.prompt, boundary)),
    ...(solution && {
      solution: { text: solution.text, picture: solution.picture ?? (solution.grid && pictureOfGrid(solution.grid)) },
    }),
  };
}

const TONES = { current: 'strong', committed: 'good', removed: 'struck' } as const;

export const rowsOfGrid = ({ rows }: Grid): PictureOf<'table'>['rows'] =>
  rows.map(({ name, note, cells }, index) => ({
    id: `row-${index}`,
    label: name,
    note,
    cells: cells.map(({ text, mark }) => (mark ? { label: text, tone: TONES[mark] } : text)),
  }));

/** Rows are logs unless their columns have names, and servers if they are called like A or S1. */
function pictureOfGrid(grid: Grid): PictureOf<'table' | 'logs'> {
  const { caption, columns = [], rows } = grid;
  return {
    kind: columns.every((label) => /^\d+$/.test(label)) ? 'logs' : 'table',
    meaning: caption,
    caption,
    servers: rows.every(({ name }) => /^[A-Z]\d?$/.test(name)) ? 'rows' : 'none',
    columns: columns.map((label, index) => ({ id: `column-${index}`, label })),
    rows: rowsOfGrid(grid),
  };
}
