import type { RunCell } from '#content/figures/figure.ts';
import type { NodeSummary } from '#simulation/simulator/node-summary.ts';

/** The row of a node, such as its log, as a diagram draws it. */
export const toDrawnCells = ({ row }: NodeSummary): RunCell[] =>
  row?.cells.map(({ text, tag, mark }) => ({
    text: tag === undefined ? text : `${tag}·${text}`,
    ...(mark === 'committed' && { isCommitted: true }),
  })) ?? [];
