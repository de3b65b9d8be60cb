/**
 * Symmetry reduction (Ip & Dill 1996): two worlds count as the same if swapping interchangeable nodes turns one into
 * the other. Symmetry isn't detected automatically. The caller says which nodes are interchangeable, and how to rename
 * them inside states and messages. This is sound if the protocol treats those nodes identically, and goals and bounds
 * can't tell them apart.
 */
import { assert } from '#base/assert.ts';
import { canonicalJson, createCachedCanonicalJson } from './digest.ts';
import type { AnyProtocol, DurableOf, MessageOf, NodeId, RequestOf, ResponseOf, VolatileOf } from './protocol.ts';
import type { System } from './system.ts';
import type { Move } from './move.ts';
import type { HistoryEvent, NodeState, Packet, RunConfig, World } from './world.ts';

/** Maps a node's old ID to its new ID. */
export type RenameNode = (oldId: NodeId) => NodeId;

/**
 * Functions that rename the nodes inside each part of a world. Omit a function if that part contains no node IDs.
 * Sorted lists of IDs must stay sorted.
 */
export interface NodeRenaming<P extends AnyProtocol> {
  readonly durable?: (durable: DurableOf<P>, rename: RenameNode) => DurableOf<P>;
  readonly volatile?: (volatile: VolatileOf<P>, rename: RenameNode) => VolatileOf<P>;
  readonly message?: (message: MessageOf<P>, rename: RenameNode) => MessageOf<P>;
  readonly request?: (request: RequestOf<P>, rename: RenameNode) => RequestOf<P>;
  readonly response?: (response: ResponseOf<P>, rename: RenameNode) => ResponseOf<P>;
}

/**
 * Wraps a system so that two worlds share a key if swapping nodes within a group turns one into the other. The paths
 * that a search finds are still real runs.
 */
export function withSymmetry<P extends AnyProtocol>(
  system: System<World<P>, Move<P>>,
  config: RunConfig<P>,
  groups: readonly (readonly NodeId[])[],
  renaming: NodeRenaming<P> = {},
): System<World<P>, Move<P>> {
  for (const group of groups) assertInterchangeable(config, group);
  const worldRenamers = listNodeMappings(config.size, groups).map((newIds) => createWorldRenamer(renaming, newIds));
  const toCanonicalJson = createCachedCanonicalJson();
  return {
    ...system,
    // Rename the world in every allowed way and take the smallest key, so that all equivalent worlds get the same one.
    key: (world) =>
      worldRenamers.map((rename) => system.key(rename(world))).reduce((minKey, key) => (key < minKey ? key : minKey)),
    // A search may find any of the equivalent worlds first, so the digest always uses the one whose JSON sorts first.
    toJson: (world) => {
      const equivalentWorlds = worldRenamers.map((rename) => system.toJson?.(rename(world)) ?? rename(world));
      const jsonTexts = equivalentWorlds.map(toCanonicalJson);
      return equivalentWorlds[
        jsonTexts.indexOf(jsonTexts.reduce((minText, text) => (text < minText ? text : minText)))
      ];
    },
  };
}

function assertInterchangeable<P extends AnyProtocol>(
  { requests, sheltered }: RunConfig<P>,
  group: readonly NodeId[],
): void {
  const signatures = group.map((node) => canonicalJson([requests[node] ?? [], sheltered?.includes(node) === true]));
  assert(
    new Set(signatures).size <= 1,
    `nodes ${group.join()} are not interchangeable: their requests or their shelter differ`,
  );
}

/**
 * Lists every way to permute the nodes within their groups. Each mapping holds the new IDs, indexed by old ID, and the
 * first one is the identity.
 */
function listNodeMappings(size: number, groups: readonly (readonly NodeId[])[]): NodeId[][] {
  const identityMapping = Array.from({ length: size }, (_, node) => node);
  return groups.reduce<NodeId[][]>(
    (mappings, group) =>
      mappings.flatMap((newIds) =>
        listPermutations(group).map((permutation) =>
          newIds.map((id, node) => (group.includes(node) ? (permutation[group.indexOf(node)] as NodeId) : id)),
        ),
      ),
    [identityMapping],
  );
}

const listPermutations = (nodes: readonly NodeId[]): NodeId[][] =>
  nodes.length === 0
    ? [[]]
    : nodes.flatMap((firstNode) =>
        listPermutations(nodes.filter((node) => node !== firstNode)).map((otherNodes) => [firstNode, ...otherNodes]),
      );

/**
 * Returns a function that renames the nodes throughout a world. Worlds share many of their parts, so each part is only
 * renamed once.
 */
function createWorldRenamer<P extends AnyProtocol>(
  renaming: NodeRenaming<P>,
  newIds: readonly NodeId[],
): (world: World<P>) => World<P> {
  const renameNode: RenameNode = (oldId) => newIds[oldId] ?? oldId;
  /** Moves each node's element of a per-node array to the node's new ID. */
  const reorder = <Value>(values: readonly Value[]): Value[] =>
    values.map((_, index) => values[newIds.indexOf(index)] as Value);
  const renameState = memoise((node: NodeState<P>): NodeState<P> => ({
    ...node,
    durable: renaming.durable ? renaming.durable(node.durable, renameNode) : node.durable,
    volatile:
      renaming.volatile && node.volatile !== null ? renaming.volatile(node.volatile, renameNode) : node.volatile,
  }));
  const renamePacket = memoise((packet: Packet<P>): Packet<P> => {
    const from = renameNode(packet.from);
    const to = renameNode(packet.to);
    const message = renaming.message ? renaming.message(packet.message, renameNode) : packet.message;
    // The key must have the same format as in `withPacket` (`apply.ts`).
    return { key: `${from}>${to} ${JSON.stringify(message)}`, from, to, message };
  });
  const renameEvent = memoise((event: HistoryEvent<P>): HistoryEvent<P> =>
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
  const renameHistory = memoise((history: World<P>['history']): World<P>['history'] => history.map(renameEvent));
  const isIdentity = newIds.every((id, node) => id === node);
  if (isIdentity) return (world) => world;
  return (world) => ({
    nodes: reorder(world.nodes.map(renameState)),
    network: world.network.map(renamePacket).sort((a, b) => (a.key < b.key ? -1 : 1)),
    cuts: world.cuts
      .map(([low, high]): [NodeId, NodeId] =>
        renameNode(low) < renameNode(high) ? [renameNode(low), renameNode(high)] : [renameNode(high), renameNode(low)],
      )
      .sort(([lowA, highA], [lowB, highB]) => lowA - lowB || highA - highB),
    budget: world.budget,
    requestsMade: reorder(world.requestsMade),
    waiting: reorder(world.waiting),
    history: renameHistory(world.history),
  });
}

/** Caches the function's results by the identity of its argument. */
function memoise<Part extends object>(rename: (part: Part) => Part): (part: Part) => Part {
  const cache = new WeakMap<Part, Part>();
  return (part) => {
    const renamedPart = cache.get(part) ?? rename(part);
    cache.set(part, renamedPart);
    return renamedPart;
  };
}
