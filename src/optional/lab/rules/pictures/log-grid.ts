/** Lays out all the servers' logs as a grid with one column per log index, including recently overwritten entries. */
import type { SummaryCell } from '#simulation/simulator/node-summary.ts';
import type { AnyProtocol, NodeId } from '#simulation/simulator/protocol.ts';
import type { World } from '#simulation/simulator/world.ts';
import { getNodeSummary } from '#optional/lab/rules/guides/guide.ts';
import type { LabMoment } from '../moment.ts';

export interface LogGrid {
  /** The visible log indexes, counting from 1. `null` marks a gap where indexes are omitted. */
  readonly columns: readonly (number | null)[];
  readonly rows: readonly LogGridRow[];
}

export interface LogGridRow {
  readonly node: NodeId;
  readonly cells: readonly SummaryCell[];
  /** The entries that this log lost most recently, by log index. */
  readonly overwritten: ReadonlyMap<number, SummaryCell>;
}

/** How many moves an overwritten entry stays visible for. */
const OVERWRITE_LOOKBACK_MOVES = 400;

/**
 * Shows the last `maxColumns` indexes. If the logs diverge before those, it splits the columns between the divergence
 * and the end, with a gap in between.
 */
export function layOutLogGrid(moment: LabMoment, maxColumns: number): LogGrid {
  const { setUp, world } = moment;
  const rows = setUp.order.flatMap((node): LogGridRow[] => {
    const { row } = getNodeSummary(setUp.config, world, node);
    return row ? [{ node, cells: row.cells, overwritten: findOverwrittenEntries(moment, node) }] : [];
  });
  const maxLogIndex = Math.max(0, ...rows.flatMap(({ cells, overwritten }) => [cells.length, ...overwritten.keys()]));
  const lastIndex = Math.max(maxColumns, maxLogIndex);
  const range = (start: number, count: number): number[] => Array.from({ length: count }, (_, index) => start + index);
  // The first index where the logs differ or an entry was overwritten. It stays in view however long the logs have
  // grown since.
  const divergenceIndex = range(1, maxLogIndex).find((index) =>
    rows.some(
      ({ cells, overwritten }) => overwritten.has(index) || !isSameCell(cells[index - 1], rows[0]?.cells[index - 1]),
    ),
  );
  if (divergenceIndex === undefined || divergenceIndex > lastIndex - maxColumns) {
    return { columns: range(lastIndex - maxColumns + 1, maxColumns), rows };
  }
  const headColumns = Math.floor((maxColumns - 1) / 2);
  const tailColumns = maxColumns - 1 - headColumns;
  return {
    columns: [
      ...range(Math.max(1, divergenceIndex - 1), headColumns),
      null,
      ...range(lastIndex - tailColumns + 1, tailColumns),
    ],
    rows,
  };
}

const isSameCell = (a: SummaryCell | undefined, b: SummaryCell | undefined): boolean =>
  a?.text === b?.text && a?.tag === b?.tag;

/**
 * Finds the latest recent move that removed or replaced entries in the node's log, and returns the old entries by log
 * index, counting from 1.
 */
function findOverwrittenEntries({ setUp, run, cursor }: LabMoment, node: NodeId): ReadonlyMap<number, SummaryCell> {
  const worldAt = (index: number): World<AnyProtocol> => run.getStateAt(index).world;
  for (let index = cursor; index >= 0 && index > cursor - OVERWRITE_LOOKBACK_MOVES; index--) {
    const before = worldAt(index - 1);
    const after = worldAt(index);
    if (before.nodes[node]?.durable === after.nodes[node]?.durable) continue;
    const [cellsBefore = [], cellsAfter = []] = [before, after].map(
      (world) => getNodeSummary(setUp.config, world, node).row?.cells,
    );
    const lostEntries = cellsBefore.flatMap((cell, position) =>
      isSameCell(cell, cellsAfter[position]) ? [] : [[position + 1, cell] as const],
    );
    if (lostEntries.length > 0) return new Map(lostEntries);
  }
  return new Map();
}
