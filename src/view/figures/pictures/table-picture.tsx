/** Draws a table of facts, which a screen reader can walk through, or logs, of which it says each as one sentence. */
import { findCellIndex } from '#content/figures/picture-changes.ts';
import type { PictureServer } from '#content/figures/picture.ts';
import { useIsWide } from '#view/ui/layout/use-media-query.ts';
import { getTargetPartId, type TableOrLogsPicture } from './lay-out-picture.ts';
import { ServerBadge } from './server-badge.tsx';
import { sum } from './sketch.ts';
import {
  getCellLabel,
  layOutTable,
  TABLE_FONT_PX,
  type PictureTableRow,
  getServerAxis,
  type TableLayout,
} from './table-layout.ts';
import {
  describeTableCell,
  isCellCommitted,
  describeLogRow,
  describeTableServer,
  getCellTone,
} from './describe-table.ts';
import styles from './table.module.css';
import { CellTarget, needsTapSpace, type TargetView } from './targets.tsx';
import type { PictureSpace } from './use-picture-space.ts';

interface TablePictureProps {
  readonly picture: TableOrLogsPicture;
  readonly states: readonly TableOrLogsPicture[];
  readonly targets: readonly TargetView[];
  readonly room: PictureSpace;
}

/** The sizes of the letters where there is room, as in the stylesheet. */
const USUAL_LETTERS_PX = 14;
const WIDE_LETTERS_PX = 16;

export function TablePicture({ picture, states, targets, room }: TablePictureProps) {
  const tappable = targets.filter(needsTapSpace);
  const { minWidthPx } = layOutTable(picture, states, 0, tappable);
  const isWide = useIsWide() && room.isMeasured;
  const wantedPx = (isWide ? WIDE_LETTERS_PX : USUAL_LETTERS_PX) * room.scale;
  const lettersPx = Math.min(wantedPx, (TABLE_FONT_PX * room.widthPx) / minWidthPx);
  const layout = layOutTable(picture, states, (room.widthPx * TABLE_FONT_PX) / lettersPx, tappable);
  const columnIds = layout.columns.map((column) => column?.id);
  const targetAt = (id: string | undefined, index?: number) =>
    targets.find((target) => {
      const [part, key] = getTargetPartId(target).split('.');
      return part === id && (key === undefined ? undefined : findCellIndex(key, columnIds)) === index;
    });
  const isLogs = picture.kind === 'logs';
  const measures = { '--row-width': `${room.widthPx}px`, ...(lettersPx < wantedPx && { fontSize: `${lettersPx}px` }) };
  return (
    <table
      class={styles.table}
      data-kind={picture.kind}
      {...(isLogs ? { role: 'none' } : { 'aria-label': picture.meaning })}
      // A prerendered page may have no style attribute, so the stylesheet has to do until the room is measured.
      style={room.isMeasured ? measures : undefined}
    >
      {isLogs && <caption class="hidden-text">{picture.meaning}</caption>}
      <colgroup>
        {layout.widthsPx.map((widthPx, index) => (
          <col key={index} {...{ width: `${((100 * widthPx) / sum(layout.widthsPx)).toFixed(1)}%` }} />
        ))}
      </colgroup>
      {layout.hasHead && <Head {...{ picture, layout, targetAt }} />}
      <tbody>
        {layout.rows.map((row, slot) =>
          row ? (
            <BodyRow key={slot} {...{ picture, layout, targetAt, row }} />
          ) : (
            <tr key={slot} class={styles.free} aria-hidden="true">
              <td colSpan={layout.widthsPx.length} />
            </tr>
          ),
        )}
      </tbody>
    </table>
  );
}

interface PartProps {
  readonly picture: TableOrLogsPicture;
  readonly layout: TableLayout;
  /** The target on a row or a column, or on the cell of a row with this index. */
  readonly targetAt: (id: string | undefined, index?: number) => TargetView | undefined;
}

function Head({ picture, layout, targetAt }: PartProps) {
  const isLogs = picture.kind === 'logs';
  return (
    <thead data-has-crowns={layout.hasCrowns || undefined}>
      <tr>
        <td />
        {layout.columns.map((column: PictureServer | undefined, index) =>
          column ? (
            <th key={index} scope="col" data-tone={column.tone}>
              <Heading of={column} isServer={getServerAxis(picture) === 'columns'} said={isLogs ? '' : undefined} />
              {layout.hasColumnNotes && <span class={styles.note}> {column.note}</span>}
              <CellTarget target={targetAt(column.id)} />
            </th>
          ) : (
            <td key={index} />
          ),
        )}
        {layout.hasNotes && <td />}
      </tr>
    </thead>
  );
}

function BodyRow({ picture, layout, targetAt, row }: PartProps & { readonly row: PictureTableRow }) {
  const isLogs = picture.kind === 'logs';
  const hues = isLogs ? picture.hues : undefined;
  const said = isLogs ? describeLogRow(row, layout.columns) : undefined;
  return (
    <tr data-state={row.state}>
      <th scope="row" data-tone={row.tone}>
        <Heading of={row} isServer={getServerAxis(picture) === 'rows'} said={said} />
        <CellTarget target={targetAt(row.id)} isOfRow />
      </th>
      {layout.columns.map((_, index) => (
        <td key={index} data-hue={hues?.[getCellLabel(row.cells[index])]}>
          <CellWords row={row} index={index} said={isLogs ? '' : describeTableCell(row, index)} />
          <CellTarget target={targetAt(row.id, index)} />
        </td>
      ))}
      {layout.hasNotes && (
        <td class={styles.note} data-tone={row.tone} aria-hidden={isLogs || undefined}>
          {row.note}
        </td>
      )}
    </tr>
  );
}

function CellWords({
  row,
  index,
  said,
}: {
  readonly row: PictureTableRow;
  readonly index: number;
  readonly said: string;
}) {
  const label = getCellLabel(row.cells[index]);
  const tone = getCellTone(row.cells[index]);
  if (!tone && !label) return null;
  const isReworded = said !== label;
  return (
    <>
      <span
        class={styles.cell}
        data-tone={tone}
        data-committed={isCellCommitted(row, index) || undefined}
        aria-hidden={isReworded || undefined}
      >
        {label}
      </span>
      {isReworded && <Said words={said} />}
    </>
  );
}

interface HeadingProps {
  readonly of: PictureServer;
  readonly isServer: boolean;
  /** What a screen reader says in place of the heading's own words. */
  readonly said: string | undefined;
}

function Heading({ of: server, isServer, said = isServer ? describeTableServer(server) : server.label }: HeadingProps) {
  const { label, state, hasCrown } = server;
  const isReworded = said !== label;
  if (!isServer && !isReworded) return <>{label}</>;
  return (
    <>
      <span class={isServer ? styles.server : undefined} data-state={state} aria-hidden={isReworded || undefined}>
        {label}
        {isServer && hasCrown && <ServerBadge sign="crown" />}
        {isServer && state === 'down' && <ServerBadge sign="cross" />}
      </span>
      {isReworded && <Said words={said} />}
    </>
  );
}

const Said = ({ words }: { readonly words: string }) => (words ? <span class="hidden-text">{words}</span> : null);
