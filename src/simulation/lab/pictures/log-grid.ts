/** The logs of all servers as a grid with a column for each index, and the entries that were overwritten. */
import type { SummaryCell } from '#simulation/simulator/node-summary.ts';
import type { AnyProtocol, NodeId } from '#simulation/simulator/protocol.ts';
import type { World } from '#simulation/simulator/world.ts';
import { getNodeSummary } from '#simulation/lab/guides/guide.ts';
import type { LabMoment } from '../moment.ts';

export interface LogGrid {
  /** The indexes that are shown, from 1. `null` stands for those that are left out. */
  readonly columns: readonly (number | null)[];
  readonly rows: readonly LogGridRow[];
}

export interface LogGridRow {
  readonly node: NodeId;
  readonly cells: readonly SummaryCell[];
  /** By index, the entries that this log has lost most recently. */
  readonly overwritten: ReadonlyMap<number, SummaryCell>;
}

/** So many moves back, an overwritten entry is still shown. */
const REMEMBERED = 400;

export function layOutLogGrid(moment: LabMoment, room: number): LogGrid {
  const { setUp, world } = moment;
  const rows = setUp.order.flatMap((node): LogGridRow[] => {
    const { row } = getNodeSummary(setUp.config, world, node);
    return row ? [{ node, cells: row.cells, overwritten: struckAt(moment, node) }] : [];
  });
  const longest = Math.max(0, ...rows.flatMap(({ cells, overwritten }) => [cells.length, ...overwritten.keys()]));
  const last = Math.max(room, longest);
  const from = (first: number, count: number): number[] => Array.from({ length: count }, (_, index) => first + index);
  // The place where the logs part stays in view, however long they have grown since.
  const parting = from(1, longest).find((index) =>
    rows.some(
      ({ cells, overwritten }) => overwritten.has(index) || !isSame(cells[index - 1], rows[0]?.cells[index - 1]),
    ),
  );
  if (parting === undefined || parting > last - room) return { columns: from(last - room + 1, room), rows };
  const head = Math.floor((room - 1) / 2);
  const tail = room - 1 - head;
  return { columns: [...from(Math.max(1, parting - 1), head), null, ...from(last - tail + 1, tail)], rows };
}

const isSame = (one: SummaryCell | undefined, other: SummaryCell | undefined): boolean =>
  one?.text === other?.text && one?.tag === other?.tag;

function struckAt({ setUp, run, cursor }: LabMoment, node: NodeId): ReadonlyMap<number, SummaryCell> {
  const worldAt = (index: number): World<AnyProtocol> => run.history()[index]?.world ?? run.worldBeforeHistory();
  for (let index = cursor; index >= 0 && index > cursor - REMEMBERED; index--) {
    const before = worldAt(index - 1);
    const after = worldAt(index);
    if (before.nodes[node]?.durable === after.nodes[node]?.durable) continue;
    const [was = [], is = []] = [before, after].map((world) => getNodeSummary(setUp.config, world, node).row?.cells);
    const lost = was.flatMap((cell, place) => (isSame(cell, is[place]) ? [] : [[place + 1, cell] as const]));
    if (lost.length > 0) return new Map(lost);
  }
  return new Map();
}
