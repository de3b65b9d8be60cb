/** Finds a free place on the stage for each chip. All numbers are pixels. */
import type { Point } from '#content/figures/drawing.ts';
import type { NodeSeat } from './board-layout.ts';
import type { MessageChip } from '#view/figures/board/chips.ts';
import {
  distanceFromLine,
  boxesOverlap,
  TAP_TARGET_SIZE,
  getNodeHitBox,
  type StageBox,
  type StageSize,
} from './stage-geometry.ts';
import { COLLAPSED_MESSAGES_KEY } from './use-board-controls.ts';

export interface ChipLayoutInput {
  readonly room: StageSize;
  readonly seats: readonly NodeSeat[];
  readonly chips: readonly MessageChip[];
  readonly selected: string | undefined;
  /** The keys of the chips that cannot arrive now. They are the first to be folded. */
  readonly stuck: readonly string[];
  /** Whether some messages are folded in any case, because they are old or no longer matter. */
  readonly hasFolded: boolean;
  /** What else stands on the stage, such as crowns. */
  readonly obstacles: readonly StageBox[];
  /** Without a chip, the size of the fold. */
  readonly sizeOf: (chip?: MessageChip) => Point;
  /** Where things stood before. They stay there if they can, so that nothing moves away from the finger. */
  readonly earlier: ReadonlyMap<string, StageBox>;
}

/** The distance between the places that are tried. */
const GRID = 6;
/** A chip would rather stand so much further away than cover an inbox that may be needed, or a route of the selected chip. */
const DETOUR = 70;
/** How far a chip has come on its way. It stays nearer to its sender than to its receivers. */
const SHARE_OF_WAY = 0.42;
const ASIDE = 70;

type Places = ReadonlyMap<string, StageBox>;

/** The corners from which chips can be packed, as the directions in which they spread. */
const CORNERS: readonly Point[] = [
  [1, 1],
  [-1, 1],
  [1, -1],
  [-1, -1],
];

/**
 * By key. Chips stand near their wires if all of them fit that way, and are packed tightly otherwise. A chip for which there
 * is still no room is missing, and then the fold has a place.
 */
export function layOutChips(plan: ChipLayoutInput): Places {
  const ranked = byRank(plan);
  const tried: Places[] = [];
  for (const hasFold of plan.hasFolded ? [true] : [false, true]) {
    for (const corner of [undefined, ...CORNERS]) {
      const places = placeAll(plan, ranked, hasFold, corner);
      const hasAll = ranked.every(({ key }) => places.has(key));
      if (hasAll && places.has(COLLAPSED_MESSAGES_KEY) === hasFold) return places;
      if (hasFold) tried.push(places);
    }
  }
  const keys = [COLLAPSED_MESSAGES_KEY, ...ranked.map(({ key }) => key)];
  return tried.reduce((best, places) => {
    const deciding = keys.find((key) => best.has(key) !== places.has(key));
    return deciding !== undefined && places.has(deciding) ? places : best;
  });
}

/** A chip that can arrive gets its place before one that cannot, and one that was in view before one that was not. */
function byRank({ chips, stuck, earlier }: ChipLayoutInput): readonly MessageChip[] {
  const rankOf = ({ key }: MessageChip): number => 2 * Number(stuck.includes(key)) + Number(!earlier.has(key));
  return chips.toReversed().toSorted((one, other) => rankOf(one) - rankOf(other));
}

function placeAll(
  plan: ChipLayoutInput,
  ranked: readonly MessageChip[],
  hasFold: boolean,
  corner: Point | undefined,
): Places {
  const { room, seats, chips, selected, obstacles, sizeOf, earlier } = plan;
  const inboxesOf = (chip: MessageChip): readonly StageBox[] =>
    chip.messages.map(({ to }) => [(seats[to] as NodeSeat).inbox, [TAP_TARGET_SIZE, TAP_TARGET_SIZE]]);
  const first = chips.find(({ key }) => key === selected);
  const taken = [...seats.flatMap(boxesOf), ...obstacles, ...(first ? inboxesOf(first) : [])];
  const otherInboxes = chips.flatMap(inboxesOf);
  const placed = new Map<string, StageBox>();
  const isFree = (box: StageBox): boolean => isInside(box, room) && !taken.some((other) => boxesOverlap(box, other));
  const coversRoute = ([at, size]: StageBox): boolean => {
    const start = first && placed.get(first.key)?.[0];
    return (
      start !== undefined &&
      inboxesOf(first as MessageChip).some(([inbox]) => distanceFromLine(at, start, inbox) < size[1] * 0.7)
    );
  };
  const put = (key: string, size: Point, wanted: Point): void => {
    const kept = corner && key !== selected ? undefined : earlier.get(key)?.[0];
    const costOf = (box: StageBox): number =>
      Math.hypot(box[0][0] - wanted[0], box[0][1] - wanted[1]) +
      DETOUR * (Number(otherInboxes.some((inbox) => boxesOverlap(box, inbox))) + Number(coversRoute(box)));
    const find = () => (corner ? firstFrom(corner, room, size, isFree) : cheapest(room, size, isFree, costOf));
    const box: StageBox | undefined = kept && isFree([kept, size]) ? [kept, size] : find();
    if (!box) return;
    placed.set(key, box);
    taken.push(box);
  };
  const putChip = (chip: MessageChip): void => put(chip.key, sizeOf(chip), wantedPlace(chip, seats));
  if (first) putChip(first);
  if (hasFold) put(COLLAPSED_MESSAGES_KEY, sizeOf(), [0, seats.some(({ isAbove }) => isAbove) ? room.height / 2 : 0]);
  for (const chip of ranked) if (chip !== first) putChip(chip);
  return placed;
}

/** A node, and the tags that follow it onto the stage. */
function boxesOf({ place, inset, isAbove }: NodeSeat): readonly StageBox[] {
  if (inset === 0) return [getNodeHitBox(place)];
  const [x, y] = place.at;
  const outwards = isAbove ? -1 : 1;
  return [
    getNodeHitBox(place),
    [
      [x, y + (outwards * (TAP_TARGET_SIZE + inset)) / 2],
      [3 * TAP_TARGET_SIZE, inset],
    ],
  ];
}

function wantedPlace({ from, messages }: MessageChip, seats: readonly NodeSeat[]): Point {
  const { place, isInTable } = seats[from] as NodeSeat;
  const [x, y] = place.at;
  const ends = messages.map(({ to }) => (seats[to] as NodeSeat).place.at);
  const mean = (axis: 0 | 1): number => ends.reduce((sum, end) => sum + end[axis], 0) / ends.length;
  // Between the servers of a table, a chip stands above their inboxes.
  if (isInTable && mean(1) === y) return [x + SHARE_OF_WAY * (mean(0) - x), y - 2.5 * TAP_TARGET_SIZE];
  // Between only two nodes, a chip keeps to its side of the wire, so that a request and its answer pass each other.
  const aside = seats.length === 2 ? ASIDE * Math.sign(y - mean(1)) : 0;
  return [x + aside + SHARE_OF_WAY * (mean(0) - x), y + SHARE_OF_WAY * (mean(1) - y)];
}

const isInside = ([[x, y], [width, height]]: StageBox, room: StageSize): boolean =>
  x >= width / 2 && x <= room.width - width / 2 && y >= height / 2 && y <= room.height - height / 2;

function cheapest(
  room: StageSize,
  size: Point,
  isFree: (box: StageBox) => boolean,
  costOf: (box: StageBox) => number,
): StageBox | undefined {
  let best: StageBox | undefined;
  let least = Infinity;
  for (const y of placesAlong(room.height, size[1])) {
    for (const x of placesAlong(room.width, size[0])) {
      const box: StageBox = [[x, y], size];
      const cost = isFree(box) ? costOf(box) : Infinity;
      if (cost < least) [best, least] = [box, cost];
    }
  }
  return best;
}

function firstFrom(
  [across, down]: Point,
  room: StageSize,
  size: Point,
  isFree: (box: StageBox) => boolean,
): StageBox | undefined {
  const columns = placesAlong(room.width, size[0]).toSorted((one, other) => across * (one - other));
  for (const y of placesAlong(room.height, size[1]).toSorted((one, other) => down * (one - other))) {
    const x = columns.find((each) => isFree([[each, y], size]));
    if (x !== undefined) return [[x, y], size];
  }
  return undefined;
}

/** The middles that something of this length can have, with both ends and the very middle among them. */
function placesAlong(whole: number, length: number): readonly number[] {
  const free = whole - length;
  const steps = 2 * Math.max(1, Math.round(free / GRID / 2));
  return free < 0 ? [] : Array.from({ length: steps + 1 }, (_, step) => length / 2 + (free * step) / steps);
}
