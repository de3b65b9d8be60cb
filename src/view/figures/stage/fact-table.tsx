/** The facts of the servers of one kind, with a column below each server and a row for each fact. */
import type { BoardMarking } from '#view/figures/play/marks.ts';
import { isFactRowOnDisk } from './fact-columns.ts';
import { getTagHeading, STATE_HEADING, type FactRow } from './fact-rows.ts';
import styles from './fact-table.module.css';
import { describeCellRow } from '#view/figures/board/node-view.ts';
import { TagCells, DiskIcon } from './tag-list.tsx';
import { BoardTarget } from './target.tsx';
import { formatTagWithOwner, type NodeTag } from '#view/figures/board/node-tags.ts';

interface ServerColumn {
  readonly name: string;
  /** Whether the node above the column has room for the whole name. */
  readonly isNamed: boolean;
  readonly tags: readonly NodeTag[];
}

interface FactTableProps {
  readonly columns: readonly ServerColumn[];
  readonly rows: readonly FactRow[];
  /** In pixels. At 0, each heading stands above its row. */
  readonly headingWidth: number;
  /** Of a longer list, only the end is shown. */
  readonly maxCells: number;
  readonly showsDisk: boolean;
  readonly meaning: BoardMarking['meaning'] | undefined;
}

/** Letters differ in width, so a row keeps room for several of its bulkiest contents. */
const SPARE_CONTENTS = 3;

/** `data-cell` names a cell for a whole run, as in "promised of B". */
export function FactTable({ columns, rows, headingWidth, maxCells, showsDisk, meaning }: FactTableProps) {
  if (rows.length === 0) return null;
  return (
    <table
      class={styles.facts}
      aria-label="Server state"
      data-facts
      data-stacked={headingWidth === 0}
      data-marked={meaning}
    >
      <thead>
        <tr>
          <td style={{ width: `${headingWidth}px` }} />
          {columns.map(({ name, isNamed }) => (
            <th key={name} scope="col">
              <span class={isNamed ? 'hidden-text' : undefined}>{name}</span>
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map((row) => (
          <tr key={row.heading}>
            <th scope="row">
              <span>
                {showsDisk && isFactRowOnDisk(row) && <DiskIcon />}
                {row.heading}
                {showsDisk && isFactRowOnDisk(row) && <span class="hidden-text">, on disk</span>}
              </span>
            </th>
            {columns.map(({ name, tags }, column) => (
              <td key={name} data-cell={`${row.heading} of ${name}`}>
                <div>
                  <Held
                    tags={tags.filter((tag) => getTagHeading(tag) === row.heading)}
                    row={row}
                    maxCells={maxCells}
                    owner={name}
                  />
                  {/* Nobody sees this. It keeps room for what the row will come to hold, so that no row moves. */}
                  {column === 0 &&
                    row.contents.slice(0, SPARE_CONTENTS).map((spare, index) => (
                      <div key={index} aria-hidden="true" data-spare>
                        <Held tags={spare} row={row} maxCells={maxCells} />
                      </div>
                    ))}
                </div>
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

interface HeldProps extends Pick<FactTableProps, 'maxCells'> {
  readonly tags: readonly NodeTag[];
  readonly row: FactRow;
  /** The name of their server. Only tags that have one can be targets. */
  readonly owner?: string;
}

function Held({ tags, row, maxCells, owner }: HeldProps) {
  if (tags.length === 0 && row.heading === STATE_HEADING) return <div class={styles.nothing}>up</div>;
  if (tags.length === 0) {
    return (
      <div class={styles.nothing}>
        <span aria-hidden="true">–</span>
        <span class="hidden-text">none</span>
      </div>
    );
  }
  return (
    <div>
      {tags.map((tag) => {
        const { kind, name, value = name, brief = value, row: list, isNew, isMarked } = tag;
        return (
          <BoardTarget key={`${kind} ${name}`} words={formatTagWithOwner(owner, tag)}>
            <span
              class={styles.value}
              data-tag={kind}
              data-new={isNew || Boolean(list?.removedCount)}
              data-pointed={isMarked}
            >
              {list ? (
                <>
                  <span aria-hidden="true">
                    {/* A count of the entries that have gone would add a line, so the cell is only marked as new. */}
                    <TagCells row={{ ...list, removedCount: 0 }} most={maxCells} />
                  </span>
                  <span class="hidden-text">{describeCellRow(list)}</span>
                </>
              ) : (
                brief
              )}
              {isNew && <span class="hidden-text"> (just changed)</span>}
              {isMarked && <span class="hidden-text"> (marked)</span>}{' '}
            </span>
          </BoardTarget>
        );
      })}
    </div>
  );
}
