/**
 * An open-ended run that advances on demand and accepts manual moves at any time. It keeps a history of recent moves
 * and checks the invariants in every world. It doesn't depend on real time or on the UI.
 */
import { isDeepEqual } from '#base/deep-equal.ts';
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
import type { Intervention, RunPath, NumericRange } from './lab-settings.ts';
import { findLabViolation, type LabViolation } from './violations.ts';

/** How many recent moves are guaranteed to stay in the history. It's trimmed back to this size whenever it doubles. */
export const RUN_HISTORY_SIZE = 2_000;

export const emptyRunPath: RunPath = { steps: 0, made: [] };

/** A timed move, and the path that leads to it. */
export interface RunHistoryEntry extends TimedMove<AnyProtocol> {
  /** The path from the start of the run, up to and including this move. */
  readonly path: RunPath;
  /** `null` if the move wasn't worth narrating. */
  readonly event: LabEvent | null;
}

type RunState = Pick<RunHistoryEntry, 'world' | 'path' | 'at'>;

export interface LabRun {
  /** The current virtual time. */
  readonly now: () => number;
  /** Whether time has passed since the last move, in which case no other move is due. */
  readonly hasWaited: () => boolean;
  /** How many moves have been made, not counting clock ticks. */
  readonly moveCount: () => number;
  /** The most recent moves, oldest first. */
  readonly history: () => readonly RunHistoryEntry[];
  /**
   * Returns the state after the history entry at `index`. If there's no such entry, as for -1, returns the state just
   * before the first entry, which is the start of the run until old moves are dropped.
   */
  readonly getStateAt: (index: number) => RunState;
  readonly world: () => World<AnyProtocol>;
  readonly currentPath: () => RunPath;
  /** Counts the events of this kind so far, or all events if `kind` is omitted. */
  readonly countEvents: (kind?: LabEvent['kind']) => number;
  /** Returns a packet's send and arrival times, or the times at which a timer was set and fires. */
  readonly getTimeSpan: (packetOrTimer: object) => NumericRange | undefined;
  /** Whether a move is scheduled at or before `until`. */
  readonly isDue: (until: number) => boolean;
  /**
   * The first invariant violation. `advance` and `advanceToEvent` stop there once, and the run can then be continued.
   */
  readonly violation: () => LabViolation | null;
  /** Whether no moves are left, or only clock ticks (see `MAX_IDLE_TICKS`). */
  readonly hasEnded: () => boolean;
  /**
   * Advances virtual time to `until`. Returns false if it stopped early, either because `shouldContinue` returned false
   * or because an invariant was violated.
   */
  readonly advance: (until: number, shouldContinue: () => boolean) => boolean;
  /**
   * Makes scheduled moves up to and including the next one that isn't a clock tick. Returns false if there isn't one.
   */
  readonly step: () => boolean;
  /** Like `advance`, but stops at the next narrated event or the first violation. Returns whether it reached either. */
  readonly advanceToEvent: (until: number, shouldContinue: () => boolean) => boolean;
  /** Makes a manual move, if it's possible. */
  readonly makeMove: (move: Move<AnyProtocol>) => void;
  /** Ends a network fault for all messages sent from now on. */
  readonly repairNetwork: (fault: NetworkFault) => void;
}

/** Clocks tick forever, so a run counts as finished after this many consecutive ticks with no other move. */
const MAX_IDLE_TICKS = 5_000;

/** How many moves `advance` makes between calls to `shouldContinue`, which usually reads the real clock. */
const MOVES_PER_CONTINUE_CHECK = 2;

/**
 * Starts a run and replays `initialPath`, for as long as `shouldReplay` returns true. `onMove` is called for every move,
 * even those that the history doesn't keep.
 */
export function createLabRun(
  labConfig: LabConfig,
  initialPath: RunPath = emptyRunPath,
  onMove?: (timedMove: RunHistoryEntry, isManual: boolean) => void,
  shouldReplay = (): boolean => true,
): LabRun {
  const { config, settings, timed, start, invariants } = labConfig;
  const timeSpans = new WeakMap<object, NumericRange>();
  const onPlanned = (packetOrTimer: object | null, from: number, until: number): void => {
    // A packet that waited for a paused node is rescheduled, but it has already arrived, so keep its original span.
    if (packetOrTimer && (until > from || !timeSpans.has(packetOrTimer))) timeSpans.set(packetOrTimer, [from, until]);
  };
  const options = { ...timed, onPlanned };
  const timedRun =
    labConfig.follow?.(options, (fault) => repairNetwork(fault)) ??
    startTimedRun(config, settings.seed, options, start);
  const narrate = createLabNarrator(labConfig);
  /** The key `undefined` holds the total for all kinds. */
  const eventCounts = new Map<LabEvent['kind'] | undefined, number>();
  let history: RunHistoryEntry[] = [];
  let stateBeforeHistory: RunState = { world: start, path: emptyRunPath, at: 0 };
  let world = start;
  /** The number of scheduled moves made, including clock ticks. */
  let steps = 0;
  const interventions: Intervention[] = [];
  const repairedFaults = new Set<NetworkFault>();
  let moveCount = 0;
  let now = 0;
  let lastMoveTime = 0;
  let isIdle = false;
  let violation = findLabViolation(invariants, start, 0, 0);

  /** Paths share one list of interventions, because a copy in every history entry would need quadratic memory. */
  const currentPath = (): RunPath => {
    const count = interventions.length;
    return {
      steps,
      get made() {
        return interventions.slice(0, count);
      },
    };
  };

  /** Returns true if this move caused the run's first invariant violation. */
  const recordMove = (timedMove: TimedMove<AnyProtocol>, isManual = false): boolean => {
    const previousWorld = world;
    now = lastMoveTime = timedMove.at;
    world = timedMove.world;
    // Clock ticks aren't added to the history, because they'd crowd out other moves. The next world shows their effect.
    if (timedMove.move.kind === 'tick') {
      onMove?.({ ...timedMove, path: currentPath(), event: null }, isManual);
    } else {
      moveCount++;
      const { event, replacesLast } = narrate(previousWorld, timedMove, isManual);
      // A fault that takes several moves is narrated and counted once, so take the event off its previous move.
      if (replacesLast) history.push({ ...(history.pop() as RunHistoryEntry), event: null });
      else if (event) {
        for (const kind of [event.kind, undefined]) eventCounts.set(kind, (eventCounts.get(kind) ?? 0) + 1);
      }
      const historyEntry = { ...timedMove, path: currentPath(), event };
      history.push(historyEntry);
      onMove?.(historyEntry, isManual);
      if (history.length >= 2 * RUN_HISTORY_SIZE) {
        stateBeforeHistory = history[history.length - RUN_HISTORY_SIZE - 1] ?? stateBeforeHistory;
        history = history.slice(-RUN_HISTORY_SIZE);
      }
    }
    if (violation !== null) return false;
    violation = findLabViolation(invariants, world, timedMove.at, moveCount);
    return violation !== null;
  };
  const makeScheduledMove = (until: number): TimedMove<AnyProtocol> | undefined => {
    const timedMove = timedRun.next(until);
    if (timedMove) steps++;
    return timedMove;
  };
  /** `index` is the move's position among the possible moves. Does nothing if there's no such move, as for -1. */
  const makeManualMove = (index: number): void => {
    const move = listPossibleMoves(config, world)[index];
    if (move === undefined) return;
    interventions.push({ after: steps, index });
    isIdle = false;
    recordMove(timedRun.injectMove(move), true);
  };

  const repairNetwork = (fault: NetworkFault): void => {
    if (repairedFaults.has(fault)) return;
    repairedFaults.add(fault);
    interventions.push({ after: steps, repaired: fault });
    timedRun.repairNetwork(fault);
  };

  // Replay `initialPath`, making each intervention after the same number of scheduled moves as before.
  for (const intervention of initialPath.made) {
    replayScheduledMoves(intervention.after);
    if (!shouldReplay()) break;
    if ('index' in intervention) makeManualMove(intervention.index);
    else repairNetwork(intervention.repaired);
  }
  replayScheduledMoves(initialPath.steps);

  /** Makes scheduled moves until there have been `targetSteps` in total, or until none are left. */
  function replayScheduledMoves(targetSteps: number): void {
    for (let remainingSteps = targetSteps - steps; remainingSteps > 0 && shouldReplay(); remainingSteps--) {
      const timedMove = makeScheduledMove(Infinity);
      if (timedMove === undefined) return;
      recordMove(timedMove);
    }
  }

  return {
    now: () => now,
    hasWaited: () => now > lastMoveTime,
    moveCount: () => moveCount,
    history: () => history,
    getStateAt: (index) => history[index] ?? stateBeforeHistory,
    world: () => world,
    currentPath,
    countEvents: (kind) => eventCounts.get(kind) ?? 0,
    getTimeSpan: (packetOrTimer) => timeSpans.get(packetOrTimer),
    isDue: timedRun.isDue,
    violation: () => violation,
    hasEnded: () => timedRun.hasEnded() || isIdle,
    advance: (until, shouldContinue) => {
      let iteration = 1;
      for (let timedMove = makeScheduledMove(until); timedMove; timedMove = makeScheduledMove(until)) {
        if (recordMove(timedMove)) return false;
        if (iteration++ % MOVES_PER_CONTINUE_CHECK === 0 && !shouldContinue()) return false;
      }
      now = Math.max(now, until);
      return true;
    },
    advanceToEvent: (until, shouldContinue) => {
      let consecutiveTicks = 0;
      for (let timedMove = makeScheduledMove(until); timedMove; timedMove = makeScheduledMove(until)) {
        const { kind } = timedMove.move;
        const causedViolation = recordMove(timedMove);
        // Cutting off a server takes one move per link, all at the same time, so don't stop halfway through.
        const isFaultIncomplete = isFaultMove(timedMove.move) && timedRun.isDue(now, kind);
        if (causedViolation || (kind !== 'tick' && history.at(-1)?.event && !isFaultIncomplete)) return true;
        consecutiveTicks = kind === 'tick' ? consecutiveTicks + 1 : 0;
        if (consecutiveTicks >= MAX_IDLE_TICKS) isIdle = true;
        if (isIdle || (!isFaultIncomplete && !shouldContinue())) return false;
      }
      if (until < Infinity) now = Math.max(now, until);
      return false;
    },
    step: () => {
      for (let ticks = 0; ticks < MAX_IDLE_TICKS; ticks++) {
        const timedMove = makeScheduledMove(Infinity);
        if (timedMove === undefined) break;
        recordMove(timedMove);
        if (timedMove.move.kind !== 'tick') return true;
      }
      isIdle = true;
      return false;
    },
    makeMove: (move) =>
      makeManualMove(listPossibleMoves(config, world).findIndex((candidate) => isDeepEqual(candidate, move))),
    repairNetwork,
  };
}
