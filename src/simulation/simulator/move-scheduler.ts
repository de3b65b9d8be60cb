/**
 * The timed driver's event queue. It decides when packets arrive, timers fire, clients send their next requests and
 * faults happen.
 */
import type { Random } from '#base/random.ts';
import type { WorldTransition } from './apply.ts';
import { Heap } from './heap.ts';
import type { Move } from './move.ts';
import type { AnyProtocol, NodeId, TimerOf } from './protocol.ts';
import type { RandomDraw, LinkConfig, NetworkFault, ScheduleOptions } from './schedule-options.ts';
import { type ArmedTimer, isLinkCut, type Packet, type RunConfig, type World } from './world.ts';

export interface PlannedMove<P extends AnyProtocol> {
  /** The virtual time at which the move happens. */
  readonly at: number;
  /** Breaks ties: if two moves have the same time, the one that was planned first happens first. */
  readonly order: number;
  readonly move: Move<P>;
  /**
   * For a `fire` move, the timer object that the move was planned for. If the timer has been set again since then, the
   * move is obsolete.
   */
  readonly armedTimer: ArmedTimer<TimerOf<P>> | null;
}

export interface MoveScheduler<P extends AnyProtocol> {
  /** Plans the scheduled faults, and the initial world's packets, timers, requests and clock ticks. */
  readonly planFirstMoves: (world: World<P>) => void;
  /**
   * Removes and returns the next move that's still possible and is due by `until`. If there isn't one, the queue is
   * left unchanged, because the caller may make a manual move before time advances. This way, a run doesn't depend on
   * how often it's stopped.
   */
  readonly next: (world: World<P>, until: number) => PlannedMove<P> | undefined;
  /** Whether a move that isn't obsolete is due by `until`. If `kind` is given, only moves of that kind count. */
  readonly isDue: (world: World<P>, until: number, kind?: Move<P>['kind']) => boolean;
  /** Whether there are no moves left that could still happen. */
  readonly isEmpty: (world: World<P>) => boolean;
  /** Plans the moves that follow from a completed move, such as delivering the packets that it sent. */
  readonly planConsequences: (
    completedMove: Pick<PlannedMove<P>, 'move' | 'at'>,
    transition: WorldTransition<P>,
  ) => void;
  /** Stops loss or duplication for every packet sent from now on. */
  readonly repairNetwork: (fault: NetworkFault) => void;
}

export function createMoveScheduler<P extends AnyProtocol>(
  config: RunConfig<P>,
  random: Random,
  options: ScheduleOptions<P>,
): MoveScheduler<P> {
  const queue = new Heap<PlannedMove<P>>(isBefore);
  let nextOrder = 0;
  let now = 0;

  const enqueue = (time: number, move: Move<P>, armedTimer: PlannedMove<P>['armedTimer'] = null): void => {
    queue.push({ at: time, order: nextOrder++, move, armedTimer });
    options.onPlanned?.('packet' in move ? move.packet : armedTimer, now, time);
  };
  /**
   * Returns the source of random numbers for planning `move`: `options.createRandomDraw` if it's set, or else the
   * seeded generator.
   */
  const getRandomDraw = (move: Move<P>, minDelay: number): RandomDraw =>
    options.createRandomDraw?.({ move, at: now, minDelay }, random) ?? random;
  const getClockRate = (node: NodeId): number => options.clockRates?.[node] ?? 1;

  const repairedFaults = new Set<NetworkFault>();

  /**
   * Plans a packet's loss, or else its delivery and possibly a duplicate. The duplicate has its own random delay, and
   * becomes obsolete if the delivery comes first.
   */
  const planPacket = (packet: Packet<P>): void => {
    const { latency, ...faultRates } = getLinkConfig(options, packet.from, packet.to);
    const loss = repairedFaults.has('loss') ? 0 : faultRates.loss;
    const duplication = repairedFaults.has('duplication') ? 0 : faultRates.duplication;
    const move: Move<P> = { kind: 'deliver', packet };
    const draw = getRandomDraw(move, latency[0]);
    const faultTime = now + interpolate(latency, draw('mishap'));
    if (loss > 0 && draw('loss') < loss) return enqueue(faultTime, { kind: 'drop', packet });
    if (duplication > 0 && draw('duplication') < duplication) enqueue(faultTime, { kind: 'duplicate', packet });
    enqueue(now + interpolate(latency, draw('delay')), move);
  };
  const planTimer = (node: NodeId, armed: ArmedTimer<TimerOf<P>>): void => {
    const move: Move<P> = { kind: 'fire', node, timer: armed.timer };
    // The delay is on the node's own clock, so a faster clock makes the timer fire sooner.
    enqueue(
      now + interpolate([armed.least, armed.most], getRandomDraw(move, armed.least)('delay')) / getClockRate(node),
      move,
      armed,
    );
  };
  const planRequest = (node: NodeId): void => {
    const move: Move<P> = { kind: 'request', node };
    const { thinkTime = [0, 0] } = options;
    enqueue(now + interpolate(thinkTime, getRandomDraw(move, thinkTime[0])('delay')), move);
  };

  const planPackets = (before: readonly Packet<P>[], after: readonly Packet<P>[]): void => {
    if (before === after) return;
    // Only new packets need planning. Both lists are sorted by `key`, so one pass finds the packets that are in both.
    let index = 0;
    for (const packet of after) {
      while (index < before.length && (before[index] as Packet<P>).key < packet.key) index++;
      if (before[index] === packet) index++;
      else planPacket(packet);
    }
  };

  /** Whether the move no longer applies, for example because its packet has gone or its timer was cleared or reset. */
  const isObsolete = ({ move, armedTimer }: PlannedMove<P>, world: World<P>): boolean => {
    switch (move.kind) {
      case 'deliver':
      case 'drop':
      case 'duplicate':
        return !world.network.includes(move.packet);
      case 'fire':
        return armedTimer !== null && world.nodes[move.node]?.timers.includes(armedTimer) !== true;
      case 'request':
        return (
          world.waiting[move.node] !== null ||
          (world.requestsMade[move.node] ?? 0) >= (config.requests[move.node]?.length ?? 0)
        );
      case 'tick':
        return false;
      default:
        return !isFaultMovePossible(move, world);
    }
  };

  /** Moves that are waiting for their node to resume or restart. */
  const postponedMoves: PlannedMove<P>[] = [];
  /**
   * Adjusts a move for the current faults, or returns `undefined` if it has to wait.
   *
   * Packets, timers and requests for a paused node wait until it resumes, and requests for a node that's down wait
   * until it restarts. If a paused node crashes, the packets and timers that were waiting for it are lost.
   *
   * Packets sent to a node that's down, or over a cut link, are lost too, as on a real network. Searches and manual
   * moves are different: there, the packet stays in the network until it can be delivered or is dropped.
   */
  const adaptToFaults = (plannedMove: PlannedMove<P>, world: World<P>): PlannedMove<P> | undefined => {
    const { move } = plannedMove;
    const node = getSteppingNode(move);
    if (node === null) return plannedMove;
    const status = world.nodes[node]?.status;
    if (status === 'paused' || (status === 'down' && move.kind === 'request')) return undefined;
    if (move.kind !== 'deliver' && move.kind !== 'duplicate') return plannedMove;
    const isLost = status === 'down' || isLinkCut(world, move.packet.from, move.packet.to);
    return isLost ? { ...plannedMove, move: { kind: 'drop', packet: move.packet } } : plannedMove;
  };

  return {
    repairNetwork: (fault) => void repairedFaults.add(fault),
    planFirstMoves: (world) => {
      for (const { at, move } of options.faults ?? []) enqueue(at, move);
      world.network.forEach(planPacket);
      world.nodes.forEach(({ timers }, node) => {
        for (const armed of timers) planTimer(node, armed);
        if ((config.requests[node]?.length ?? 0) > 0) planRequest(node);
        if (options.clockRates) enqueue(1 / getClockRate(node), { kind: 'tick', node });
      });
    },
    isDue: (world, until, kind) =>
      queue.some(
        (plannedMove) =>
          plannedMove.at <= until &&
          (kind ?? plannedMove.move.kind) === plannedMove.move.kind &&
          !isObsolete(plannedMove, world),
      ),
    isEmpty: (world) => postponedMoves.length === 0 && !queue.some((plannedMove) => !isObsolete(plannedMove, world)),
    next: (world, until) => {
      // Moves that are obsolete or have to wait. They only leave the queue for good if we find a move to make.
      const skippedMoves: PlannedMove<P>[] = [];
      for (let plannedMove = queue.first; plannedMove && plannedMove.at <= until; plannedMove = queue.first) {
        queue.pop();
        const adaptedMove = isObsolete(plannedMove, world) ? undefined : adaptToFaults(plannedMove, world);
        if (adaptedMove === undefined) {
          skippedMoves.push(plannedMove);
          continue;
        }
        now = Math.max(now, plannedMove.at);
        // Each clock tick plans the next one.
        if (plannedMove.move.kind === 'tick') enqueue(now + 1 / getClockRate(plannedMove.move.node), plannedMove.move);
        for (const skippedMove of skippedMoves) if (!isObsolete(skippedMove, world)) postponedMoves.push(skippedMove);
        return adaptedMove;
      }
      for (const skippedMove of skippedMoves) queue.push(skippedMove);
      return undefined;
    },
    planConsequences: ({ move, at }, { before, after, node, effects }) => {
      now = at;
      for (const effect of effects) {
        if (node === null) break;
        if (effect.kind === 'setTimer') {
          const armed = after.nodes[node]?.timers.find(({ timer }) => timer === effect.timer);
          if (armed) planTimer(node, armed);
        }
        if (effect.kind === 'respond') planRequest(node);
      }
      planPackets(before.network, after.network);
      // Requeue the postponed moves. This is needed after a crash too, because some of them are now lost.
      if (move.kind === 'resume' || move.kind === 'restart' || move.kind === 'crash') {
        for (const plannedMove of postponedMoves.splice(0)) enqueue(now, plannedMove.move, plannedMove.armedTimer);
      }
    },
  };
}

const interpolate = ([min, max]: readonly [number, number], fraction: number): number => min + fraction * (max - min);

/** Whether a fault or repair can happen, such as a restart only if its node is down. Any other move returns true. */
function isFaultMovePossible<P extends AnyProtocol>(move: Move<P>, world: World<P>): boolean {
  switch (move.kind) {
    case 'crash':
      return world.nodes[move.node]?.status !== 'down';
    case 'restart':
      return world.nodes[move.node]?.status === 'down';
    case 'pause':
      return world.nodes[move.node]?.status === 'up';
    case 'resume':
      return world.nodes[move.node]?.status === 'paused';
    case 'cut':
      return !isLinkCut(world, ...move.between);
    case 'heal':
      return isLinkCut(world, ...move.between);
    default:
      return true;
  }
}

function getLinkConfig<P extends AnyProtocol>(
  { link, links }: ScheduleOptions<P>,
  from: NodeId,
  to: NodeId,
): LinkConfig {
  const linkOverride = links?.find(({ between: [a, b] }) => (a === from && b === to) || (a === to && b === from));
  return linkOverride?.link ?? link;
}

const isBefore = <P extends AnyProtocol>(a: PlannedMove<P>, b: PlannedMove<P>): boolean =>
  a.at < b.at || (a.at === b.at && a.order < b.order);

/** Returns the node that has to take a step for this move, or `null` if the move doesn't need a running node. */
function getSteppingNode<P extends AnyProtocol>(move: Move<P>): NodeId | null {
  if (move.kind === 'deliver' || move.kind === 'duplicate') return move.packet.to;
  return move.kind === 'fire' || move.kind === 'request' ? move.node : null;
}
