/**
 * A run that continues for as long as somebody asks, and that can be interfered with at any moment. It keeps what has
 * happened lately, and checks each world. It knows no clock and no screen.
 */
import type { Move } from '#simulation/simulator/move.ts';
import { listPossibleMoves } from '#simulation/simulator/moves.ts';
import type { AnyProtocol } from '#simulation/simulator/protocol.ts';
import type { NetworkFault } from '#simulation/simulator/schedule-options.ts';
import { startTimedRun, type TimedMove } from '#simulation/simulator/schedule.ts';
import type { World } from '#simulation/simulator/world.ts';
import type { LabConfig } from './lab-config.ts';
import { isFaultMove } from './narration/fault-events.ts';
import type { LabEvent } from './narration/lab-event.ts';
import { createLabNarrator } from './narration/narrator.ts';
import type { RunPath, NumericRange } from './lab-settings.ts';
import { findLabViolation, type LabViolation } from './violations.ts';

/** How many happenings can be looked at again. */
export const RUN_HISTORY_SIZE = 2_000;

export const emptyRunPath: RunPath = { steps: 0, made: [] };

/** A happening, and the past that leads to it. */
export interface RunHistoryEntry extends TimedMove<AnyProtocol> {
  readonly past: RunPath;
  /** `null` if the move did not matter. */
  readonly event: LabEvent | null;
}

export interface LabRun {
  /** Virtual time. */
  readonly now: () => number;
  /** Whether time has passed since the last move, in which case no other move is due. */
  readonly hasWaited: () => boolean;
  /** How many moves have been made, without the ticks of clocks. */
  readonly moveCount: () => number;
  /** The latest happenings, the oldest first. */
  readonly history: () => readonly RunHistoryEntry[];
  /** The world before the first happening that is kept. */
  readonly worldBeforeHistory: () => World<AnyProtocol>;
  readonly world: () => World<AnyProtocol>;
  readonly currentPath: () => RunPath;
  /** How many events of this kind there have been, or of any kind. */
  readonly countEvents: (kind?: LabEvent['kind']) => number;
  /** When a packet was sent and when it arrives, or when a timer was set and when it fires. */
  readonly getTimeSpan: (thing: object) => NumericRange | undefined;
  /** Whether a move is planned until that time. */
  readonly isDue: (until: number) => boolean;
  /** The first violation. The run stops there once, and can then be continued. */
  readonly violation: () => LabViolation | null;
  readonly hasEnded: () => boolean;
  /**
   * Lets time pass up to `until`, as long as `mayGoOn` allows it. Returns false if it did not get there, also because of
   * a violation.
   */
  readonly advance: (until: number, mayGoOn: () => boolean) => boolean;
  /** Makes the next move of the schedule. Returns false if there is none. */
  readonly step: () => boolean;
  /** Like `advance`, but it stops at the next event. Returns whether there was one. */
  readonly advanceToEvent: (until: number, mayGoOn: () => boolean) => boolean;
  /** Makes a move of the reader, if it is possible. */
  readonly makeMove: (move: Move<AnyProtocol>) => void;
  /** Ends a fault of the network for all messages that are sent from now on. */
  readonly repairNetwork: (fault: NetworkFault) => void;
}

/** Clocks tick for ever. If nothing else has happened for this many ticks, nothing else will. */
const IDLE_TICKS = 5_000;

/** How many happenings pass between two looks at the clock. */
const UNWATCHED = 2;

/** Starts a run, and takes it to the position that `past` leads to. `onHappening` hears of all, also of those not kept. */
export function createLabRun(
  setUp: LabConfig,
  past: RunPath = emptyRunPath,
  onHappening?: (happening: RunHistoryEntry, isByHand: boolean) => void,
): LabRun {
  const { config, settings, timed, start, invariants } = setUp;
  const spans = new WeakMap<object, NumericRange>();
  const onPlanned = (thing: object | null, from: number, until: number): void => {
    // A packet that waited for a paused node is planned again, but it has arrived already.
    if (thing && (until > from || !spans.has(thing))) spans.set(thing, [from, until]);
  };
  const options = { ...timed, onPlanned };
  const run =
    setUp.follow?.(options, (fault) => repairNetwork(fault)) ?? startTimedRun(config, settings.seed, options, start);
  const narrate = createLabNarrator(setUp);
  const events = new Map<LabEvent['kind'] | undefined, number>();
  let kept: RunHistoryEntry[] = [];
  let before = start;
  let world = start;
  let steps = 0;
  let made: RunPath['made'] = [];
  let count = 0;
  let now = 0;
  let movedAt = 0;
  let isIdle = false;
  let violation = findLabViolation(invariants, start, 0, 0);

  /** Returns true if this happening has broken an invariant. */
  const take = (happening: TimedMove<AnyProtocol>, isByHand = false): boolean => {
    const earlier = world;
    now = movedAt = happening.at;
    world = happening.world;
    // A clock's tick is seen in the next world. As a happening of its own it would crowd out all others.
    if (happening.move.kind === 'tick') onHappening?.({ ...happening, past: { steps, made }, event: null }, isByHand);
    else {
      count++;
      const { event, replacesLast } = narrate(earlier, happening, isByHand);
      if (replacesLast) kept.push({ ...(kept.pop() as RunHistoryEntry), event: null });
      else if (event) for (const kind of [event.kind, undefined]) events.set(kind, (events.get(kind) ?? 0) + 1);
      const latest = { ...happening, past: { steps, made }, event };
      kept.push(latest);
      onHappening?.(latest, isByHand);
      if (kept.length >= 2 * RUN_HISTORY_SIZE) {
        before = kept[kept.length - RUN_HISTORY_SIZE - 1]?.world ?? before;
        kept = kept.slice(-RUN_HISTORY_SIZE);
      }
    }
    if (violation !== null) return false;
    violation = findLabViolation(invariants, world, happening.at, count);
    return violation !== null;
  };
  const next = (until: number): TimedMove<AnyProtocol> | undefined => {
    const happening = run.next(until);
    if (happening) steps++;
    return happening;
  };
  const makeAt = (index: number): void => {
    const move = listPossibleMoves(config, world)[index];
    if (move === undefined) return;
    made = [...made, { after: steps, index }];
    isIdle = false;
    take(run.make(move), true);
  };

  const repairNetwork = (fault: NetworkFault): void => {
    if (made.some((each) => 'repaired' in each && each.repaired === fault)) return;
    made = [...made, { after: steps, repaired: fault }];
    run.repairNetwork(fault);
  };

  for (const each of past.made) {
    takeUpTo(each.after);
    if ('index' in each) makeAt(each.index);
    else repairNetwork(each.repaired);
  }
  takeUpTo(past.steps);

  /** Makes moves of the schedule until there have been so many, or until there are no more. */
  function takeUpTo(wanted: number): void {
    for (let left = wanted - steps; left > 0; left--) {
      const happening = next(Infinity);
      if (happening === undefined) return;
      take(happening);
    }
  }

  return {
    now: () => now,
    hasWaited: () => now > movedAt,
    moveCount: () => count,
    history: () => kept,
    worldBeforeHistory: () => before,
    world: () => world,
    currentPath: () => ({ steps, made }),
    countEvents: (kind) => events.get(kind) ?? 0,
    getTimeSpan: (thing) => spans.get(thing),
    isDue: run.isDue,
    violation: () => violation,
    hasEnded: () => run.hasEnded() || isIdle,
    advance: (until, mayGoOn) => {
      let passed = 1;
      for (let happening = next(until); happening; happening = next(until)) {
        if (take(happening)) return false;
        if (passed++ % UNWATCHED === 0 && !mayGoOn()) return false;
      }
      now = Math.max(now, until);
      return true;
    },
    advanceToEvent: (until, mayGoOn) => {
      let ticks = 0;
      for (let happening = next(until); happening; happening = next(until)) {
        const { kind } = happening.move;
        const hasBroken = take(happening);
        // The links of a server that is cut off fail one by one, but at the same moment.
        const goesOn = isFaultMove(happening.move) && run.isDue(now, kind);
        if (hasBroken || (kind !== 'tick' && kept.at(-1)?.event && !goesOn)) return true;
        ticks = kind === 'tick' ? ticks + 1 : 0;
        if (ticks >= IDLE_TICKS) isIdle = true;
        if (isIdle || (!goesOn && !mayGoOn())) return false;
      }
      if (until < Infinity) now = Math.max(now, until);
      return false;
    },
    step: () => {
      for (let ticks = 0; ticks < IDLE_TICKS; ticks++) {
        const happening = next(Infinity);
        if (happening === undefined) break;
        take(happening);
        if (happening.move.kind !== 'tick') return true;
      }
      isIdle = true;
      return false;
    },
    makeMove: (move) => makeAt(listPossibleMoves(config, world).findIndex((possible) => isSame(possible, move))),
    repairNetwork,
  };
}

const isSame = (one: Move<AnyProtocol>, other: Move<AnyProtocol>): boolean =>
  JSON.stringify(one) === JSON.stringify(other);
