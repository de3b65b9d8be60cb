/** Draws what the machines know and hold: pills, log cells and the boxes of operations. */
import type { RunCell } from '#content/figures/figure.ts';
import { wrapLabel, maxOrZero, clampToCanvas, sum, estimateLabelWidth } from '#view/figures/pictures/sketch.ts';
import { PILL_LINE_HEIGHT, pillSize } from '#view/figures/pictures/pill-size.ts';
import { layOutPill, getLaneSpan, type TimelineLabel, type HorizontalSpan } from './label-layout.ts';
import { recordEventArea, type EventBox, type TimelineSheet } from './timeline-sheet.ts';
import type { StoryEventOf } from './story.ts';

type Fact = StoryEventOf<'fact'>;

/** One label, which can stand for the same fact on neighbouring lanes. */
interface Part {
  readonly facts: readonly Fact[];
  readonly label: TimelineLabel;
  readonly boxes: readonly EventBox[];
}

const CROWN = { halfWidth: 9, height: 14 };
const LEAST_REACH = 80;
const CELL = { height: 18, padding: 10, gap: 2 };

/** Draws simultaneous facts side by side. One that doesn't fit beside its neighbour goes directly below. */
export function drawFacts(sheet: TimelineSheet, facts: readonly Fact[], step?: number): void {
  const tiers: Part[][] = [];
  for (const part of partsOf(sheet, facts)) {
    const tier = tiers.find((others) => others.every(({ label }) => label.right <= part.label.left));
    if (tier) tier.push(part);
    else tiers.push([part]);
  }
  for (const [index, tier] of tiers.entries()) {
    const y = sheet.place(
      tier.flatMap(({ boxes }) => boxes),
      index > 0 ? 0 : step,
    );
    for (const part of tier) drawPart(sheet, part, y);
  }
}

function drawPart(sheet: TimelineSheet, { facts, label, boxes }: Part, y: number): void {
  label.writeAt(y, facts[0]?.tone);
  for (const fact of facts) {
    recordEventArea(sheet, fact, y, boxes);
    const x = sheet.xOf(fact.node);
    const { hasCrown } = fact;
    // Only a node wears a crown, so a faint dot stands below it, which the timeline does not paint.
    if (hasCrown) {
      sheet.sketch.nodes.push({
        id: `crown ${x} ${y}`,
        at: [x, y - label.up + 8],
        size: 'dot',
        state: 'faint',
        hasCrown,
      });
    }
  }
}

function partsOf(sheet: TimelineSheet, row: readonly Fact[]): readonly Part[] {
  const { xOf, pitch } = sheet;
  const groups: Fact[][] = [];
  for (const fact of row.toSorted((one, other) => xOf(one.node) - xOf(other.node))) {
    const last = groups.at(-1)?.at(-1);
    const isRepeat =
      last?.label === fact.label && last.tone === fact.tone && xOf(fact.node) - xOf(last.node) < 1.5 * pitch;
    const isPlain = !fact.cells && !fact.hasCrown && fact.lasts !== 'box';
    if (isRepeat && isPlain && pillSize(fact.label)[0] > pitch) groups.at(-1)?.push(fact);
    else groups.push([fact]);
  }
  return groups.map((facts) => {
    const fact = facts[0] as Fact;
    const x = xOf(fact.node);
    const label =
      facts.length > 1
        ? pillOfWidth(sheet, fact.label, x + ((facts.length - 1) * pitch) / 2, facts.length * pitch - 6)
        : labelOfFact(sheet, fact, spanInRow(sheet, fact, row));
    const crown = { left: x - CROWN.halfWidth, right: x + CROWN.halfWidth, up: label.up + CROWN.height, down: 0 };
    return { facts, label, boxes: fact.hasCrown ? [label, crown] : [label] };
  });
}

/**
 * A fact gets half of the way to the others in its row. In a run with times, it also stays clear of the next lanes, where
 * it would look like a pill that they share.
 */
function spanInRow(sheet: TimelineSheet, { node, at }: Fact, row: readonly Fact[]): HorizontalSpan {
  const { xOf, pitch } = sheet;
  const x = xOf(node);
  const reach = at === undefined ? Infinity : Math.max(LEAST_REACH, 0.8 * pitch);
  const borders = row.map((other) => (x + xOf(other.node)) / 2);
  const [left, right] = getLaneSpan(sheet, node);
  return [
    Math.max(left, x - reach, ...borders.flatMap((border) => (border < x ? border + 1 : []))),
    Math.min(right, x + reach, ...borders.flatMap((border) => (border > x ? border - 1 : []))),
  ];
}

function labelOfFact(
  sheet: TimelineSheet,
  { label, node, cells = [], lasts }: Fact,
  span: HorizontalSpan,
): TimelineLabel {
  if (cells.length > 0) return cellsOn(sheet, cells, sheet.xOf(node), span);
  // On a time axis, the next lane may have a label at the same height.
  if (sheet.gutter > 0 && lasts !== 'box') {
    return pillOfWidth(sheet, label, sheet.xOf(node), estimateLabelWidth(...wrapLabel(label, sheet.pitch - 8)) + 8);
  }
  if (lasts !== 'box') return layOutPill(sheet, label, node, span);
  // A box begins at its event, and is drawn once its end is known.
  const x = sheet.xOf(node);
  const half = Math.min(sheet.pitch / 2 - 2.5, 60);
  return {
    left: x - half,
    right: x + half,
    up: 0,
    down: wrapBoxLabel(label, 2 * half).length * PILL_LINE_HEIGHT + 9,
    writeAt: () => {},
  };
}

/** Breaks between the operations of a transaction before it breaks within one. */
export const wrapBoxLabel = (label: string, width: number): readonly string[] =>
  estimateLabelWidth(label) <= width - 4 ? [label] : label.split(/ · |, /).flatMap((part) => wrapLabel(part, width));

function pillOfWidth(sheet: TimelineSheet, label: string, x: number, width: number): TimelineLabel {
  const left = clampToCanvas(x, width, sheet.width) - width / 2;
  const lines = wrapLabel(label, width - 7);
  const half = pillSize(lines.join('\n'))[1] / 2;
  const writeAt: TimelineLabel['writeAt'] = (y, tone) =>
    sheet.shapes.push({ kind: 'pill', at: [left, y - half], size: [width, 2 * half], lines, tone });
  return { left, right: left + width, up: half + 1.5, down: half + 1.5, writeAt };
}

const cellPitch = ({ text }: RunCell): number => estimateLabelWidth(text) + CELL.padding + CELL.gap;

/** A log that is too long for its span continues on the next line. */
function cellsOn(
  sheet: TimelineSheet,
  cells: readonly RunCell[],
  x: number,
  [from, to]: HorizontalSpan,
): TimelineLabel {
  const lines: RunCell[][] = [];
  for (const cell of cells) {
    const line = lines.at(-1);
    if (line && sum([...line, cell].map(cellPitch)) <= to - from) line.push(cell);
    else lines.push([cell]);
  }
  const width = maxOrZero(lines.map((line) => sum(line.map(cellPitch)))) - CELL.gap;
  const left = clampToCanvas(x, width + 2, sheet.width) - width / 2;
  const half = (lines.length * (CELL.height + CELL.gap)) / 2;
  const writeAt = (y: number): void => {
    for (const [row, line] of lines.entries()) {
      for (const [index, cell] of line.entries()) {
        sheet.shapes.push({
          kind: cell.isCommitted ? 'committed' : 'box',
          at: [left + sum(line.slice(0, index).map(cellPitch)), y - half + 1 + row * (CELL.height + CELL.gap)],
          size: [cellPitch(cell) - CELL.gap, CELL.height],
          lines: [cell.text],
        });
      }
    }
  };
  return { left, right: left + width, up: half + 2, down: half + 2, writeAt };
}
