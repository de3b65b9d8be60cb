import { getLeadershipStatus } from '#simulation/lab/guides/guide.ts';
import type { LabMoment } from '#simulation/lab/moment.ts';
import { layOutLogGrid, type LogGridRow } from '#simulation/lab/pictures/log-grid.ts';
import type { SummaryCell } from '#simulation/simulator/node-summary.ts';
import { useIsWide } from '#view/ui/layout/use-media-query.ts';
import { LogEntryCell } from '#view/figures/stage/log-entry.tsx';
import { getMomentTermHues } from '../moment-term-hues.ts';
import styles from './pictures.module.css';

/** A row for each server and a column for each index. Below the logs stand the entries that they have lost, struck out. */
export function LogPicture({ moment }: { readonly moment: LabMoment }) {
  const { setUp, world } = moment;
  const hasLongNames = setUp.order.some(
    (node) => !setUp.clients.includes(node) && (setUp.names[node]?.length ?? 0) > 2,
  );
  const columnsOnPhone = hasLongNames ? 5 : 6;
  const mostColumns = useIsWide() ? 9 : columnsOnPhone;
  const { columns, rows } = layOutLogGrid(moment, mostColumns);
  const standings = rows.flatMap(({ node }) => getLeadershipStatus(setUp, world, node) ?? []);
  const leader = standings.filter(({ followers }) => followers).toSorted((one, other) => other.term - one.term)[0];
  const hues = getMomentTermHues(moment);
  const hasTerms = standings.length > 0;
  const losers = rows.filter(({ overwritten }) => columns.some((index) => overwritten.has(index ?? 0)));
  // Columns that no log has reached yet only keep the grid steady, so screen readers are spared them.
  const longest = Math.max(0, ...rows.flatMap(({ cells, overwritten }) => [cells.length, ...overwritten.keys()]));
  const hiddenIfUnused = (index: number | null | undefined) => (index ?? 0) > longest || undefined;
  // Servers that have lost the same entries share a row.
  const lost = (row: LogGridRow): string => JSON.stringify([...row.overwritten]);
  const cellsOf = (row: LogGridRow, isStruck: boolean) => {
    const match = leader?.followers?.find(({ node }) => node === row.node)?.match;
    const cells = columns.map((index) => (isStruck ? row.overwritten.get(index ?? 0) : row.cells[(index ?? 0) - 1]));
    if (!isStruck && row.cells.length > 0 && !cells.some(Boolean)) {
      return (
        <td class={styles.earlier} colSpan={columns.length}>
          ends at entry {row.cells.length}
        </td>
      );
    }
    return cells.map((cell, place) => (
      <td
        key={columns[place]}
        aria-hidden={hiddenIfUnused(columns[place])}
        data-match={!isStruck && columns[place] === match}
      >
        {cell && (
          <LogEntryCell
            key={`${cell.text} ${cell.tag}`}
            hue={hues[cell.term ?? cell.tag ?? 0]}
            isFilled={!isStruck && (!hasTerms || cell.mark === 'committed')}
            isStruck={isStruck}
          >
            {cell.tag !== undefined && cell.tag !== cells[place - 1]?.tag && (
              <small aria-hidden="true">T{cell.tag}</small>
            )}
            {cell.text}
            {(hasTerms || isStruck) && <span class="hidden-text">{stateWords(cell, isStruck)}</span>}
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
              {cellsOf(row, false)}
            </tr>
          ))}
          {[...new Map(losers.map((row) => [lost(row), row]))].map(([key, row]) => (
            <tr key={key} class={styles.struck}>
              <th scope="row">
                {losers.flatMap((each) => (lost(each) === key ? setUp.names[each.node] : [])).join(', ')} had
              </th>
              {cellsOf(row, true)}
            </tr>
          ))}
        </tbody>
      </table>
      {hasTerms && losers.length === 0 && (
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

/** A server learns only from the leader what is committed, and forgets it in a crash. */
function stateWords({ tag, mark }: SummaryCell, isStruck: boolean): string {
  const known = mark === 'committed' ? 'committed' : 'not known to be committed';
  return `${tag === undefined ? '' : `, term ${tag}`}, ${isStruck ? 'overwritten' : known}`;
}
