/** Draws the machines' facts as pills, log cells and operation boxes. Lengths are in canvas units. */
import type { RunCell } from '#content/figures/figure.ts';
import { wrapLabel, maxOrZero, clampToCanvas, sum, estimateLabelWidth } from '#view/figures/pictures/canvas.ts';
import { PILL_LINE_HEIGHT, pillSize } from '#view/figures/pictures/pill-size.ts';
import { layOutPill, getLaneSpan, type TimelineLabel, type HorizontalSpan } from './label-layout.ts';
import { recordEventArea, type EventBox, type TimelineSheet } from './timeline-sheet.ts';
import type { TimelineEventOf } from './events.ts';

type Fact = TimelineEventOf<'fact'>;

/** One label and the facts that it represents. Adjacent lanes with the same fact can share a label. */
interface FactGroup {
  readonly facts: readonly Fact[];
  readonly label: TimelineLabel;
  readonly boxes: readonly EventBox[];
}

const CROWN = { halfWidth: 9, height: 14 };
/** In a timed run, a fact's label may extend 80% of the way to the next lane, or this far if that's more. */
const MIN_LABEL_REACH = 80;
const CELL = { height: 18, padding: 10, gap: 2 };

/** Draws simultaneous facts side by side. A fact that would overlap its neighbour goes in a lower tier (line). */
export function drawFacts(sheet: TimelineSheet, facts: readonly Fact[], minStep?: number): void {
  const tiers: FactGroup[][] = [];
  for (const group of layOutFactGroups(sheet, facts)) {
    const tier = tiers.find((placedGroups) => placedGroups.every(({ label }) => label.right <= group.label.left));
    if (tier) tier.push(group);
    else tiers.push([group]);
  }
  for (const [index, tier] of tiers.entries()) {
    const y = sheet.place(
      tier.flatMap(({ boxes }) => boxes),
      index > 0 ? 0 : minStep,
    );
    for (const group of tier) drawFactGroup(sheet, group, y);
  }
}

function drawFactGroup(sheet: TimelineSheet, { facts, label, boxes }: FactGroup, y: number): void {
  label.drawAt(y, facts[0]?.tone);
  for (const fact of facts) {
    recordEventArea(sheet, fact, y, boxes);
    const x = sheet.xOf(fact.node);
    const { hasCrown } = fact;
    // Only a node can have a crown, so add a faint dot to carry it. The timeline's CSS hides the dot.
    if (hasCrown) {
      sheet.canvas.nodes.push({
        id: `crown ${x} ${y}`,
        at: [x, y - label.up + 8],
        size: 'dot',
        state: 'faint',
        hasCrown,
      });
    }
  }
}

/**
 * Lays out a row's labels. Identical plain facts on adjacent lanes share one pill if each would be wider than a lane.
 */
function layOutFactGroups(sheet: TimelineSheet, row: readonly Fact[]): readonly FactGroup[] {
  const { xOf, laneSpacing } = sheet;
  const groups: Fact[][] = [];
  for (const fact of row.toSorted((a, b) => xOf(a.node) - xOf(b.node))) {
    const previous = groups.at(-1)?.at(-1);
    // Less than 1.5 lane spacings apart means that the lanes are adjacent.
    const isRepeat =
      previous?.label === fact.label &&
      previous.tone === fact.tone &&
      xOf(fact.node) - xOf(previous.node) < 1.5 * laneSpacing;
    const isPlain = !fact.cells && !fact.hasCrown && fact.lasts !== 'box';
    if (isRepeat && isPlain && pillSize(fact.label)[0] > laneSpacing) groups.at(-1)?.push(fact);
    else groups.push([fact]);
  }
  return groups.map((facts) => {
    const fact = facts[0] as Fact;
    const x = xOf(fact.node);
    const label =
      facts.length > 1
        ? layOutFixedWidthPill(
            sheet,
            fact.label,
            x + ((facts.length - 1) * laneSpacing) / 2,
            facts.length * laneSpacing - 6,
          )
        : layOutFactLabel(sheet, fact, getSpanInRow(sheet, fact, row));
    const crownBox = { left: x - CROWN.halfWidth, right: x + CROWN.halfWidth, up: label.up + CROWN.height, down: 0 };
    return { facts, label, boxes: fact.hasCrown ? [label, crownBox] : [label] };
  });
}

/**
 * Returns the horizontal range that a fact's label can use, which ends halfway to the other facts in its row. In a
 * timed run it also stays clear of the adjacent lanes, where it would look like a shared pill.
 */
function getSpanInRow(sheet: TimelineSheet, { node, at }: Fact, row: readonly Fact[]): HorizontalSpan {
  const { xOf, laneSpacing } = sheet;
  const x = xOf(node);
  const reach = at === undefined ? Infinity : Math.max(MIN_LABEL_REACH, 0.8 * laneSpacing);
  const midpoints = row.map((fact) => (x + xOf(fact.node)) / 2);
  const [left, right] = getLaneSpan(sheet, node);
  return [
    Math.max(left, x - reach, ...midpoints.flatMap((midpoint) => (midpoint < x ? midpoint + 1 : []))),
    Math.min(right, x + reach, ...midpoints.flatMap((midpoint) => (midpoint > x ? midpoint - 1 : []))),
  ];
}

function layOutFactLabel(
  sheet: TimelineSheet,
  { label, node, cells = [], lasts }: Fact,
  span: HorizontalSpan,
): TimelineLabel {
  if (cells.length > 0) return layOutCells(sheet, cells, sheet.xOf(node), span);
  // With a time axis, the next lane may have a label at the same height, so keep the pill within one lane's width.
  if (sheet.gutter > 0 && lasts !== 'box') {
    return layOutFixedWidthPill(
      sheet,
      label,
      sheet.xOf(node),
      estimateLabelWidth(...wrapLabel(label, sheet.laneSpacing - 8)) + 8,
    );
  }
  if (lasts !== 'box') return layOutPill(sheet, label, node, span);
  // A box starts at its event. Only reserve its space here, because `drawIntervals` draws it once the end is known.
  const x = sheet.xOf(node);
  const halfWidth = Math.min(sheet.laneSpacing / 2 - 2.5, 60);
  return {
    left: x - halfWidth,
    right: x + halfWidth,
    up: 0,
    down: wrapBoxLabel(label, 2 * halfWidth).length * PILL_LINE_HEIGHT + 9,
    drawAt: () => {},
  };
}

/** Wraps a box's label, preferring breaks between a transaction's operations to breaks within an operation. */
export const wrapBoxLabel = (label: string, width: number): readonly string[] =>
  estimateLabelWidth(label) <= width - 4
    ? [label]
    : label.split(/ · |, /).flatMap((operation) => wrapLabel(operation, width));

function layOutFixedWidthPill(sheet: TimelineSheet, label: string, x: number, width: number): TimelineLabel {
  const left = clampToCanvas(x, width, sheet.width) - width / 2;
  const lines = wrapLabel(label, width - 7);
  const halfHeight = pillSize(lines.join('\n'))[1] / 2;
  const drawAt: TimelineLabel['drawAt'] = (y, tone) =>
    sheet.shapes.push({ kind: 'pill', at: [left, y - halfHeight], size: [width, 2 * halfHeight], lines, tone });
  return { left, right: left + width, up: halfHeight + 1.5, down: halfHeight + 1.5, drawAt };
}

const getCellWidthWithGap = ({ text }: RunCell): number => estimateLabelWidth(text) + CELL.padding + CELL.gap;

/** Lays out a log's cells, wrapping onto another line if they don't fit in the span. */
function layOutCells(
  sheet: TimelineSheet,
  cells: readonly RunCell[],
  x: number,
  [spanLeft, spanRight]: HorizontalSpan,
): TimelineLabel {
  const lines: RunCell[][] = [];
  for (const cell of cells) {
    const line = lines.at(-1);
    if (line && sum([...line, cell].map(getCellWidthWithGap)) <= spanRight - spanLeft) line.push(cell);
    else lines.push([cell]);
  }
  const width = maxOrZero(lines.map((line) => sum(line.map(getCellWidthWithGap)))) - CELL.gap;
  const left = clampToCanvas(x, width + 2, sheet.width) - width / 2;
  const halfHeight = (lines.length * (CELL.height + CELL.gap)) / 2;
  const drawAt = (y: number): void => {
    for (const [row, line] of lines.entries()) {
      for (const [index, cell] of line.entries()) {
        sheet.shapes.push({
          kind: cell.isCommitted ? 'committed' : 'box',
          at: [
            left + sum(line.slice(0, index).map(getCellWidthWithGap)),
            y - halfHeight + 1 + row * (CELL.height + CELL.gap),
          ],
          size: [getCellWidthWithGap(cell) - CELL.gap, CELL.height],
          lines: [cell.text],
        });
      }
    }
  };
  return { left, right: left + width, up: halfHeight + 2, down: halfHeight + 2, drawAt };
}
