/**
 * Treats two worlds as the same if swapping interchangeable nodes turns one into the other (Ip & Dill 1996). Nothing
 * here detects that nodes are interchangeable: the caller says which ones are, and how to rename nodes inside states
 * and messages. This is sound if the protocol treats those nodes alike, and if goals and bounds cannot tell them apart.
 */
import { assert } from '#base/assert.ts';
import { canonicalJson, createCachedCanonicalJson } from './digest.ts';
import type { AnyProtocol, DurableOf, MessageOf, NodeId, RequestOf, ResponseOf, VolatileOf } from './protocol.ts';
import type { System } from './system.ts';
import type { Move } from './move.ts';
import type { HistoryEvent, NodeState, Packet, RunConfig, World } from './world.ts';

/** Maps the old id of a node to its new one. */
export type RenameNode = (old: NodeId) => NodeId;

/**
 * How to rename nodes inside each part of a world. Leave a function out if that part contains no ids of nodes. Sorted
 * lists of ids must stay sorted.
 */
export interface NodeRenaming<P extends AnyProtocol> {
  readonly durable?: (durable: DurableOf<P>, rename: RenameNode) => DurableOf<P>;
  readonly volatile?: (volatile: VolatileOf<P>, rename: RenameNode) => VolatileOf<P>;
  readonly message?: (message: MessageOf<P>, rename: RenameNode) => MessageOf<P>;
  readonly request?: (request: RequestOf<P>, rename: RenameNode) => RequestOf<P>;
  readonly response?: (response: ResponseOf<P>, rename: RenameNode) => ResponseOf<P>;
}

/**
 * The same system, but two worlds share a key if swapping nodes within a group turns one into the other. The paths that
 * a search finds are still real runs.
 */
export function withSymmetry<P extends AnyProtocol>(
  system: System<World<P>, Move<P>>,
  config: RunConfig<P>,
  groups: readonly (readonly NodeId[])[],
  renaming: NodeRenaming<P> = {},
): System<World<P>, Move<P>> {
  for (const group of groups) assertInterchangeable(config, group);
  const renameFunctions = permutations(config.size, groups).map((ids) => createWorldRename(renaming, ids));
  const textOf = createCachedCanonicalJson();
  return {
    ...system,
    // Rename the world in every allowed way and take the smallest key, so that all equivalent worlds get the same one.
    key: (world) =>
      renameFunctions.map((rename) => system.key(rename(world))).reduce((least, key) => (key < least ? key : least)),
    // Which of several equivalent worlds a search finds first is arbitrary, so a digest always uses the one with the
    // smallest text.
    toJson: (world) => {
      const alike = renameFunctions.map((rename) => system.toJson?.(rename(world)) ?? rename(world));
      const texts = alike.map(textOf);
      return alike[texts.indexOf(texts.reduce((least, text) => (text < least ? text : least)))];
    },
  };
}

function assertInterchangeable<P extends AnyProtocol>(
  { requests, sheltered }: RunConfig<P>,
  group: readonly NodeId[],
): void {
  const kinds = group.map((node) => canonicalJson([requests[node] ?? [], sheltered?.includes(node) === true]));
  assert(
    new Set(kinds).size <= 1,
    `nodes ${group.join()} are not interchangeable: their requests or their shelter differ`,
  );
}

/** Every way to swap nodes within the groups. Each one lists the new ids of all nodes, and the first changes nothing. */
function permutations(size: number, groups: readonly (readonly NodeId[])[]): NodeId[][] {
  const unchanged = Array.from({ length: size }, (_, node) => node);
  return groups.reduce<NodeId[][]>(
    (all, group) =>
      all.flatMap((ids) =>
        orders(group).map((order) =>
          ids.map((id, node) => (group.includes(node) ? (order[group.indexOf(node)] as NodeId) : id)),
        ),
      ),
    [unchanged],
  );
}

const orders = (nodes: readonly NodeId[]): NodeId[][] =>
  nodes.length === 0
    ? [[]]
    : nodes.flatMap((first) => orders(nodes.filter((node) => node !== first)).map((rest) => [first, ...rest]));

/**
 * Returns a function that renames the nodes in a whole world. Worlds share many of their parts, so each part is renamed
 * only once.
 */
function createWorldRename<P extends AnyProtocol>(
  renaming: NodeRenaming<P>,
  ids: readonly NodeId[],
): (world: World<P>) => World<P> {
  const renameNode: RenameNode = (old) => ids[old] ?? old;
  const reordered = <Value>(values: readonly Value[]): Value[] =>
    values.map((_, index) => values[ids.indexOf(index)] as Value);
  const renameState = memoized((node: NodeState<P>): NodeState<P> => ({
    ...node,
    durable: renaming.durable ? renaming.durable(node.durable, renameNode) : node.durable,
    volatile:
      renaming.volatile && node.volatile !== null ? renaming.volatile(node.volatile, renameNode) : node.volatile,
  }));
  const renamePacket = memoized((packet: Packet<P>): Packet<P> => {
    const from = renameNode(packet.from);
    const target = renameNode(packet.to);
    const message = renaming.message ? renaming.message(packet.message, renameNode) : packet.message;
    return { key: `${from}>${target} ${JSON.stringify(message)}`, from, to: target, message };
  });
  const renameEvent = memoized((event: HistoryEvent<P>): HistoryEvent<P> =>
    event.kind === 'invoked'
      ? {
          ...event,
          node: renameNode(event.node),
          request: renaming.request ? renaming.request(event.request, renameNode) : event.request,
        }
      : {
          ...event,
          node: renameNode(event.node),
          response: renaming.response ? renaming.response(event.response, renameNode) : event.response,
        },
  );
  const renameHistory = memoized((history: World<P>['history']): World<P>['history'] => history.map(renameEvent));
  const isUnchanged = ids.every((id, node) => id === node);
  if (isUnchanged) return (world) => world;
  return (world) => ({
    nodes: reordered(world.nodes.map(renameState)),
    network: world.network.map(renamePacket).sort((one, other) => (one.key < other.key ? -1 : 1)),
    cuts: world.cuts
      .map(([one, other]): [NodeId, NodeId] =>
        renameNode(one) < renameNode(other)
          ? [renameNode(one), renameNode(other)]
          : [renameNode(other), renameNode(one)],
      )
      .sort(([a, b], [c, d]) => a - c || b - d),
    budget: world.budget,
    requestsMade: reordered(world.requestsMade),
    waiting: reordered(world.waiting),
    history: renameHistory(world.history),
  });
}

/** The same function, but it remembers its results. */
function memoized<Part extends object>(rename: (part: Part) => Part): (part: Part) => Part {
  const known = new WeakMap<Part, Part>();
  return (part) => {
    const renamed = known.get(part) ?? rename(part);
    known.set(part, renamed);
    return renamed;
  };
}
