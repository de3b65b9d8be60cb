/** Turns the cluster of a protocol into a game. */
import { failed, ok } from '#base/result.ts';
import type { PuzzleSystem } from '#content/puzzles/puzzle-system.ts';
import { describeSearchBounds } from '#simulation/protocols/kit/bounds.ts';
import type { CatalogEntry, ProtocolExample, Observations } from '#simulation/protocols/kit/catalog-entry.ts';
import { buildExample, variationErrorPath, describeVariationError } from '#simulation/protocols/kit/variation.ts';
import { initialWorld } from '#simulation/simulator/apply.ts';
import type { Move } from '#simulation/simulator/move.ts';
import type { AnyProtocol } from '#simulation/simulator/protocol.ts';
import { nodeName } from '#simulation/simulator/node-name.ts';
import { moveSentence } from '#simulation/simulator/sentence.ts';
import { withSymmetry } from '#simulation/simulator/symmetry.ts';
import { systemOf, type System } from '#simulation/simulator/system.ts';
import { listMoveHandles } from '#simulation/simulator/board.ts';
import type { FaultBudget, RunConfig, World } from '#simulation/simulator/world.ts';
import type { Game, GameResult } from './game.ts';
import { createMoveFilter, compileSearchBound, restrictMoves, describeMoveRestriction } from './puzzle-restrictions.ts';
import { applyStoryWording } from './story-wording.ts';
import { buildPuzzleBoard } from './world-board.ts';

type AnyWorld = World<AnyProtocol>;
type AnyMove = Move<AnyProtocol>;

/** So many notes fit below the nodes on a phone. */
const MOST_NOTES = 2;

export function createWorldGame(entry: CatalogEntry, puzzle: PuzzleSystem): GameResult<AnyWorld, AnyMove> {
  const varied = buildExample(entry, { ...puzzle, budget: { ...puzzle.budget, ...withoutMoves(puzzle) } });
  if (!varied.ok)
    return failed({ path: variationErrorPath(varied.error), reason: describeVariationError(varied.error) });
  const example = varied.value;
  const { config, invariants } = example;
  const missing = reductionError(example, puzzle);
  if (missing !== null) return failed(missing);
  const scope = {
    observations: { ...createWorldObservations(config), ...entry.observations, ...example.observations },
    invariants,
  };
  const within = compileSearchBound(puzzle, scope, initialWorld(config), example.within ?? (() => true));
  if (!within.ok) return within;
  const namesOf = (move: AnyMove): readonly string[] => namesOfMove(config, move);
  const whole = systemOf(config, within.value);
  const system = restrictMoves(whole, puzzle.moves, namesOf);
  const isGiven = puzzle.moves === undefined ? () => true : createMoveFilter(puzzle.moves, namesOf);
  const usual = entry.example().config;
  const names = Array.from({ length: config.size }, (_, node) => nodeName(config, node));
  const game: Game<AnyWorld, AnyMove> = {
    ...scope,
    system,
    searchSystem: searchedSystem(system, example, puzzle),
    representative: puzzle.withoutIdle ? example.withoutIdlePackets : undefined,
    isWithin: within.value,
    names,
    bounds: [
      ...describeSearchBounds({ config, bounds: puzzle.bounds ?? example.bounds ?? [] }),
      ...describeMoveRestriction(puzzle),
    ],
    describeMove: (world, move) => moveSentence(config, world, move),
    board: (world) => ({
      ...buildPuzzleBoard(example, world, isGiven, usual),
      notes: entry.notes?.(world, names).slice(0, MOST_NOTES) ?? [],
    }),
    listWithheldMoves: (world) => whole.moves(world).filter((move) => !isGiven(move)),
    handles: (world, move) => listMoveHandles(config, world, move),
    listMoveNames: namesOf,
    picture: { kind: 'worlds', config, variant: puzzle },
  };
  return ok(applyStoryWording(game, puzzle));
}

const budgetOf: readonly (readonly [kind: AnyMove['kind'], budget: keyof FaultBudget])[] = [
  ['crash', 'crashes'],
  ['drop', 'drops'],
  ['duplicate', 'duplicates'],
  ['pause', 'pauses'],
  ['cut', 'cuts'],
  ['tick', 'ticks'],
  ['fire', 'fires'],
];

/**
 * Sets the budget to zero for faults that the player cannot cause, so that the bounds of a proof do not mention them.
 */
const withoutMoves = ({ moves }: PuzzleSystem): Partial<FaultBudget> =>
  Object.fromEntries(
    budgetOf
      .filter(([kind]) => moves?.every((name) => !new RegExp(`^${kind}\\b`).test(name)))
      .map(([, budget]) => [budget, 0]),
  );

function reductionError({ config, symmetry, withoutIdlePackets }: ProtocolExample<AnyProtocol>, puzzle: PuzzleSystem) {
  if (puzzle.symmetric && !symmetry) return { path: 'symmetric', reason: 'the protocol’s example names no like nodes' };
  const alike = symmetry?.groups.flat().map((node) => nodeName(config, node)) ?? [];
  if (puzzle.symmetric && puzzle.moves?.some((move) => alike.some((name) => move.endsWith(` ${name}`)))) {
    return { path: 'moves', reason: 'a move that names a node tells apart what `symmetric` takes for alike' };
  }
  if (puzzle.withoutIdle && !withoutIdlePackets) {
    return { path: 'withoutIdle', reason: 'the protocol’s example does not say which packets are idle' };
  }
  return null;
}

const searchedSystem = (
  system: System<AnyWorld, AnyMove>,
  { config, symmetry }: ProtocolExample<AnyProtocol>,
  puzzle: PuzzleSystem,
): System<AnyWorld, AnyMove> =>
  puzzle.symmetric && symmetry ? withSymmetry(system, config, symmetry.groups, symmetry.renaming) : system;

/**
 * All names of a move: `deliver`, `deliver: Pay(20, try 1)`, `deliver: Pay`, `deliver to Shop`, `deliver from
 * Customer`; `fire: retry timer`, `fire at Customer`; `crash: A`; `cut: A and B`.
 */
function namesOfMove(config: RunConfig<AnyProtocol>, move: AnyMove): readonly string[] {
  const { kind } = move;
  const name = (node: number): string => nodeName(config, node);
  if ('packet' in move) {
    const { from, to, message } = move.packet;
    const words = config.protocol.labels.message(message);
    const things = [words, words.replace(/\(.*$/, '')].map((thing) => `${kind}: ${thing}`);
    return [kind, ...things, `${kind} to ${name(to)}`, `${kind} from ${name(from)}`];
  }
  if ('timer' in move) {
    return [kind, `${kind}: ${config.protocol.labels.timer(move.timer)}`, `${kind} at ${name(move.node)}`];
  }
  return [kind, `${kind}: ${'between' in move ? move.between.map(name).join(' and ') : name(move.node)}`];
}

/** What can be observed about every world, whatever its protocol. */
export function createWorldObservations({ budget }: RunConfig<AnyProtocol>): Observations<World<AnyProtocol>> {
  const requestsMade = (world: World<AnyProtocol>): number => world.requestsMade.reduce((sum, count) => sum + count, 0);
  const waiting = (world: World<AnyProtocol>): number => world.waiting.filter((operation) => operation !== null).length;
  return {
    packets: ({ network }) => network.length,
    'requests asked': requestsMade,
    'operations answered': (world) => requestsMade(world) - waiting(world),
    'operations waiting': waiting,
    up: ({ nodes }) => nodes.filter(({ status }) => status === 'up').length,
    cuts: ({ cuts }) => cuts.length,
    crashes: (world) => budget.crashes - world.budget.crashes,
    'crashes and firings': (world) =>
      budget.crashes - world.budget.crashes + (Number.isFinite(budget.fires) ? budget.fires - world.budget.fires : 0),
    'crashes left': (world) => world.budget.crashes,
    losses: (world) => budget.drops - world.budget.drops,
    copies: (world) => budget.duplicates - world.budget.duplicates,
    pauses: (world) => budget.pauses - world.budget.pauses,
    ticks: (world) => budget.ticks - world.budget.ticks,
  };
}
