/** Raft's logs as the drills show them. */
import type { Grid } from '#content/questions/item.ts';
import { RAFT_TERMS_CAPTION } from '#content/questions/question-layout.ts';
import { serverName } from './server-name.ts';

/** The term of each entry. */
export type TermLog = readonly number[];

export const createLogEntries = (term: number, count: number): TermLog => new Array<number>(count).fill(term);

type Mark = Grid['rows'][number]['cells'][number]['mark'];

/** Indexes start at 1, as in the lessons. */
export const buildLogGrid = (logs: readonly TermLog[], markAt?: (index: number, log: TermLog) => Mark): Grid => ({
  caption: `${RAFT_TERMS_CAPTION}, by index`,
  columns: Array.from({ length: Math.max(...logs.map((log) => log.length)) }, (_, index) => `${index + 1}`),
  rows: logs.map((log, server) => ({
    name: serverName(server),
    cells: log.map((term, index) => {
      const mark = markAt?.(index + 1, log);
      return { text: `${term}`, ...(mark && { mark }) };
    }),
  })),
});
