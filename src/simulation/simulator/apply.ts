/** The simulator's transition function: it applies a move to a world, and returns the next world. */
import { assert, unreachable } from '#base/assert.ts';
import { WorldDraft } from './world-draft.ts';
import type { Move } from './move.ts';
import type {
  AnyProtocol,
  NodeEffect,
  NodeEvent,
  NodeId,
  MessageOf,
  RequestOf,
  ResponseOf,
  TimerOf,
} from './protocol.ts';
import type { ArmedTimer, NodeState, Packet, RunConfig, World } from './world.ts';

type EffectOf<P extends AnyProtocol> = NodeEffect<MessageOf<P>, TimerOf<P>, ResponseOf<P>>;
type EventOf<P extends AnyProtocol> = NodeEvent<MessageOf<P>, TimerOf<P>, RequestOf<P>>;

/**
 * The result of a move, including the effects that the affected node returned. The timed driver uses them to plan its
 * next moves.
 */
export interface WorldTransition<P extends AnyProtocol> {
  readonly before: World<P>;
  readonly after: World<P>;
  /** The node whose protocol code ran, or `null` if the move didn't run any. */
  readonly node: NodeId | null;
  readonly effects: readonly EffectOf<P>[];
}

/**
 * Creates the world before the first move. Each node has the disk from `newDisk` and has booted, and the only messages
 * in flight are those sent while booting.
 */
export function initialWorld<P extends AnyProtocol>(config: RunConfig<P>): World<P> {
  const { protocol, size, budget } = config;
  const nodes = Array.from({ length: size }, (_, self): NodeState<P> => {
    const durable = protocol.newDisk(self, size);
    return { status: 'down', durable, volatile: null, timers: [], clock: 0 };
  });
  const waiting = nodes.map(() => null);
  const world = new WorldDraft<P>({
    nodes,
    network: [],
    cuts: [],
    budget,
    requestsMade: nodes.map(() => 0),
    waiting,
    history: [],
  });
  nodes.forEach((_, self) => bootNode(config, world, self));
  return world;
}

export const applyMove = <P extends AnyProtocol>(config: RunConfig<P>, world: World<P>, move: Move<P>): World<P> =>
  computeTransition(config, world, move).after;

/** Applies `move` without checking it, so the caller must make sure that it's possible (see `listPossibleMoves`). */
export function computeTransition<P extends AnyProtocol>(
  config: RunConfig<P>,
  before: World<P>,
  move: Move<P>,
): WorldTransition<P> {
  const after = new WorldDraft(before);
  const effects = applyMoveToDraft(config, after, move);
  return { before, after, node: effects ? getAffectedNode(move) : null, effects: effects ?? [] };
}

function getAffectedNode<P extends AnyProtocol>(move: Move<P>): NodeId | null {
  if ('packet' in move) return move.packet.to;
  return 'node' in move ? move.node : null;
}

/** Mutates the draft, and returns the affected node's effects, or `null` if no protocol code ran. */
function applyMoveToDraft<P extends AnyProtocol>(
  config: RunConfig<P>,
  world: WorldDraft<P>,
  move: Move<P>,
): readonly EffectOf<P>[] | null {
  switch (move.kind) {
    case 'deliver':
      world.network = withoutPacket(world.network, move.packet);
      return stepNode(config, world, move.packet.to, {
        kind: 'message',
        from: move.packet.from,
        message: move.packet.message,
      });
    case 'duplicate':
      // Unlike `deliver`, this leaves the packet in the network.
      world.spend('duplicates');
      return stepNode(config, world, move.packet.to, {
        kind: 'message',
        from: move.packet.from,
        message: move.packet.message,
      });
    case 'drop':
      world.spend('drops');
      world.network = withoutPacket(world.network, move.packet);
      return null;
    case 'fire':
      world.spend('fires');
      return stepNode(config, world, move.node, { kind: 'timer', timer: move.timer });
    case 'request':
      return sendRequest(config, world, move.node);
    case 'tick':
      world.spend('ticks');
      world.editNode(move.node).clock++;
      return null;
    case 'crash':
      world.spend('crashes');
      Object.assign(world.editNode(move.node), { status: 'down', volatile: null, timers: [] });
      return null;
    case 'restart':
      return bootNode(config, world, move.node);
    case 'pause':
      world.spend('pauses');
      world.editNode(move.node).status = 'paused';
      return null;
    case 'resume':
      world.editNode(move.node).status = 'up';
      return null;
    case 'cut':
      world.spend('cuts');
      world.cuts = [...world.cuts, move.between].sort(([lowA, highA], [lowB, highB]) => lowA - lowB || highA - highB);
      return null;
    case 'heal':
      world.cuts = world.cuts.filter(([low, high]) => low !== move.between[0] || high !== move.between[1]);
      return null;
    default:
      return unreachable(move);
  }
}

/** Starts or restarts a node from its disk, and applies and returns its effects. */
function bootNode<P extends AnyProtocol>(
  config: RunConfig<P>,
  world: WorldDraft<P>,
  self: NodeId,
): readonly EffectOf<P>[] {
  const node = world.editNode(self);
  const { volatile, effects } = config.protocol.boot(node.durable, { self, size: config.size, clock: node.clock });
  node.status = 'up';
  node.volatile = volatile;
  node.timers = [];
  applyEffects(world, self, node, effects);
  return effects;
}

/** Runs the protocol's `step` for one event, stores the node's new state, and applies and returns its effects. */
function stepNode<P extends AnyProtocol>(
  config: RunConfig<P>,
  world: WorldDraft<P>,
  self: NodeId,
  event: EventOf<P>,
): readonly EffectOf<P>[] {
  const node = world.editNode(self);
  if (event.kind === 'timer') node.timers = withoutTimer(node.timers, event.timer);
  const { durable, volatile, effects } = config.protocol.step(node.durable, node.volatile, event, {
    self,
    size: config.size,
    clock: node.clock,
  });
  node.durable = durable;
  node.volatile = volatile;
  applyEffects(world, self, node, effects);
  return effects;
}

/**
 * Sends a client's next request to its node, and records it in the history. The node completes it with a `respond`
 * effect, possibly in a later step.
 */
function sendRequest<P extends AnyProtocol>(
  config: RunConfig<P>,
  world: WorldDraft<P>,
  self: NodeId,
): readonly EffectOf<P>[] {
  const requestIndex = world.requestsMade[self] ?? 0;
  const request = config.requests[self]?.[requestIndex];
  assert(request !== undefined, `node ${self} has nothing more to ask`);
  // The operation's ID is the number of requests that all clients have made so far.
  let operation = 0;
  for (const count of world.requestsMade) operation += count;
  world.requestsMade = replaceAt(world.requestsMade, self, requestIndex + 1);
  world.waiting = replaceAt(world.waiting, self, operation);
  world.history = [...world.history, { kind: 'invoked', operation, node: self, request }];
  return stepNode(config, world, self, { kind: 'request', operation, request });
}

function applyEffects<P extends AnyProtocol>(
  world: WorldDraft<P>,
  self: NodeId,
  node: { timers: NodeState<P>['timers'] },
  effects: readonly EffectOf<P>[],
): void {
  for (const effect of effects) {
    switch (effect.kind) {
      case 'send':
        world.network = withPacket(world.network, self, effect.to, effect.message);
        break;
      case 'setTimer':
        node.timers = withTimer(node.timers, { timer: effect.timer, least: effect.least, most: effect.most });
        break;
      case 'clearTimer':
        node.timers = withoutTimer(node.timers, effect.timer);
        break;
      case 'respond': {
        // Ignore a response that the client isn't waiting for, such as a duplicate.
        if (world.waiting[self] !== effect.operation) break;
        world.waiting = replaceAt(world.waiting, self, null);
        const { operation, response } = effect;
        world.history = [...world.history, { kind: 'returned', operation, node: self, response }];
        break;
      }
      default:
        unreachable(effect);
    }
  }
}

/** Returns the same array if the timer isn't set. */
function withoutTimer<Timer>(timers: readonly ArmedTimer<Timer>[], name: Timer): readonly ArmedTimer<Timer>[] {
  return timers.some(({ timer }) => timer === name) ? timers.filter(({ timer }) => timer !== name) : timers;
}

/** Adds a timer or replaces the one with the same name, keeping the list sorted by name. */
function withTimer<Timer extends string>(
  timers: readonly ArmedTimer<Timer>[],
  newTimer: ArmedTimer<Timer>,
): readonly ArmedTimer<Timer>[] {
  const result = timers.filter(({ timer }) => timer !== newTimer.timer);
  let index = result.length;
  while (index > 0 && (result[index - 1] as ArmedTimer<Timer>).timer > newTimer.timer) index--;
  result.splice(index, 0, newTimer);
  return result;
}

/**
 * Adds a message to the network, keeping it sorted by `key`. Does nothing if an identical packet is already in flight.
 */
function withPacket<P extends AnyProtocol>(
  network: readonly Packet<P>[],
  from: NodeId,
  to: NodeId,
  message: MessageOf<P>,
): readonly Packet<P>[] {
  const key = `${from}>${to} ${JSON.stringify(message)}`;
  let index = network.length;
  while (index > 0 && (network[index - 1] as Packet<P>).key >= key) index--;
  if (network[index]?.key === key) return network;
  const result = network.slice();
  result.splice(index, 0, { key, from, to, message });
  return result;
}

function withoutPacket<P extends AnyProtocol>(network: readonly Packet<P>[], packet: Packet<P>): readonly Packet<P>[] {
  // Try the same object first, and fall back to an equal packet.
  let index = network.indexOf(packet);
  if (index < 0) index = network.findIndex(({ key }) => key === packet.key);
  const result = network.slice();
  if (index >= 0) result.splice(index, 1);
  return result;
}

function replaceAt<Value>(values: readonly Value[], index: number, value: Value): readonly Value[] {
  const result = values.slice();
  result[index] = value;
  return result;
}
