import type { CardRow } from '#study/progress/projections/rows.ts';

/** Whether the learner's wording belongs to a question that the course has changed since. `major` is today's revision. */
export const isWordingOutdated = (row: Pick<CardRow, 'reworded'> | undefined, major: number): boolean =>
  row?.reworded != null && row.reworded.major > 0 && row.reworded.major < major;
