import { getLeadershipStatus } from '#optional/lab/rules/guides/guide.ts';
import type { LabMoment } from '#optional/lab/rules/moment.ts';
import { layOutLogGrid, type LogGridRow } from '#optional/lab/rules/pictures/log-grid.ts';
import type { SummaryCell } from '#simulation/simulator/node-summary.ts';
import { useIsWide } from '#view/ui/layout/use-media-query.ts';
import { LogEntryCell } from '#view/figures/board/log-entry.tsx';
import { getMomentTermHues } from '../moment-term-hues.ts';
import styles from './pictures.module.css';

/** Shows the logs, with a row per server and a column per index. Overwritten entries appear below, struck out. */
export function LogPicture({ moment }: { readonly moment: LabMoment }) {
  const { setUp, world } = moment;
  const hasLongNames = setUp.order.some(
    (node) => !setUp.clients.includes(node) && (setUp.names[node]?.length ?? 0) > 2,
  );
  const columnsOnPhone = hasLongNames ? 5 : 6;
  const maxColumns = useIsWide() ? 9 : columnsOnPhone;
  // Each column is a log index, counting from 1, or `null` for a gap where indexes are omitted.
  const { columns, rows } = layOutLogGrid(moment, maxColumns);
  const leadershipStatuses = rows.flatMap(({ node }) => getLeadershipStatus(setUp, world, node) ?? []);
  // If several servers believe that they're the leader, use the one with the highest term.
  const leader = leadershipStatuses.filter(({ followers }) => followers).toSorted((a, b) => b.term - a.term)[0];
  const hues = getMomentTermHues(moment);
  const hasTerms = leadershipStatuses.length > 0;
  const overwrittenRows = rows.filter(({ overwritten }) => columns.some((index) => overwritten.has(index ?? 0)));
  // Columns that no log has reached yet only keep the grid's width stable, so they're hidden from screen readers.
  const lastUsedIndex = Math.max(0, ...rows.flatMap(({ cells, overwritten }) => [cells.length, ...overwritten.keys()]));
  const hiddenIfUnused = (index: number | null | undefined) => (index ?? 0) > lastUsedIndex || undefined;
  // Servers that have lost the same entries share a row.
  const getOverwrittenKey = (row: LogGridRow): string => JSON.stringify([...row.overwritten]);
  /** Renders a server's current entries or, if `isStruck` is set, the entries that it has lost. */
  const renderCells = (row: LogGridRow, isStruck: boolean) => {
    const matchIndex = leader?.followers?.find(({ node }) => node === row.node)?.match;
    const cells = columns.map((index) => (isStruck ? row.overwritten.get(index ?? 0) : row.cells[(index ?? 0) - 1]));
    if (!isStruck && row.cells.length > 0 && !cells.some(Boolean)) {
      // None of this log's entries are in the visible columns, so just say where it ends.
      return (
        <td class={styles.earlier} colSpan={columns.length}>
          ends at entry {row.cells.length}
        </td>
      );
    }
    return cells.map((cell, column) => (
      <td
        key={columns[column]}
        aria-hidden={hiddenIfUnused(columns[column])}
        data-match={!isStruck && columns[column] === matchIndex}
      >
        {cell && (
          <LogEntryCell
            key={`${cell.text} ${cell.tag}`}
            hue={hues[cell.term ?? cell.tag ?? 0]}
            isFilled={!isStruck && (!hasTerms || cell.mark === 'committed')}
            isStruck={isStruck}
          >
            {cell.tag !== undefined && cell.tag !== cells[column - 1]?.tag && (
              <small aria-hidden="true">T{cell.tag}</small>
            )}
            {cell.text}
            {(hasTerms || isStruck) && <span class="hidden-text">{describeEntryState(cell, isStruck)}</span>}
          </LogEntryCell>
        )}
      </td>
    ));
  };
  return (
    <>
      <table
        class={styles.logs}
        aria-label="Logs"
        data-kind="logs"
        data-names={hasLongNames}
        style={{ '--rows': rows.length }}
      >
        <thead>
          <tr>
            <th scope="col">{hasLongNames ? 'entry' : 'log'}</th>
            {columns.map((index) => (
              <th key={index} scope="col" aria-hidden={hiddenIfUnused(index)}>
                {index ?? '…'}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((row) => (
            <tr key={row.node}>
              <th scope="row">{setUp.names[row.node]}</th>
              {renderCells(row, false)}
            </tr>
          ))}
          {[...new Map(overwrittenRows.map((row) => [getOverwrittenKey(row), row]))].map(([key, row]) => (
            <tr key={key} class={styles.struck}>
              <th scope="row">
                {overwrittenRows
                  .flatMap((overwrittenRow) =>
                    getOverwrittenKey(overwrittenRow) === key ? setUp.names[overwrittenRow.node] : [],
                  )
                  .join(', ')}{' '}
                had
              </th>
              {renderCells(row, true)}
            </tr>
          ))}
        </tbody>
      </table>
      {hasTerms && overwrittenRows.length === 0 && (
        <p class={styles.legend} aria-hidden="true">
          <span>T = term</span>
          <span>
            filled = <span class={styles.spare}>known as </span>committed
          </span>
          <span data-sign="dot">match index</span>
        </p>
      )}
    </>
  );
}

/**
 * Describes an entry for screen readers. It never says "uncommitted", because a server only learns from the leader
 * what's committed, and forgets that in a crash.
 */
function describeEntryState({ tag, mark }: SummaryCell, isStruck: boolean): string {
  const commitStatus = mark === 'committed' ? 'committed' : 'not known to be committed';
  return `${tag === undefined ? '' : `, term ${tag}`}, ${isStruck ? 'overwritten' : commitStatus}`;
}
