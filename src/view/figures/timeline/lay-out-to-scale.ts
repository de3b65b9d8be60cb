/** Lays out a story that has a time axis. Every event is drawn at its exact time, and only its words move aside. */
import { maxOrZero, drawTextLines } from '#view/figures/pictures/sketch.ts';
import { getFullSpan, layOutLabel, type TimelineLabel } from './label-layout.ts';
import { drawEventRow, finishStoryLayout, type StoryLayout } from './lay-out-story.ts';
import { groupStoryRows, type StoryRow } from './story-rows.ts';
import {
  createBoxBetween,
  recordEventArea,
  createTimelineSheet,
  type EventArea,
  type EventBox,
  type TimelineSheet,
} from './timeline-sheet.ts';
import { drawSlantedMessage } from './story-messages.ts';
import type { TransitEvent, Story, StoryEvent } from './story.ts';

/** The share of the width that the times take. The names above the lanes leave the same share free. */
const GUTTER = 0.12;
const TOP = 24;
const PER_MOMENT = 17;
const LEAST_TICK_GAP = 34;
/** A crowded story is made taller by these factors, until no label is further than `NEAR` from its event. */
const STRETCHES = [1, 1.2, 1.4, 1.6, 1.8, 2, 2.4];
const MOST_STRETCH = 3;
const NEAR = 16;

/** Returns a function that lays out the top of the story, always at the scale of the whole. */
export function createScaledLayout(story: Story, width: number): (shown: readonly StoryEvent[]) => StoryLayout {
  const times = [...new Set(story.events.map(({ at = 0 }) => at))];
  const first = times[0] ?? 0;
  const even = (PER_MOMENT * times.length) / Math.max(1, maxOrZero(times) - first);
  const scaleOf =
    (stretch: number): Scale =>
    (at = 0) =>
      TOP + (at - first) * even * stretch;
  const yOf =
    STRETCHES.map(scaleOf).find((scale) => isReadable(drawToScale(story, story.events, width, scale), scale)) ??
    scaleOf(MOST_STRETCH);
  return (shown) => {
    const sheet = drawToScale(story, shown, width, yOf);
    drawTicks(sheet, story, yOf);
    return finishStoryLayout(
      sheet,
      { ...story, events: shown },
      shown.map(({ at }) => yOf(at)),
      0,
    );
  };
}

type Scale = (at: number | undefined) => number;

/** The label of a bar may stand anywhere along it, as long as it ends before the bar does. */
function isReadable({ areas }: TimelineSheet, yOf: Scale): boolean {
  const events = [...areas.keys()];
  return [...areas].every(([event, { y, up, down }]) => {
    const end = events.findLast(({ move }) => move === event.move) ?? event;
    if ('lasts' in event) return end === event || y + down <= yOf(end.at);
    return y + down >= yOf(event.at) - NEAR && y - up <= yOf(end.at) + NEAR;
  });
}

function drawToScale(story: Story, shown: readonly StoryEvent[], width: number, yOf: Scale): TimelineSheet {
  const sheet = createTimelineSheet(story.lanes, width, { gutter: GUTTER * width });
  const lines = linesOfMessages(sheet, story, yOf);
  const taken = lines.flatMap(areasAlong);
  // The labels of messages choose first, because only their nearness says which arrow they belong to.
  for (const event of story.events) {
    if (event.kind !== 'sending') continue;
    const { y, ...words } = labelAlong(sheet, lines.find(({ passage }) => passage.sending === event.id) as Line, taken);
    taken.push({ ...words, y });
    if (!shown.includes(event)) continue;
    words.writeAt(y, 'strong');
    recordEventArea(sheet, event, y, [words]);
  }
  for (const row of groupStoryRows(shown).flatMap((each) =>
    'other' in each[0] ? [each] : each.map((event): StoryRow => [event]),
  )) {
    const [event] = row;
    const y = yOf(event.at);
    if ('sending' in event) {
      drawSlantedMessage(sheet, event, lines.find(({ passage }) => passage.move === event.move)?.top ?? y, y);
    } else if (event.kind === 'end') recordEventArea(sheet, event, y, [createBoxBetween(0, 0, 0)]);
    else if (event.kind !== 'sending') drawNear(sheet, row, story, y, taken);
  }
  return { ...sheet, bottom: () => maxOrZero([...sheet.areas.values()].map(({ y, down }) => y + down)) + 6 };
}

/** If the words have to move, a dot marks the time of their event. They move away from the message that is in their way. */
function drawNear(sheet: TimelineSheet, row: StoryRow, story: Story, y: number, taken: EventArea[]): void {
  const [event] = row;
  const lasts = event.kind === 'fact' && event.lasts;
  const lane = story.events.filter(
    (other) => 'node' in other && 'node' in event && other.node === event.node && other.at === event.at,
  );
  const isCause = !lasts && lane[0] === event && lane.some(({ kind }) => kind === 'sending');
  const place = (boxes: readonly EventBox[]): number => {
    const above = isCause ? freeHeight(boxes, y, -1, taken) : -Infinity;
    const top = lasts && lasts !== 'box' ? y + maxOrZero(boxes.map(({ up }) => up)) + 5 : y;
    const found = above > y - 3 * NEAR ? above : freeHeight(boxes, top, 1, taken);
    taken.push(...boxes.map((box) => ({ ...box, y: found })));
    return found;
  };
  drawEventRow({ ...sheet, place }, row, story);
  if (!lasts && (event.kind === 'tick' || event.kind === 'fact') && sheet.areas.get(event)?.y !== y) {
    sheet.sketch.bars.push({ at: [sheet.xOf(event.node) - 3.5, y - 3.5], size: [7, 7] });
  }
}

interface Line {
  readonly passage: TransitEvent;
  readonly top: number;
  /** The point at a share of the way. */
  readonly pointAt: (share: number) => readonly [x: number, y: number];
}

const linesOfMessages = ({ xOf }: TimelineSheet, { events }: Story, yOf: Scale): readonly Line[] =>
  events.flatMap((passage): Line[] => {
    if (!('sending' in passage)) return [];
    const x = xOf(passage.from);
    const top = yOf(events.find((event) => event.kind === 'sending' && event.id === passage.sending)?.at);
    return [
      {
        passage,
        top,
        pointAt: (share) => [x + share * (xOf(passage.node) - x), top + share * (yOf(passage.at) - top)],
      },
    ];
  });

const PIECES = 8;

const areasAlong = ({ pointAt }: Line): EventArea[] =>
  Array.from({ length: PIECES }, (_, piece) => {
    const [x, top] = pointAt(piece / PIECES);
    const [nextX, bottom] = pointAt((piece + 1) / PIECES);
    return { ...createBoxBetween(x, nextX, (bottom - top) / 2 + 2), y: (top + bottom) / 2 };
  });

/** The nearest height at which the boxes cover nothing, looking downwards (1) or upwards (-1). */
function freeHeight(boxes: readonly EventBox[], y: number, way: 1 | -1, taken: readonly EventArea[]): number {
  for (const { left, right, up, down } of boxes) {
    if (y < up) return way > 0 ? freeHeight(boxes, up, way, taken) : -Infinity;
    const hit = taken.find(
      (area) => area.left < right && left < area.right && area.y - area.up < y + down && y - up < area.y + area.down,
    );
    if (hit) return freeHeight(boxes, hit.y + way * (way > 0 ? hit.down + up + 0.1 : hit.up + down + 0.1), way, taken);
  }
  return y;
}

/** Tries above and below the line, in each gap that it crosses, and takes the nearest place. */
function labelAlong(
  sheet: TimelineSheet,
  { passage, pointAt }: Line,
  taken: readonly EventArea[],
): TimelineLabel & EventArea {
  const gaps = Math.max(1, Math.abs(passage.node - passage.from));
  const places = Array.from({ length: gaps }, (_, gap) => pointAt((gap + 0.5) / gaps)).flatMap(([x, onLine], gap) => {
    const words = layOutLabel(sheet, passage.label, { x, span: getFullSpan(sheet), room: sheet.pitch });
    return ([-1, 1] as const).map((way) => {
      const y = freeHeight([words], onLine, way, taken);
      return { words, y, cost: Math.abs(y - onLine) + way + gap };
    });
  });
  const { words, y } = places.reduce((best, other) => (other.cost < best.cost ? other : best));
  return { ...words, y };
}

/** Marks round times, as closely as they can be read. */
function drawTicks({ sketch, shapes, gutter, width, bottom }: TimelineSheet, { timeAxis }: Story, yOf: Scale): void {
  const { unit = 'units', perStep = 1 } = timeAxis ?? {};
  const least = Math.max((LEAST_TICK_GAP * perStep) / (yOf(1) - yOf(0)), unit === 'units' ? 1 : 0);
  const power = 10 ** Math.floor(Math.log10(least));
  const gap = ([1, 2, 5].find((digit) => digit * power >= least) ?? 10) * power;
  for (let time = 0; yOf(time / perStep) <= bottom() - 2; time += gap) {
    const y = yOf(time / perStep);
    if (y < 7) continue;
    drawTextLines(
      sketch,
      [`${Number(time.toPrecision(6))}${unit === 'units' ? '' : ` ${unit}`}`],
      [4, y - 7],
      undefined,
      'start',
    );
    shapes.push({ kind: 'rule', at: [gutter + 4, y - 0.3], size: [width - gutter - 8, 0.6] });
  }
}
