/**
 * Finds a free position on the stage for each chip (a message's tappable label). A box is `[centre, size]`, and all
 * lengths are in pixels.
 */
import type { Point } from '#content/figures/drawing.ts';
import type { NodeSeat } from './board-layout.ts';
import type { MessageChip } from '#view/figures/board-model/chips.ts';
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
  readonly stageSize: StageSize;
  readonly seats: readonly NodeSeat[];
  readonly chips: readonly MessageChip[];
  /** The key of the selected chip. */
  readonly selected: string | undefined;
  /** The keys of the chips that can't be delivered at the moment. They're the first to be collapsed. */
  readonly stuckKeys: readonly string[];
  /** Whether some messages are collapsed regardless of space, because they're old or idle. */
  readonly hasCollapsedMessages: boolean;
  /** Anything else on the stage that chips must avoid, such as crowns. */
  readonly obstacles: readonly StageBox[];
  /** Returns a chip's size or, without an argument, the size of the "more messages" button. */
  readonly sizeOf: (chip?: MessageChip) => Point;
  /** The previous layout. Chips stay put if they can, so that nothing moves just as the player is about to tap it. */
  readonly previousBoxes: ReadonlyMap<string, StageBox>;
}

/** The approximate spacing between candidate positions. */
const GRID_SPACING = 6;
/** The cost, as extra distance, of covering an inbox that may be needed or one of the selected chip's routes. */
const OBSTRUCTION_PENALTY = 70;
/** How far along its route a chip is placed. It stays closer to its sender than to its receivers. */
const ROUTE_FRACTION = 0.42;
/** How far a chip is moved to the side of the wire on a board with only two nodes. */
const SIDEWAYS_OFFSET = 70;

type BoxesByKey = ReadonlyMap<string, StageBox>;

/** The corners that chips can be packed from, each given as the x and y directions in which the chips spread. */
const CORNERS: readonly Point[] = [
  [1, 1],
  [-1, 1],
  [1, -1],
  [-1, -1],
];

/**
 * Returns each chip's box, by key. Chips go near their wires if they all fit that way, and are packed into a corner
 * otherwise. Any chip that still doesn't fit is left out, and the "more messages" button gets a box instead.
 */
export function layOutChips(input: ChipLayoutInput): BoxesByKey {
  const rankedChips = sortByPriority(input);
  const partialLayouts: BoxesByKey[] = [];
  // Try without the "more messages" button first, unless it's needed anyway. An `undefined` corner means near the
  // wires.
  for (const hasMoreButton of input.hasCollapsedMessages ? [true] : [false, true]) {
    for (const corner of [undefined, ...CORNERS]) {
      const boxes = placeChips(input, rankedChips, hasMoreButton, corner);
      const hasAllChips = rankedChips.every(({ key }) => boxes.has(key));
      if (hasAllChips && boxes.has(COLLAPSED_MESSAGES_KEY) === hasMoreButton) return boxes;
      if (hasMoreButton) partialLayouts.push(boxes);
    }
  }
  // No layout fits everything. Compare them by the highest-priority item that only one of the two has placed.
  const keys = [COLLAPSED_MESSAGES_KEY, ...rankedChips.map(({ key }) => key)];
  return partialLayouts.reduce((bestBoxes, boxes) => {
    const decidingKey = keys.find((key) => bestBoxes.has(key) !== boxes.has(key));
    return decidingKey !== undefined && boxes.has(decidingKey) ? boxes : bestBoxes;
  });
}

/**
 * Deliverable chips come before stuck ones, and chips that were already visible come before those that weren't. On a
 * tie, the chip that's later in the list comes first.
 */
function sortByPriority({ chips, stuckKeys, previousBoxes }: ChipLayoutInput): readonly MessageChip[] {
  const getRank = ({ key }: MessageChip): number =>
    2 * Number(stuckKeys.includes(key)) + Number(!previousBoxes.has(key));
  return chips.toReversed().toSorted((a, b) => getRank(a) - getRank(b));
}

/**
 * Places the selected chip, then the "more messages" button, then the other chips in order, skipping any that don't
 * fit. They're packed from `corner` or, without one, placed near their wires.
 */
function placeChips(
  input: ChipLayoutInput,
  rankedChips: readonly MessageChip[],
  hasMoreButton: boolean,
  corner: Point | undefined,
): BoxesByKey {
  const { stageSize, seats, chips, selected: selectedKey, obstacles, sizeOf, previousBoxes } = input;
  const getInboxBoxes = (chip: MessageChip): readonly StageBox[] =>
    chip.messages.map(({ to }) => [(seats[to] as NodeSeat).inbox, [TAP_TARGET_SIZE, TAP_TARGET_SIZE]]);
  const selectedChip = chips.find(({ key }) => key === selectedKey);
  const occupiedBoxes = [
    ...seats.flatMap(getSeatBoxes),
    ...obstacles,
    ...(selectedChip ? getInboxBoxes(selectedChip) : []),
  ];
  const allInboxes = chips.flatMap(getInboxBoxes);
  const placedBoxes = new Map<string, StageBox>();
  const isFree = (box: StageBox): boolean =>
    isInsideStage(box, stageSize) && !occupiedBoxes.some((occupiedBox) => boxesOverlap(box, occupiedBox));
  /** Whether a box is on or near a line from the selected chip to one of its inboxes. */
  const coversRoute = ([centre, size]: StageBox): boolean => {
    const routeStart = selectedChip && placedBoxes.get(selectedChip.key)?.[0];
    return (
      routeStart !== undefined &&
      getInboxBoxes(selectedChip as MessageChip).some(
        ([inbox]) => distanceFromLine(centre, routeStart, inbox) < size[1] * 0.7,
      )
    );
  };
  const placeBox = (key: string, size: Point, preferredPosition: Point): void => {
    // A box keeps its previous position if that's still free. When packing from a corner, only the selected chip does.
    const previousPosition = corner && key !== selectedKey ? undefined : previousBoxes.get(key)?.[0];
    const computeCost = (box: StageBox): number =>
      Math.hypot(box[0][0] - preferredPosition[0], box[0][1] - preferredPosition[1]) +
      OBSTRUCTION_PENALTY * (Number(allInboxes.some((inbox) => boxesOverlap(box, inbox))) + Number(coversRoute(box)));
    const findBox = () =>
      corner
        ? findFirstFreeBox(corner, stageSize, size, isFree)
        : findCheapestBox(stageSize, size, isFree, computeCost);
    const box: StageBox | undefined =
      previousPosition && isFree([previousPosition, size]) ? [previousPosition, size] : findBox();
    if (!box) return;
    placedBoxes.set(key, box);
    occupiedBoxes.push(box);
  };
  const placeChip = (chip: MessageChip): void => placeBox(chip.key, sizeOf(chip), getPreferredPosition(chip, seats));
  if (selectedChip) placeChip(selectedChip);
  if (hasMoreButton) {
    placeBox(COLLAPSED_MESSAGES_KEY, sizeOf(), [0, seats.some(({ isAbove }) => isAbove) ? stageSize.height / 2 : 0]);
  }
  for (const chip of rankedChips) if (chip !== selectedChip) placeChip(chip);
  return placedBoxes;
}

/** Returns the boxes occupied by a node and, if it's inset, by the tags that move onto the stage with it. */
function getSeatBoxes({ place, inset, isAbove }: NodeSeat): readonly StageBox[] {
  if (inset === 0) return [getNodeHitBox(place)];
  const [x, y] = place.at;
  const outwardDirection = isAbove ? -1 : 1;
  return [
    getNodeHitBox(place),
    [
      [x, y + (outwardDirection * (TAP_TARGET_SIZE + inset)) / 2],
      [3 * TAP_TARGET_SIZE, inset],
    ],
  ];
}

/**
 * Returns where a chip should ideally go, which is normally `ROUTE_FRACTION` of the way from the sender to the average
 * position of its receivers.
 */
function getPreferredPosition({ from, messages }: MessageChip, seats: readonly NodeSeat[]): Point {
  const { place, isInTable } = seats[from] as NodeSeat;
  const [x, y] = place.at;
  const receiverCentres = messages.map(({ to }) => (seats[to] as NodeSeat).place.at);
  const getReceiverMean = (axis: 0 | 1): number =>
    receiverCentres.reduce((sum, centre) => sum + centre[axis], 0) / receiverCentres.length;
  // A chip sent between the fact table's servers goes above their inboxes.
  if (isInTable && getReceiverMean(1) === y) {
    return [x + ROUTE_FRACTION * (getReceiverMean(0) - x), y - 2.5 * TAP_TARGET_SIZE];
  }
  // With only two nodes, a chip keeps to one side of the wire, so that a request and its response can pass each other.
  const sidewaysOffset = seats.length === 2 ? SIDEWAYS_OFFSET * Math.sign(y - getReceiverMean(1)) : 0;
  return [
    x + sidewaysOffset + ROUTE_FRACTION * (getReceiverMean(0) - x),
    y + ROUTE_FRACTION * (getReceiverMean(1) - y),
  ];
}

const isInsideStage = ([[x, y], [width, height]]: StageBox, stageSize: StageSize): boolean =>
  x >= width / 2 && x <= stageSize.width - width / 2 && y >= height / 2 && y <= stageSize.height - height / 2;

function findCheapestBox(
  stageSize: StageSize,
  size: Point,
  isFree: (box: StageBox) => boolean,
  computeCost: (box: StageBox) => number,
): StageBox | undefined {
  let bestBox: StageBox | undefined;
  let minCost = Infinity;
  for (const y of listCandidateCentres(stageSize.height, size[1])) {
    for (const x of listCandidateCentres(stageSize.width, size[0])) {
      const box: StageBox = [[x, y], size];
      const cost = isFree(box) ? computeCost(box) : Infinity;
      if (cost < minCost) [bestBox, minCost] = [box, cost];
    }
  }
  return bestBox;
}

/** Scans row by row from a corner, and returns the first free box. */
function findFirstFreeBox(
  [directionX, directionY]: Point,
  stageSize: StageSize,
  size: Point,
  isFree: (box: StageBox) => boolean,
): StageBox | undefined {
  const candidateXs = listCandidateCentres(stageSize.width, size[0]).toSorted((a, b) => directionX * (a - b));
  for (const y of listCandidateCentres(stageSize.height, size[1]).toSorted((a, b) => directionY * (a - b))) {
    const x = candidateXs.find((candidateX) => isFree([[candidateX, y], size]));
    if (x !== undefined) return [[x, y], size];
  }
  return undefined;
}

/**
 * Lists the candidate centres for a box along one axis, including both ends and the exact middle. The list is empty if
 * the box doesn't fit.
 */
function listCandidateCentres(stageLength: number, boxLength: number): readonly number[] {
  const freeLength = stageLength - boxLength;
  const stepCount = 2 * Math.max(1, Math.round(freeLength / GRID_SPACING / 2));
  return freeLength < 0
    ? []
    : Array.from({ length: stepCount + 1 }, (_, step) => boxLength / 2 + (freeLength * step) / stepCount);
}
