import type { RunCell } from '#content/figures/figure.ts';
import type { NodeSummary } from '#simulation/simulator/node-summary.ts';

/** Converts a node's row of cells, such as its log, to the form that diagrams draw. */
export const toDrawnCells = ({ row }: NodeSummary): RunCell[] =>
  row?.cells.map(({ text, tag, mark }) => ({
    text: tag === undefined ? text : `${tag}·${text}`,
    ...(mark === 'committed' && { isCommitted: true }),
  })) ?? [];
