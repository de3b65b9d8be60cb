/** The buttons below the stage: one for each move that isn't made on a message. */
import { maxOrZero } from '#view/figures/pictures/sketch.ts';
import type { ActionButton } from '#view/figures/timeline/action-buttons.ts';
import type { MoveOffer } from '#view/figures/timeline/move-offer.ts';
import { countSlotRows, type SlottedButton } from '#view/figures/timeline/slots.ts';
import type { BoardMove } from '#simulation/puzzles/board-moves.ts';
import type { BoardState, MoveHandle } from '#simulation/simulator/board.ts';

/** The room for the buttons of a whole game. */
export interface StageGrid {
  readonly columns: number;
  /** For the moves of the nodes. Any others get a row below these. */
  readonly rows: number;
  readonly hasSharedRow: boolean;
  /** Whether each node has its buttons in the column below it. */
  readonly isByNode: boolean;
  readonly canDrop: boolean;
}

export interface StageButton extends ActionButton {
  /** The node that it belongs to, or `SHARED`. */
  readonly group: number;
}

export const SHARED_GROUP = -1;
/** A phone has no room to reserve more. */
const MOST_ROWS = 4;

/** The `samples` are the moves of positions that a game passes through. */
export function computeStageGrid(
  nodes: number,
  samples: readonly (readonly BoardMove[])[],
  isByNode: boolean,
): StageGrid {
  const handles = samples.map((moves) => moves.flatMap((move) => move.handles.slice(-1)));
  const owners = handles.map((all) => all.flatMap((handle) => (handle.on === 'node' ? handle.node : [])));
  const busiest = maxOrZero(owners.flatMap((all) => all.map((node) => all.filter((other) => other === node).length)));
  const columns = isByNode ? nodes : Math.max(2, Math.ceil(nodes / 2));
  return {
    columns,
    rows: isByNode ? Math.min(MOST_ROWS, busiest) : Math.ceil(nodes / columns),
    hasSharedRow: handles.flat().some(({ on }) => on !== 'node'),
    isByNode,
    canDrop: handles.flat().some((handle) => handle.on === 'message' && handle.kind === 'drop'),
  };
}

/** A move between two nodes has a handle on each, and the last one names both. */
export function buildStageButtons({ state, moves, forbidden = [] }: MoveOffer): readonly StageButton[] {
  return [
    ...moves.map(({ index, handles }) => ({ handle: handles.at(-1), index, isDisabled: false })),
    ...forbidden.map(({ handle, rule }) => ({ handle, refusal: rule, isDisabled: true })),
  ].flatMap(({ handle, ...button }): StageButton | [] => {
    if (!handle || handle.on === 'message' || (state.distances && isPlacement(handle))) return [];
    const label = labelOf(handle, state);
    // An election keeps its place when its term rises.
    return {
      ...button,
      label,
      key: label.replace(/term \d+/, 'term'),
      group: handle.on === 'node' ? handle.node : SHARED_GROUP,
    };
  });
}

/** On a map, such a move is made by tapping its site. */
const isPlacement = ({ verb }: MoveHandle): boolean => verb.endsWith(' here');

/** On a map, says what the player chooses next once there's a leader. */
export function describeNextChoice(moves: readonly BoardMove[]): string | undefined {
  const handles = moves.flatMap((move) => move.handles);
  if (handles.some(isPlacement)) return 'Tap a site to add a replica.';
  if (handles.some(({ verb }) => verb.startsWith('W ='))) return 'How many replicas should a write wait for?';
  if (handles.some(({ verb }) => verb.startsWith('R ='))) return 'How many should a read wait for?';
  return undefined;
}

export const findPlacementMove = (site: number, moves: readonly BoardMove[]): number | undefined =>
  moves.find(({ handles: [handle] }) => handle?.on === 'node' && handle.node === site && isPlacement(handle))?.index;

/** Away from its node, a verb has to name it. On a map, the nodes are places, which don't act. */
function labelOf(handle: MoveHandle, { nodes, distances }: BoardState): string {
  const { verb } = handle;
  const name = (handle.on === 'node' && nodes[handle.node]?.name) || '';
  if (distances) return verb;
  return verb.includes(name) ? verb : `${name}: ${verb.charAt(0).toLowerCase()}${verb.slice(1)}`;
}

/** A button that its column has no room for takes the lowest free place in another. */
function withinRows(
  buttons: readonly SlottedButton<StageButton>[],
  { columns, rows }: StageGrid,
): readonly SlottedButton<StageButton>[] {
  const size = rows * columns;
  const upwards = Array.from(
    { length: size },
    (_, place) => (rows - 1 - Math.floor(place / columns)) * columns + (place % columns),
  );
  const free = upwards.filter((place) => buttons.every(({ slot }) => slot !== place));
  let beyond = size;
  return buttons.map((button) => (button.slot < size ? button : { ...button, slot: free.shift() ?? beyond++ }));
}

/** Turns each button's slot within its group into one in the grid, which mirrors the stage where it can. */
export function placeButtonsOnGrid(
  buttons: readonly SlottedButton<StageButton>[],
  grid: StageGrid,
): readonly SlottedButton<StageButton>[] {
  const { columns, rows, isByNode } = grid;
  const own = buttons.filter(({ group }) => group !== SHARED_GROUP);
  const hasOneEach = new Set(own.map(({ group }) => group)).size === own.length;
  const wanted = own.map((button, place) => {
    if (isByNode) return { ...button, slot: button.slot * columns + button.group };
    return { ...button, slot: hasOneEach ? button.group : place };
  });
  const placed = withinRows(wanted, grid);
  const start = Math.max(rows, countSlotRows(placed, columns)) * columns;
  const shared = buttons.filter(({ group }) => group === SHARED_GROUP);
  return [...placed, ...shared.map((button) => ({ ...button, slot: start + button.slot }))];
}
