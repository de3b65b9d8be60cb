import cellStyles from '#view/ui/answers/cell.module.css';
import { classNames } from '#view/ui/styles/class-names.ts';
import type { CellRowView } from '#view/figures/board-model/node-view.ts';
import styles from './tags.module.css';
import { BoardTarget } from './target.tsx';
import { formatCellPrefix, formatTagWithOwner, type NodeTag } from '#view/figures/board-model/node-tags.ts';

interface TagListProps {
  readonly tags: readonly NodeTag[];
  /** Whether to mark the facts that are on disk. That only matters if a node can crash. */
  readonly showsDisk: boolean;
  /** Longer rows are cut to their last cells, because the changes happen at the end. */
  readonly maxCells: number;
  /** The name of the node that the tags belong to. Without it, the player can't point at the tags. */
  readonly owner?: string;
}

/** Shows a node's facts as tags. Changed facts are also underlined, so that the highlight doesn't rely on colour. */
export function TagList({ tags, showsDisk, maxCells, owner }: TagListProps) {
  return (
    <>
      {tags.map((tag) => {
        const { kind, name, value, row, isNew, isOnDisk, isMarked } = tag;
        return (
          <BoardTarget key={`${kind} ${name}`} label={formatTagWithOwner(owner, tag)}>
            <span class={styles.tag} data-tag={kind} data-new={isNew} data-pointed={isMarked}>
              {showsDisk && isOnDisk && <DiskIcon />}
              {name} {value !== undefined && <b>{value.replaceAll(' = ', '\u00A0=\u00A0')}</b>}
              {row && <TagCells row={row} maxCells={maxCells} />}
            </span>
          </BoardTarget>
        );
      })}
    </>
  );
}

export const DiskIcon = () => (
  <svg class={styles.disk} viewBox="0 0 12 12" aria-hidden="true" data-disk>
    <path d="M1.5 3c0-2.4 9-2.4 9 0s-9 2.4-9 0v6c0 2.4 9 2.4 9 0V3" />
  </svg>
);

/** Shows a row of cells, such as a log. If there are too many, it shows the last ones after an ellipsis. */
export function TagCells({
  row: { cells, removedCount, tagName },
  maxCells,
}: {
  readonly row: CellRowView;
  readonly maxCells: number;
}) {
  return (
    <>
      {cells.length === 0 && <b>empty</b>}
      {cells.length > maxCells && '… '}
      {cells.slice(-maxCells).map((cell, index) => (
        <span key={index} class={classNames(cellStyles.cell, styles.entry)} data-mark={cell.mark} data-new={cell.isNew}>
          {cell.tag !== undefined && <small>{formatCellPrefix(cell.tag, tagName)}</small>}
          {cell.text}
        </span>
      ))}
      {removedCount > 0 && <b> ({removedCount} gone)</b>}
    </>
  );
}
