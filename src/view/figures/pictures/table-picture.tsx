/**
 * Draws a table of facts, which screen readers can navigate by cell, or a set of logs, each read out as one sentence.
 */
import { findCellIndex } from '#content/figures/picture-changes.ts';
import type { PictureServer } from '#content/figures/picture.ts';
import { useIsWide } from '#view/ui/layout/use-media-query.ts';
import { getTargetPartId, type TableOrLogsPicture } from './lay-out-picture.ts';
import { ServerBadge } from './server-badge.tsx';
import { sum } from './canvas.ts';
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
  readonly space: PictureSpace;
}

/** The font sizes on normal and wide screens, if the table fits. These match the stylesheet. */
const DEFAULT_FONT_PX = 14;
const WIDE_SCREEN_FONT_PX = 16;

export function TablePicture({ picture, states, targets, space }: TablePictureProps) {
  const tappableTargets = targets.filter(needsTapSpace);
  // Lay out the table once to find its minimum width, and shrink the font if that width wouldn't fit.
  const { minWidthPx } = layOutTable(picture, states, 0, tappableTargets, space.hasWideLetters);
  const isWide = useIsWide() && space.isMeasured;
  const preferredFontPx = (isWide ? WIDE_SCREEN_FONT_PX : DEFAULT_FONT_PX) * space.scale;
  const fontPx = Math.min(preferredFontPx, (TABLE_FONT_PX * space.widthPx) / minWidthPx);
  const availableWidthPx = (space.widthPx * TABLE_FONT_PX) / fontPx;
  const layout = layOutTable(picture, states, availableWidthPx, tappableTargets, space.hasWideLetters);
  const columnIds = layout.columns.map((column) => column?.id);
  const findTarget = (id: string | undefined, index?: number) =>
    targets.find((target) => {
      // A cell's ID is `row.column`, or `row.2` for the row's second cell.
      const [partId, cellKey] = getTargetPartId(target).split('.');
      return partId === id && (cellKey === undefined ? undefined : findCellIndex(cellKey, columnIds)) === index;
    });
  const isLogs = picture.kind === 'logs';
  const measuredStyle = {
    '--row-width': `${space.widthPx}px`,
    ...(fontPx < preferredFontPx && { fontSize: `${fontPx}px` }),
  };
  return (
    <table
      class={styles.table}
      data-kind={picture.kind}
      {...(isLogs ? { role: 'none' } : { 'aria-label': picture.meaning })}
      // A prerendered page can't have `style` attributes, so rely on the stylesheet until the space has been measured.
      style={space.isMeasured ? measuredStyle : undefined}
    >
      {isLogs && <caption class="hidden-text">{picture.meaning}</caption>}
      <colgroup>
        {layout.widthsPx.map((widthPx, index) => (
          <col key={index} {...{ width: `${((100 * widthPx) / sum(layout.widthsPx)).toFixed(1)}%` }} />
        ))}
      </colgroup>
      {layout.hasHead && <TableHead {...{ picture, layout, findTarget }} />}
      <tbody>
        {layout.rows.map((row, slot) =>
          row ? (
            <BodyRow key={slot} {...{ picture, layout, findTarget, row }} />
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

interface TableSectionProps {
  readonly picture: TableOrLogsPicture;
  readonly layout: TableLayout;
  /** Finds the target on the row or column with this ID or, if `index` is given, on that cell of the row. */
  readonly findTarget: (id: string | undefined, index?: number) => TargetView | undefined;
}

function TableHead({ picture, layout, findTarget }: TableSectionProps) {
  const isLogs = picture.kind === 'logs';
  return (
    <thead data-has-crowns={layout.hasCrowns || undefined}>
      <tr>
        <td />
        {layout.columns.map((column: PictureServer | undefined, index) =>
          column ? (
            <th key={index} scope="col" data-tone={column.tone}>
              <Heading
                heading={column}
                isServer={getServerAxis(picture) === 'columns'}
                spokenText={isLogs ? '' : undefined}
              />
              {layout.hasColumnNotes && <span class={styles.note}> {column.note}</span>}
              <CellTarget target={findTarget(column.id)} />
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

function BodyRow({ picture, layout, findTarget, row }: TableSectionProps & { readonly row: PictureTableRow }) {
  const isLogs = picture.kind === 'logs';
  const hues = isLogs ? picture.hues : undefined;
  const spokenText = isLogs ? describeLogRow(row, layout.columns) : undefined;
  return (
    <tr data-state={row.state}>
      <th scope="row" data-tone={row.tone}>
        <Heading heading={row} isServer={getServerAxis(picture) === 'rows'} spokenText={spokenText} />
        <CellTarget target={findTarget(row.id)} coversRow />
      </th>
      {layout.columns.map((_, index) => (
        <td key={index} data-hue={hues?.[getCellLabel(row.cells[index])]}>
          <CellText row={row} index={index} spokenText={isLogs ? '' : describeTableCell(row, index)} />
          <CellTarget target={findTarget(row.id, index)} />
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

function CellText({
  row,
  index,
  spokenText,
}: {
  readonly row: PictureTableRow;
  readonly index: number;
  /** The text for screen readers. */
  readonly spokenText: string;
}) {
  const label = getCellLabel(row.cells[index]);
  const tone = getCellTone(row.cells[index]);
  if (!tone && !label) return null;
  const hasDifferentSpokenText = spokenText !== label;
  return (
    <>
      <span
        class={styles.cell}
        data-tone={tone}
        data-committed={isCellCommitted(row, index) || undefined}
        aria-hidden={hasDifferentSpokenText || undefined}
      >
        {label}
      </span>
      {hasDifferentSpokenText && <ScreenReaderText text={spokenText} />}
    </>
  );
}

interface HeadingProps {
  readonly heading: PictureServer;
  readonly isServer: boolean;
  /**
   * The text that screen readers read instead of the heading's label. '' hides the heading from them, and `undefined`
   * uses the default.
   */
  readonly spokenText: string | undefined;
}

function Heading({
  heading: server,
  isServer,
  spokenText = isServer ? describeTableServer(server) : server.label,
}: HeadingProps) {
  const { label, state, hasCrown } = server;
  const hasDifferentSpokenText = spokenText !== label;
  if (!isServer && !hasDifferentSpokenText) return <>{label}</>;
  return (
    <>
      <span
        class={isServer ? styles.server : undefined}
        data-state={state}
        aria-hidden={hasDifferentSpokenText || undefined}
      >
        {label}
        {isServer && hasCrown && <ServerBadge symbol="crown" />}
        {isServer && state === 'down' && <ServerBadge symbol="cross" />}
      </span>
      {hasDifferentSpokenText && <ScreenReaderText text={spokenText} />}
    </>
  );
}

const ScreenReaderText = ({ text }: { readonly text: string }) =>
  text ? <span class="hidden-text">{text}</span> : null;
