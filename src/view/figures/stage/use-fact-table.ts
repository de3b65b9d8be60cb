import { useMemo } from 'preact/hooks';
import { marksOn, type BoardMarking } from '#view/figures/play/marks.ts';
import type { BoardNode, BoardState } from '#simulation/simulator/board.ts';
import { headingWidth } from './fact-columns.ts';
import { factRows, type FactRow } from './fact-rows.ts';
import type { Scenery } from './scenery.ts';
import { tagsOf, type Tag } from '#view/figures/board/node-tags.ts';
import type { Lettering } from './measure-text.ts';

interface Shown {
  readonly state: BoardState;
  readonly before?: BoardState | undefined;
  readonly scenery: Scenery;
  readonly marks?: BoardMarking | undefined;
}

interface TablePlan {
  /** What each server of the table holds now. */
  readonly held: readonly (readonly Tag[])[];
  readonly rows: readonly FactRow[];
  /** Where the servers' columns begin, in pixels. `undefined` if no servers share a table. */
  readonly start: number | undefined;
}

export function useFactTable({ state, before, scenery, marks }: Shown, width: number, lettering: Lettering): TablePlan {
  const { servers, rows: foreseen } = scenery.table;
  const held = servers.map((self) =>
    tagsOf(state.nodes[self] as BoardNode, before?.nodes[self], scenery.hides, marks ? marksOn(self, marks) : []),
  );
  const rows = factRows(held, foreseen);
  // Only a row that nobody has foreseen may move the columns.
  const start = useMemo(
    () => (servers.length === 0 ? undefined : headingWidth(rows, servers.length, width, scenery.showsDisk, lettering)),
    [scenery, rows.length, width, lettering],
  );
  return { held, rows, start };
}
