import { useMemo } from 'preact/hooks';
import { getNodeMarks, type BoardMarking } from '#view/figures/board-model/marks.ts';
import type { BoardNode, BoardState } from '#simulation/simulator/board.ts';
import { computeHeadingWidth } from './fact-columns.ts';
import { buildFactRows, type FactRow } from './fact-rows.ts';
import type { FixedLayout } from './fixed-layout.ts';
import { buildNodeTags, type NodeTag } from '#view/figures/board-model/node-tags.ts';
import type { PageFont } from './measure-text.ts';

interface FactTableInput {
  readonly state: BoardState;
  /** The state one move earlier, which is used to highlight changes. */
  readonly before?: BoardState | undefined;
  readonly fixedLayout: FixedLayout;
  /** The facts to highlight in a finished run's explanation. */
  readonly marks?: BoardMarking | undefined;
}

interface FactTableLayout {
  /** The current tags of each server in the table. */
  readonly tagsByServer: readonly (readonly NodeTag[])[];
  readonly rows: readonly FactRow[];
  /** The x position of the first server column, in pixels. `undefined` if the board has no fact table. */
  readonly headingWidth: number | undefined;
}

/** Computes the contents and the heading width of the table in which servers' facts are shown side by side. */
export function useFactTable(
  { state, before, fixedLayout, marks }: FactTableInput,
  width: number,
  font: PageFont,
): FactTableLayout {
  const { servers, rows: reservedRows } = fixedLayout.table;
  const tagsByServer = servers.map((nodeIndex) =>
    buildNodeTags(
      state.nodes[nodeIndex] as BoardNode,
      before?.nodes[nodeIndex],
      fixedLayout.hides,
      marks ? getNodeMarks(nodeIndex, marks) : [],
    ),
  );
  const rows = buildFactRows(tagsByServer, reservedRows);
  // Depend on the row count rather than the rows, so that only a row that wasn't reserved can shift the columns.
  const headingWidth = useMemo(
    () =>
      servers.length === 0 ? undefined : computeHeadingWidth(rows, servers.length, width, fixedLayout.showsDisk, font),
    [fixedLayout, rows.length, width, font],
  );
  return { tagsByServer, rows, headingWidth };
}
