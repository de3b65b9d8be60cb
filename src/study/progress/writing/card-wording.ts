import type { CardRow } from '#study/progress/projections/rows.ts';

/**
 * Whether the course has revised the card since the learner reworded it. `currentMajor` is the card's current major
 * revision.
 */
export const isWordingOutdated = (row: Pick<CardRow, 'reworded'> | undefined, currentMajor: number): boolean =>
  row?.reworded != null && row.reworded.major > 0 && row.reworded.major < currentMajor;
