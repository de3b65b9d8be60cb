import { useMemo } from 'preact/hooks';
import { getNodeMarks, type BoardMarking } from '#view/figures/play/marks.ts';
import type { BoardNode, BoardState } from '#simulation/simulator/board.ts';
import { computeHeadingWidth } from './fact-columns.ts';
import { buildFactRows, type FactRow } from './fact-rows.ts';
import type { Scenery } from './scenery.ts';
import { buildNodeTags, type NodeTag } from '#view/figures/board/node-tags.ts';
import type { PageFont } from './measure-text.ts';

interface Shown {
  readonly state: BoardState;
  readonly before?: BoardState | undefined;
  readonly scenery: Scenery;
  readonly marks?: BoardMarking | undefined;
}

interface TablePlan {
  /** What each server of the table holds now. */
  readonly held: readonly (readonly NodeTag[])[];
  readonly rows: readonly FactRow[];
  /** Where the servers' columns begin, in pixels. `undefined` if no servers share a table. */
  readonly start: number | undefined;
}

export function useFactTable({ state, before, scenery, marks }: Shown, width: number, lettering: PageFont): TablePlan {
  const { servers, rows: foreseen } = scenery.table;
  const held = servers.map((self) =>
    buildNodeTags(
      state.nodes[self] as BoardNode,
      before?.nodes[self],
      scenery.hides,
      marks ? getNodeMarks(self, marks) : [],
    ),
  );
  const rows = buildFactRows(held, foreseen);
  // Only a row that nobody has foreseen may move the columns.
  const start = useMemo(
    () =>
      servers.length === 0 ? undefined : computeHeadingWidth(rows, servers.length, width, scenery.showsDisk, lettering),
    [scenery, rows.length, width, lettering],
  );
  return { held, rows, start };
}
