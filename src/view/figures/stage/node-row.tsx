/** What stands outside the stage, beside each node of one row: its tags, and the same in sentences. */
import { getNodeMarks, type BoardMarking } from '#view/figures/play/marks.ts';
import type { BoardNode, BoardState } from '#simulation/simulator/board.ts';
import { TWO_COLUMN_GAP_FRACTION, type NodeSeat } from './board-layout.ts';
import type { MachineRow } from './machine-rows.ts';
import { NodeItem } from './node-item.tsx';
import type { Scenery } from './scenery.ts';
import { TagList } from './tag-list.tsx';
import styles from './tags.module.css';
import { buildNodeTags, type NodeTag } from '#view/figures/board/node-tags.ts';
import { useIsPointing } from './target.tsx';

export interface NodeRowProps {
  readonly row: MachineRow;
  readonly side: 'above' | 'below';
  readonly state: BoardState;
  readonly before: BoardState | undefined;
  readonly seats: readonly NodeSeat[];
  readonly scenery: Scenery;
  readonly marks: BoardMarking | undefined;
  /** How many cells of a log fit one node's column. */
  readonly maxCells: number;
  /** Where the columns begin, in pixels, if the row stands below the table that has its facts. */
  readonly tableStart?: number | undefined;
}

const WIDEST_COLUMN = 300;
const PIXELS_A_CELL = 45;

/** How many cells fit beside one node in a row of so many. The row's `width` is in pixels at the usual size of text. */
export function computeMaxCells(width: number, count: number, isInTable: boolean): number {
  const share = count === 2 && !isInTable ? (1 - TWO_COLUMN_GAP_FRACTION) / 2 : 1 / count;
  return Math.max(2, Math.floor(Math.min(WIDEST_COLUMN, width * share - 4) / PIXELS_A_CELL));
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
      {row.map((self) => (
        <Beside key={self} {...props} self={self} />
      ))}
    </ul>
  );
}

function Beside({ self, state, before, seats, scenery, marks, maxCells }: NodeRowProps & { readonly self: number }) {
  const node = state.nodes[self] as BoardNode;
  const isPointing = useIsPointing();
  const { label, inset, isInTable } = seats[self] as NodeSeat;
  const pieces = marks ? getNodeMarks(self, marks) : [];
  const name: readonly NodeTag[] = label === node.name ? [] : [{ kind: 'name', name: node.name }];
  const list = { showsDisk: scenery.showsDisk, maxCells };
  const tags = buildNodeTags(node, before?.nodes[self], scenery.hides, pieces);
  const inTable = isInTable ? tags.map((tag) => tag.name) : [];
  const fullest = scenery.largestTags[self];
  return (
    <NodeItem {...{ self, state, before, marks, inTable }} class={styles.beside} style={{ '--inset': `${inset}px` }}>
      <div class={styles.column} aria-hidden={isPointing ? undefined : true}>
        <div class={styles.tags}>{!isInTable && <TagList {...list} tags={[...name, ...tags]} owner={node.name} />}</div>
      </div>
      {/* Nobody sees this. It keeps room for what the node will come to hold, so that the nodes stay in their places. */}
      {fullest && !isInTable && (
        <div class={styles.column} aria-hidden="true" data-spare>
          <div class={styles.tags}>
            <TagList {...list} tags={[...name, ...fullest]} />
          </div>
        </div>
      )}
    </NodeItem>
  );
}
