/**
 * The area above or below the stage that shows the tags for one row of nodes, and describes them for screen readers.
 */
import { getNodeMarks, type BoardMarking } from '#view/figures/board-model/marks.ts';
import type { BoardNode, BoardState } from '#simulation/simulator/board.ts';
import { TWO_COLUMN_GAP_FRACTION, type NodeSeat } from './board-layout.ts';
import type { MachineRow } from './machine-rows.ts';
import { NodeItem } from './node-item.tsx';
import type { FixedLayout } from './fixed-layout.ts';
import { TagList } from './tag-list.tsx';
import styles from './tags.module.css';
import { buildNodeTags, type NodeTag } from '#view/figures/board-model/node-tags.ts';
import { useIsPointing } from './target.tsx';

export interface NodeRowProps {
  readonly row: MachineRow;
  readonly side: 'above' | 'below';
  readonly state: BoardState;
  readonly before: BoardState | undefined;
  readonly seats: readonly NodeSeat[];
  readonly fixedLayout: FixedLayout;
  readonly marks: BoardMarking | undefined;
  /** How many log cells fit in one node's column. */
  readonly maxCells: number;
  /** Where the columns start, in pixels, if this row's facts are in the fact table above it. */
  readonly tableStart?: number | undefined;
}

const MAX_COLUMN_WIDTH_PX = 300;
const CELL_WIDTH_PX = 45;

/**
 * Returns how many cells fit in one node's column, but at least 2. `width` is the row's width in pixels at the default
 * text size.
 */
export function computeMaxCells(width: number, nodeCount: number, isInTable: boolean): number {
  const columnFraction = nodeCount === 2 && !isInTable ? (1 - TWO_COLUMN_GAP_FRACTION) / 2 : 1 / nodeCount;
  return Math.max(2, Math.floor(Math.min(MAX_COLUMN_WIDTH_PX, width * columnFraction - 4) / CELL_WIDTH_PX));
}

export function NodeRow(props: NodeRowProps) {
  const { row, side, tableStart } = props;
  return (
    <ul
      class={styles.row}
      data-side={side}
      data-columns={row.length}
      data-below-table={tableStart !== undefined}
      style={{ '--gap': `${100 * TWO_COLUMN_GAP_FRACTION}%`, paddingInlineStart: `${tableStart ?? 0}px` }}
    >
      {row.map((nodeIndex) => (
        <NodeColumn key={nodeIndex} {...props} nodeIndex={nodeIndex} />
      ))}
    </ul>
  );
}

function NodeColumn({
  nodeIndex,
  state,
  before,
  seats,
  fixedLayout,
  marks,
  maxCells,
}: NodeRowProps & { readonly nodeIndex: number }) {
  const node = state.nodes[nodeIndex] as BoardNode;
  const isPointing = useIsPointing();
  const { label, inset, isInTable } = seats[nodeIndex] as NodeSeat;
  const nodeMarks = marks ? getNodeMarks(nodeIndex, marks) : [];
  // If the node's label is abbreviated, show its full name as a tag.
  const nameTags: readonly NodeTag[] = label === node.name ? [] : [{ kind: 'name', name: node.name }];
  const tagListProps = { showsDisk: fixedLayout.showsDisk, maxCells };
  const tags = buildNodeTags(node, before?.nodes[nodeIndex], fixedLayout.hides, nodeMarks);
  const factNamesInTable = isInTable ? tags.map((tag) => tag.name) : [];
  const largestTags = fixedLayout.largestTags[nodeIndex];
  return (
    <NodeItem
      {...{ nodeIndex, state, before, marks, factNamesInTable }}
      class={styles.beside}
      style={{ '--inset': `${inset}px` }}
    >
      <div class={styles.column} aria-hidden={isPointing ? undefined : true}>
        <div class={styles.tags}>
          {!isInTable && <TagList {...tagListProps} tags={[...nameTags, ...tags]} owner={node.name} />}
        </div>
      </div>
      {/* An invisible spacer reserves room for the node's future tags, so that the nodes never move. */}
      {largestTags && !isInTable && (
        <div class={styles.column} aria-hidden="true" data-spare>
          <div class={styles.tags}>
            <TagList {...tagListProps} tags={[...nameTags, ...largestTags]} />
          </div>
        </div>
      )}
    </NodeItem>
  );
}
