/**
 * Makes runs in which the order of events is unlucky. A mistake in a protocol shows in few of all possible runs, and a
 * network that treats every link and every server alike hardly ever meets them. So each run has moods of its own: some
 * links are slow in it, some timers fire often, and some kinds of faults do not happen at all.
 */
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

/** A short run in which a missing rule does harm. `null` if this seed leads to none. */
export const fuzzForViolation = (example: AnyExample, seed: number): readonly AnyMove[] | null =>
  fuzzForGoal(example, (world) => brokenInvariant(example.invariants, world) !== null, seed);

/** A short run that reaches a goal within the bounds of the example. `null` if this seed leads to none. */
export function fuzzForGoal(example: AnyExample, isGoal: Goal, seed: number): readonly AnyMove[] | null {
  const found = unluckyRun(example, isGoal, createRandom(seed));
  return found && shortened(example, isGoal, found);
}

/**
 * The moves that a search would try in a world. There are none outside the bounds of the example, where even the correct
 * protocol may break, because the bounds include what it assumes.
 */
export const listMovesWithinBounds = (
  { config, within, withoutIdlePackets }: AnyExample,
  world: AnyWorld,
): readonly AnyMove[] =>
  (within?.(withoutIdlePackets?.(world) ?? world) ?? true) ? listPossibleMoves(config, world) : [];

/** A run that has not reached its goal within this many moves is given up. */
const MOST_MOVES = 80;

/** Returns the moves up to the one that reaches the goal, or `null` if none does. */
function unluckyRun(example: AnyExample, isGoal: Goal, random: Random): readonly AnyMove[] | null {
  const moods = new Map<string, number>();
  const moodOf = (thing: string): number => {
    const known = moods.get(thing) ?? random() ** 4;
    moods.set(thing, known);
    return known;
  };
  const made: AnyMove[] = [];
  let world = initialWorld(example.config);
  let possible = listMovesWithinBounds(example, world);
  while (made.length < MOST_MOVES) {
    const weights = possible.map((move) => moodOf(move.kind) * moodOf(subjectOf(move)));
    let left = random() * weights.reduce((sum, weight) => sum + weight, 0);
    const index = weights.findIndex((weight) => (left -= weight) <= 0);
    const move = possible[index];
    if (move === undefined) return null;
    const after = applyMove(example.config, world, move);
    if (isGoal(after)) return [...made, move];
    const next = listMovesWithinBounds(example, after);
    // A move that leaves the bounds would end the run, so another one is chosen in its place.
    if (next.length === 0) possible = possible.toSpliced(index, 1);
    else {
      made.push(move);
      [world, possible] = [after, next];
    }
  }
  return null;
}

/** Leaves out every move without which the run still reaches the goal, so that only what matters is left to see. */
function shortened(example: AnyExample, isGoal: Goal, run: readonly AnyMove[]): readonly AnyMove[] {
  for (let index = run.length - 1; index >= 0; index--) {
    const shorter = partToGoal(example, isGoal, run.toSpliced(index, 1));
    if (shorter) return shortened(example, isGoal, shorter);
  }
  return run;
}

/** The moves up to the one that reaches the goal. `null` if none does, or if not all of them are possible. */
function partToGoal(example: AnyExample, isGoal: Goal, wanted: readonly AnyMove[]): readonly AnyMove[] | null {
  const made: AnyMove[] = [];
  let world = initialWorld(example.config);
  for (const each of wanted) {
    const move = listMovesWithinBounds(example, world).find((possible) => isSameMove(possible, each));
    if (move === undefined) return null;
    made.push(move);
    world = applyMove(example.config, world, move);
    if (isGoal(world)) return made;
  }
  return null;
}

/** Packets are made anew in each run, and have equal keys if they say the same. */
export const isSameMove = (one: AnyMove, other: AnyMove): boolean =>
  one.kind === other.kind &&
  subjectOf(one) === subjectOf(other) &&
  ('packet' in one && 'packet' in other ? one.packet.key === other.packet.key : true) &&
  ('timer' in one && 'timer' in other ? one.timer === other.timer : true);

function subjectOf(move: AnyMove): string {
  if ('packet' in move) return `${move.packet.from} ${move.packet.to}`;
  return 'between' in move ? move.between.join(' ') : `${move.node}`;
}
