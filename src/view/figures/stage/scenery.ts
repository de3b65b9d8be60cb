/** What stays the same on a board during a whole run, so that nothing jumps from one move to the next. */
import { createRandom } from '#base/random.ts';
import type { BoardMove } from '#simulation/puzzles/board-moves.ts';
import type { Game } from '#simulation/puzzles/game.ts';
import type { BoardNode, BoardState } from '#simulation/simulator/board.ts';
import { replayAll } from '#simulation/simulator/replay.ts';
import { computeStageGrid, type StageGrid } from './stage-buttons.ts';
import { buildFactRows, findFactTableServers, type FactRow } from './fact-rows.ts';
import { dedupeStageLinks, type StageLink } from './stage-geometry.ts';
import { estimateTagsLength, buildNodeTags, type HiddenFacts, type NodeTag } from '#view/figures/board/node-tags.ts';

export interface Scenery {
  /** The pairs of nodes that talk to each other. */
  readonly wires: readonly StageLink[];
  /** The most that ever stands beside each node. */
  readonly largestTags: readonly (readonly NodeTag[])[];
  readonly grid: StageGrid;
  /** The servers that share a table of facts instead of having tags, and the rows for which it keeps room. */
  readonly table: { readonly servers: readonly number[]; readonly rows: readonly FactRow[] };
  readonly hides: HiddenFacts;
  /** Whether a node can crash, so that it matters what is on disk. */
  readonly showsDisk: boolean;
  /** Whether a line below the stage is kept for the board's notes. */
  readonly hasNotes: boolean;
}

interface Position {
  readonly board: BoardState;
  readonly moves?: readonly BoardMove[];
}

/** The scenery that has room for all `positions`, and also shows the wires and disks that matter in the `others`. */
export function buildScenery(
  positions: readonly Position[],
  hides: HiddenFacts = [],
  others: readonly Position[] = [],
): Scenery {
  const all = [...positions, ...others];
  const boards = positions.map(({ board }) => board);
  const nodes = boards[0]?.nodes ?? [];
  const logs = boards[0]?.comparesLogs ? nodes.flatMap(({ summary }) => summary.row?.name ?? []) : [];
  const hidden: HiddenFacts =
    'allBut' in hides ? { allBut: hides.allBut.filter((name) => !logs.includes(name)) } : [...hides, ...logs];
  const fullestOf = (self: number): readonly NodeTag[] =>
    positions
      .map(({ board }) => (board.nodes[self] ? buildNodeTags(board.nodes[self], undefined, hidden, []) : []))
      .reduce((most, tags) => (estimateTagsLength(tags) > estimateTagsLength(most) ? tags : most), []);
  return {
    wires: dedupeStageLinks(
      all.flatMap(({ board }) => [
        ...(board.links ?? []),
        ...board.messages.map(({ from, to }): StageLink => [from, to]),
      ]),
    ),
    largestTags: nodes.map((_, self) => fullestOf(self)),
    grid: computeStageGrid(nodes.length, [], false),
    table: { servers: [], rows: [] },
    hides: hidden,
    showsDisk: all.some(canCrash),
    hasNotes: all.some(({ board: { notes = [] } }) => notes.length > 0),
  };
}

/** So many moves are made at random, to see which wires and facts can come into use. */
const RANDOM_MOVES = 60;
const MOVES_A_WALK = 12;

/** `path` is a way that a player is likely to take, and its first `given` moves are already made. */
export function buildGameScenery(game: Game, path: readonly number[], hides: HiddenFacts = [], given = 0): Scenery {
  const { system } = game;
  const likely = replayAll(system, path).replay.states;
  const positionOf = (state: unknown): Position => ({
    board: game.board(state),
    moves: system.moves(state).map((step, index) => ({ index, sentence: '', handles: game.handles(state, step) })),
  });
  // No room is kept for a button that only the opening of a round has used.
  const positions = likely.map((state, made) => (made < given ? { board: game.board(state) } : positionOf(state)));
  // Random games keep the wires and rows from giving the likely way away.
  const others = randomStates(game, likely[0]).map(positionOf);
  const scenery = buildScenery(positions, hides, others);
  const boards = [...positions, ...others].map(({ board }) => board);
  const servers = findFactTableServers(boards);
  const held = boards.flatMap(({ nodes }) =>
    servers.map((self) => buildNodeTags(nodes[self] as BoardNode, undefined, scenery.hides, [])),
  );
  const count = game.names.length;
  const grid = computeStageGrid(
    count,
    [...positions, ...others].map(({ moves = [] }) => moves),
    servers.length === count,
  );
  const size = (boards[0]?.comparesLogs && { columns: 2, rows: 3 }) || (boards[0]?.distances && { rows: 0 });
  return { ...scenery, grid: { ...grid, ...size }, table: { servers, rows: buildFactRows(held) } };
}

function randomStates({ system, isWithin }: Game, first: unknown): readonly unknown[] {
  const random = createRandom(1);
  const states: unknown[] = [];
  for (let walk = 0; walk < RANDOM_MOVES / MOVES_A_WALK; walk++) {
    let state = first;
    for (let count = 0; count < MOVES_A_WALK; count++) {
      const steps = system.moves(state);
      if (steps.length === 0) break;
      state = system.apply(state, steps[Math.floor(random() * steps.length)]);
      if (isWithin(state)) states.push(state);
    }
  }
  return states;
}

/** For a board on which nothing moves any more, so that no room is kept for what might come. */
export const withoutReservedSpace = (scenery: Scenery): Scenery => ({
  ...scenery,
  largestTags: [],
  table: { ...scenery.table, rows: [] },
  hasNotes: false,
});

const canCrash = ({ board, moves = [] }: Position): boolean =>
  board.nodes.some(({ status }) => status === 'down') ||
  moves.some(({ handles }) => handles.some((handle) => handle.on === 'node' && handle.kind === 'crash'));
