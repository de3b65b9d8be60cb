/**
 * A fuzzer that generates runs with unlucky event orderings. A protocol bug only shows up in a few of the possible
 * runs, and a network that treats every link and server the same almost never hits them. So each run has its own random
 * biases: some links are slow, some timers fire often, and some kinds of fault practically never happen.
 */
import { isDeepEqual } from '#base/deep-equal.ts';
import { createRandom, type Random } from '#base/random.ts';
import type { ProtocolExample } from '#simulation/protocols/kit/catalog-entry.ts';
import { applyMove, initialWorld } from '#simulation/simulator/apply.ts';
import { brokenInvariant } from '#simulation/simulator/checkers/invariants.ts';
import type { Move } from '#simulation/simulator/move.ts';
import { listPossibleMoves } from '#simulation/simulator/moves.ts';
import type { AnyProtocol } from '#simulation/simulator/protocol.ts';
import type { World } from '#simulation/simulator/world.ts';

type AnyMove = Move<AnyProtocol>;
type AnyWorld = World<AnyProtocol>;
type AnyExample = ProtocolExample<AnyProtocol>;
type Goal = (world: AnyWorld) => boolean;

/** Finds a short run in which a broken rule causes an invariant violation. Returns `null` if this seed finds none. */
export const fuzzForViolation = (example: AnyExample, seed: number): readonly AnyMove[] | null =>
  fuzzForGoal(example, (world) => brokenInvariant(example.invariants, world) !== null, seed);

/** Finds a short run that reaches the goal within the example's bounds. Returns `null` if this seed finds none. */
export function fuzzForGoal(example: AnyExample, isGoal: Goal, seed: number): readonly AnyMove[] | null {
  const run = generateBiasedRun(example, isGoal, createRandom(seed));
  return run && shrinkRun(example, isGoal, run);
}

/**
 * Lists the moves that a search would try in a world. There are none outside the example's bounds, because the bounds
 * include the protocol's assumptions, and even the correct protocol may fail without them.
 */
export const listMovesWithinBounds = (
  { config, within, withoutIdlePackets }: AnyExample,
  world: AnyWorld,
): readonly AnyMove[] =>
  (within?.(withoutIdlePackets?.(world) ?? world) ?? true) ? listPossibleMoves(config, world) : [];

/** A run is abandoned if it hasn't reached its goal within this many moves. */
const MAX_RUN_MOVES = 80;

/** Returns the moves up to the one that reaches the goal, or `null` if none does. */
function generateBiasedRun(example: AnyExample, isGoal: Goal, random: Random): readonly AnyMove[] | null {
  const biases = new Map<string, number>();
  const getBias = (key: string): number => {
    // The fourth power makes most biases tiny, so that a few moves dominate each run.
    const bias = biases.get(key) ?? random() ** 4;
    biases.set(key, bias);
    return bias;
  };
  const playedMoves: AnyMove[] = [];
  let world = initialWorld(example.config);
  let candidateMoves = listMovesWithinBounds(example, world);
  while (playedMoves.length < MAX_RUN_MOVES) {
    // Pick a move at random, weighted by the biases for its kind and its target.
    const weights = candidateMoves.map((move) => getBias(move.kind) * getBias(getTargetKey(move)));
    let remainingWeight = random() * weights.reduce((sum, weight) => sum + weight, 0);
    const index = weights.findIndex((weight) => (remainingWeight -= weight) <= 0);
    const move = candidateMoves[index];
    if (move === undefined) return null;
    const nextWorld = applyMove(example.config, world, move);
    if (isGoal(nextWorld)) return [...playedMoves, move];
    const nextMoves = listMovesWithinBounds(example, nextWorld);
    // Discard a move that would end the run, by leaving the bounds or reaching a dead end, and pick another.
    if (nextMoves.length === 0) candidateMoves = candidateMoves.toSpliced(index, 1);
    else {
      playedMoves.push(move);
      [world, candidateMoves] = [nextWorld, nextMoves];
    }
  }
  return null;
}

/** Removes one move at a time, until no single move can be removed without losing the goal. */
function shrinkRun(example: AnyExample, isGoal: Goal, run: readonly AnyMove[]): readonly AnyMove[] {
  for (let index = run.length - 1; index >= 0; index--) {
    const shorterRun = replayUntilGoal(example, isGoal, run.toSpliced(index, 1));
    if (shorterRun) return shrinkRun(example, isGoal, shorterRun);
  }
  return run;
}

/**
 * Returns the moves up to the one that reaches the goal, or `null` if none does or a move along the way is impossible.
 */
function replayUntilGoal(
  example: AnyExample,
  isGoal: Goal,
  plannedMoves: readonly AnyMove[],
): readonly AnyMove[] | null {
  const playedMoves: AnyMove[] = [];
  let world = initialWorld(example.config);
  for (const plannedMove of plannedMoves) {
    const move = listMovesWithinBounds(example, world).find((candidate) => isDeepEqual(candidate, plannedMove));
    if (move === undefined) return null;
    playedMoves.push(move);
    world = applyMove(example.config, world, move);
    if (isGoal(world)) return playedMoves;
  }
  return null;
}

/** Identifies the link or node that a move acts on. */
function getTargetKey(move: AnyMove): string {
  if ('packet' in move) return `${move.packet.from} ${move.packet.to}`;
  return 'between' in move ? move.between.join(' ') : `${move.node}`;
}
