/**
 * The schedule of the timed driver: when packets arrive, timers fire, clients send their next requests, and faults
 * happen.
 */
import type { Random } from '#base/random.ts';
import type { WorldTransition } from './apply.ts';
import { Heap } from './heap.ts';
import type { Move } from './move.ts';
import type { AnyProtocol, NodeId, TimerOf } from './protocol.ts';
import type { RandomDraw, LinkConfig, NetworkFault, ScheduleOptions } from './schedule-options.ts';
import { type ArmedTimer, isLinkCut, type Packet, type RunConfig, type World } from './world.ts';

export interface PlannedMove<P extends AnyProtocol> {
  readonly at: number;
  /** Breaks ties: of two moves at the same time, the one planned first happens first. */
  readonly order: number;
  readonly move: Move<P>;
  /**
   * For a timer that fires, the timer as it was set when this move was planned. If it has been set again since, the
   * move is obsolete.
   */
  readonly armed: ArmedTimer<TimerOf<P>> | null;
}

export interface MoveScheduler<P extends AnyProtocol> {
  /** Plans the faults, and what the first world leads to. */
  readonly planFirstMoves: (world: World<P>) => void;
  /**
   * Takes the next planned move that is still possible and happens until the given time. If there is none, the plan
   * stays as it is, because somebody may make a move before time goes on. So a run does not depend on how often it stops.
   */
  readonly next: (world: World<P>, until: number) => PlannedMove<P> | undefined;
  /** Whether a move that can still happen is planned until the given time, and of the given kind if there is one. */
  readonly isDue: (world: World<P>, until: number, kind?: Move<P>['kind']) => boolean;
  /** Whether nothing is planned any more that can still happen. */
  readonly isEmpty: (world: World<P>) => boolean;
  /** Plans what a move leads to, such as the arrival of a packet that was sent. */
  readonly planConsequences: (done: Pick<PlannedMove<P>, 'move' | 'at'>, transition: WorldTransition<P>) => void;
  /** Ends a fault of the network for all packets that are sent from now on. */
  readonly repairNetwork: (fault: NetworkFault) => void;
}

export function createMoveScheduler<P extends AnyProtocol>(
  config: RunConfig<P>,
  random: Random,
  options: ScheduleOptions<P>,
): MoveScheduler<P> {
  const heap = new Heap<PlannedMove<P>>(isBefore);
  let order = 0;
  let now = 0;

  const add = (at: number, move: Move<P>, armed: PlannedMove<P>['armed'] = null): void => {
    heap.push({ at, order: order++, move, armed });
    options.onPlanned?.('packet' in move ? move.packet : armed, now, at);
  };
  const drawFor = (move: Move<P>, least: number): RandomDraw =>
    options.chance?.({ move, at: now, least }, random) ?? random;
  const rateOf = (node: NodeId): number => options.clockRates?.[node] ?? 1;

  const repaired = new Set<NetworkFault>();

  const planPacket = (packet: Packet<P>): void => {
    const { latency, ...shares } = linkOf(options, packet.from, packet.to);
    const loss = repaired.has('loss') ? 0 : shares.loss;
    const duplication = repaired.has('duplication') ? 0 : shares.duplication;
    const move: Move<P> = { kind: 'deliver', packet };
    const draw = drawFor(move, latency[0]);
    const arrives = now + within(latency, draw('mishap'));
    if (loss > 0 && draw('loss') < loss) return add(arrives, { kind: 'drop', packet });
    if (duplication > 0 && draw('duplication') < duplication) add(arrives, { kind: 'duplicate', packet });
    add(now + within(latency, draw('delay')), move);
  };
  const planTimer = (node: NodeId, armed: ArmedTimer<TimerOf<P>>): void => {
    const move: Move<P> = { kind: 'fire', node, timer: armed.timer };
    add(now + within([armed.least, armed.most], drawFor(move, armed.least)('delay')) / rateOf(node), move, armed);
  };
  const planRequest = (node: NodeId): void => {
    const move: Move<P> = { kind: 'request', node };
    const { thinkTime = [0, 0] } = options;
    add(now + within(thinkTime, drawFor(move, thinkTime[0])('delay')), move);
  };

  const planPackets = (before: readonly Packet<P>[], after: readonly Packet<P>[]): void => {
    if (before === after) return;
    // Only new packets need a plan. Both lists are sorted by `key`, so one pass finds the packets that are in both.
    let index = 0;
    for (const packet of after) {
      while (index < before.length && (before[index] as Packet<P>).key < packet.key) index++;
      if (before[index] === packet) index++;
      else planPacket(packet);
    }
  };

  const isObsolete = ({ move, armed }: PlannedMove<P>, world: World<P>): boolean => {
    switch (move.kind) {
      case 'deliver':
      case 'drop':
      case 'duplicate':
        return !world.network.includes(move.packet);
      case 'fire':
        return armed !== null && world.nodes[move.node]?.timers.includes(armed) !== true;
      case 'request':
        return (
          world.waiting[move.node] !== null ||
          (world.requestsMade[move.node] ?? 0) >= (config.requests[move.node]?.length ?? 0)
        );
      case 'tick':
        return false;
      default:
        return !isPossible(move, world);
    }
  };

  /** Moves that wait until their node resumes or restarts. */
  const postponed: PlannedMove<P>[] = [];
  /**
   * Returns `undefined` if the move has to wait. Packets, timers and requests for a paused node wait until it resumes,
   * and requests for a node that is down wait until it restarts. If a paused node crashes, the packets and timers that
   * waited for it are lost. Packets to a node that is down, or over a cut link, are lost too, as on a real network. This
   * differs from searches and from moves made by hand, where such a packet stays in the network until it can arrive or
   * is dropped.
   */
  const adaptToFaults = (planned: PlannedMove<P>, world: World<P>): PlannedMove<P> | undefined => {
    const { move } = planned;
    const node = steppingNode(move);
    if (node === null) return planned;
    const status = world.nodes[node]?.status;
    if (status === 'paused' || (status === 'down' && move.kind === 'request')) return undefined;
    if (move.kind !== 'deliver' && move.kind !== 'duplicate') return planned;
    const isLost = status === 'down' || isLinkCut(world, move.packet.from, move.packet.to);
    return isLost ? { ...planned, move: { kind: 'drop', packet: move.packet } } : planned;
  };

  return {
    repairNetwork: (fault) => void repaired.add(fault),
    planFirstMoves: (world) => {
      for (const { at, move } of options.faults ?? []) add(at, move);
      world.network.forEach(planPacket);
      world.nodes.forEach(({ timers }, node) => {
        for (const armed of timers) planTimer(node, armed);
        if ((config.requests[node]?.length ?? 0) > 0) planRequest(node);
        if (options.clockRates) add(1 / rateOf(node), { kind: 'tick', node });
      });
    },
    isDue: (world, until, kind) =>
      heap.some((each) => each.at <= until && (kind ?? each.move.kind) === each.move.kind && !isObsolete(each, world)),
    isEmpty: (world) => postponed.length === 0 && !heap.some((planned) => !isObsolete(planned, world)),
    next: (world, until) => {
      const skipped: PlannedMove<P>[] = [];
      for (let planned = heap.first; planned && planned.at <= until; planned = heap.first) {
        heap.pop();
        const adapted = isObsolete(planned, world) ? undefined : adaptToFaults(planned, world);
        if (adapted === undefined) {
          skipped.push(planned);
          continue;
        }
        now = Math.max(now, planned.at);
        if (planned.move.kind === 'tick') add(now + 1 / rateOf(planned.move.node), planned.move);
        for (const each of skipped) if (!isObsolete(each, world)) postponed.push(each);
        return adapted;
      }
      for (const each of skipped) heap.push(each);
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
      // After a crash too, look at the postponed moves again, because some of them are now lost.
      if (move.kind === 'resume' || move.kind === 'restart' || move.kind === 'crash') {
        for (const planned of postponed.splice(0)) add(now, planned.move, planned.armed);
      }
    },
  };
}

const within = ([least, most]: readonly [number, number], share: number): number => least + share * (most - least);

function isPossible<P extends AnyProtocol>(move: Move<P>, world: World<P>): boolean {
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

function linkOf<P extends AnyProtocol>({ link, links }: ScheduleOptions<P>, from: NodeId, to: NodeId): LinkConfig {
  const own = links?.find(
    ({ between: [one, other] }) => (one === from && other === to) || (one === to && other === from),
  );
  return own?.link ?? link;
}

const isBefore = <P extends AnyProtocol>(one: PlannedMove<P>, other: PlannedMove<P>): boolean =>
  one.at < other.at || (one.at === other.at && one.order < other.order);

/** The node that has to take a step for this move, or `null` if the move is not a node's work. */
function steppingNode<P extends AnyProtocol>(move: Move<P>): NodeId | null {
  if (move.kind === 'deliver' || move.kind === 'duplicate') return move.packet.to;
  return move.kind === 'fire' || move.kind === 'request' ? move.node : null;
}
