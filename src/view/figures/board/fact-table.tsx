/** A table of facts about servers of the same kind, with a column for each server and a row for each fact. */
import type { BoardMarking } from '#view/figures/board-model/marks.ts';
import { isFactRowOnDisk } from './fact-columns.ts';
import { getTagHeading, STATE_HEADING, type FactRow } from './fact-rows.ts';
import styles from './fact-table.module.css';
import { describeCellRow } from '#view/figures/board-model/node-view.ts';
import { TagCells, DiskIcon } from './tag-list.tsx';
import { BoardTarget } from './target.tsx';
import { formatTagWithOwner, type NodeTag } from '#view/figures/board-model/node-tags.ts';

interface ServerColumn {
  readonly name: string;
  /** Whether the node above the column shows the server's full name. */
  readonly nodeShowsFullName: boolean;
  readonly tags: readonly NodeTag[];
}

interface FactTableProps {
  readonly columns: readonly ServerColumn[];
  readonly rows: readonly FactRow[];
  /** In pixels. If it's 0, each heading goes above its row. */
  readonly headingWidth: number;
  /** A log or other list with more entries than this only shows its last ones. */
  readonly maxCells: number;
  readonly showsDisk: boolean;
  /** The meaning of the marked facts: they either caused the failure or prevented it. */
  readonly meaning: BoardMarking['meaning'] | undefined;
}

/**
 * The value with the most characters may not be the widest, so a row reserves space for this many of its longest
 * values.
 */
const SPACER_COUNT = 3;

/**
 * Renders nothing if there are no rows. Each cell's `data-cell` attribute identifies it throughout a run, as in
 * "promised of B".
 */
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
          {columns.map(({ name, nodeShowsFullName }) => (
            <th key={name} scope="col">
              <span class={nodeShowsFullName ? 'hidden-text' : undefined}>{name}</span>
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
                  <CellContent
                    tags={tags.filter((tag) => getTagHeading(tag) === row.heading)}
                    row={row}
                    maxCells={maxCells}
                    owner={name}
                  />
                  {/* Invisible spacers reserve room for the row's future contents, so that rows never move. */}
                  {column === 0 &&
                    row.contents.slice(0, SPACER_COUNT).map((spacerTags, index) => (
                      <div key={index} aria-hidden="true" data-spare>
                        <CellContent tags={spacerTags} row={row} maxCells={maxCells} />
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

interface CellContentProps extends Pick<FactTableProps, 'maxCells'> {
  readonly tags: readonly NodeTag[];
  readonly row: FactRow;
  /** The name of the server that the tags belong to. It's omitted for spacers, so that they aren't tappable. */
  readonly owner?: string;
}

function CellContent({ tags, row, maxCells, owner }: CellContentProps) {
  // A server with nothing to report in the state row is running normally.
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
        const { kind, name, value = name, brief: shortValue = value, row: cellRow, isNew, isMarked } = tag;
        return (
          <BoardTarget key={`${kind} ${name}`} label={formatTagWithOwner(owner, tag)}>
            <span
              class={styles.value}
              data-tag={kind}
              data-new={isNew || Boolean(cellRow?.removedCount)}
              data-pointed={isMarked}
            >
              {cellRow ? (
                <>
                  <span aria-hidden="true">
                    {/* A count of removed entries would add a line, so just mark the cell as changed. */}
                    <TagCells row={{ ...cellRow, removedCount: 0 }} maxCells={maxCells} />
                  </span>
                  <span class="hidden-text">{describeCellRow(cellRow)}</span>
                </>
              ) : (
                shortValue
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
