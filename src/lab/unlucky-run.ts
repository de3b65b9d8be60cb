/**
 * Makes runs in which the order of events is unlucky. A mistake in a protocol shows in few of all possible runs, and a
 * network that treats every link and every server alike hardly ever meets them. So each run has moods of its own: some
 * links are slow in it, some timers fire often, and some kinds of faults do not happen at all.
 */
import { randomFrom, type Random } from '#base/random.ts';
import type { Example } from '#protocols/kit/catalog-entry.ts';
import { apply, initialWorld } from '#simulator/apply.ts';
import { brokenInvariant, type Invariant } from '#simulator/checkers/invariants.ts';
import type { Move } from '#simulator/move.ts';
import { moves } from '#simulator/moves.ts';
import type { AnyProtocol } from '#simulator/protocol.ts';
import type { Setup, World } from '#simulator/world.ts';

type AnyMove = Move<AnyProtocol>;
type AnyWorld = World<AnyProtocol>;

/** A short run in which a missing rule does harm. `null` if this seed leads to none. */
export function harmfulRun({ setup, invariants }: Example<AnyProtocol>, seed: number): readonly AnyMove[] | null {
  const found = unluckyRun(setup, invariants, randomFrom(seed));
  return found && shortened(setup, invariants, found);
}

/** A run that breaks nothing within this many moves is given up. */
const MOST_MOVES = 80;

/** Returns the moves up to the one that breaks an invariant, or `null` if none does. */
function unluckyRun(
  setup: Setup<AnyProtocol>,
  invariants: readonly Invariant<AnyWorld>[],
  random: Random,
): readonly AnyMove[] | null {
  const moods = new Map<string, number>();
  const moodOf = (thing: string): number => {
    const known = moods.get(thing) ?? random() ** 4;
    moods.set(thing, known);
    return known;
  };
  const made: AnyMove[] = [];
  let world = initialWorld(setup);
  while (made.length < MOST_MOVES) {
    const possible = moves(setup, world);
    const weights = possible.map((move) => moodOf(move.kind) * moodOf(placeOf(move)));
    let left = random() * weights.reduce((sum, weight) => sum + weight, 0);
    const index = weights.findIndex((weight) => (left -= weight) <= 0);
    const move = possible[index];
    if (move === undefined) return null;
    made.push(move);
    world = apply(setup, world, move);
    if (brokenInvariant(invariants, world)) return made;
  }
  return null;
}

/** Leaves out every move without which the run still breaks an invariant, so that only what matters is left to see. */
function shortened(
  setup: Setup<AnyProtocol>,
  invariants: readonly Invariant<AnyWorld>[],
  run: readonly AnyMove[],
): readonly AnyMove[] {
  for (let place = run.length - 1; place >= 0; place--) {
    const shorter = harmfulPart(setup, invariants, run.toSpliced(place, 1));
    if (shorter) return shortened(setup, invariants, shorter);
  }
  return run;
}

/** The moves up to the one that breaks an invariant. `null` if none does, or if not all of them are possible. */
function harmfulPart(
  setup: Setup<AnyProtocol>,
  invariants: readonly Invariant<AnyWorld>[],
  wanted: readonly AnyMove[],
): readonly AnyMove[] | null {
  const made: AnyMove[] = [];
  let world = initialWorld(setup);
  for (const each of wanted) {
    const move = moves(setup, world).find((possible) => isSame(possible, each));
    if (move === undefined) return null;
    made.push(move);
    world = apply(setup, world, move);
    if (brokenInvariant(invariants, world)) return made;
  }
  return null;
}

/** Packets are made anew in each run, and have equal keys if they say the same. */
const isSame = (one: AnyMove, other: AnyMove): boolean =>
  one.kind === other.kind &&
  placeOf(one) === placeOf(other) &&
  ('packet' in one && 'packet' in other ? one.packet.key === other.packet.key : true) &&
  ('timer' in one && 'timer' in other ? one.timer === other.timer : true);

function placeOf(move: AnyMove): string {
  if ('packet' in move) return `${move.packet.from} ${move.packet.to}`;
  return 'between' in move ? move.between.join(' ') : `${move.node}`;
}
