/**
 * Builds a cluster's board for a puzzle. It adds details that the player needs, and hides those the round never uses.
 */
import { isDeepEqual } from '#base/deep-equal.ts';
import type { ProtocolExample } from '#simulation/protocols/kit/catalog-entry.ts';
import { buildBoardState, isClientNode, type BoardNode, type BoardState } from '#simulation/simulator/board.ts';
import type { Move } from '#simulation/simulator/move.ts';
import { nodeName } from '#simulation/simulator/node-name.ts';
import type { AnyProtocol, NodeId } from '#simulation/simulator/protocol.ts';
import type { RunConfig, World } from '#simulation/simulator/world.ts';

type AnyWorld = World<AnyProtocol>;

/**
 * Hides empty logs and unused clocks, marks idle messages, and adds the timing of requests. `isMoveAllowed` says
 * whether the round allows a move, and `defaultConfig` is the protocol's cluster outside puzzles.
 */
export function buildPuzzleBoard(
  { config, withoutIdlePackets }: ProtocolExample<AnyProtocol>,
  world: AnyWorld,
  isMoveAllowed: (move: Move<AnyProtocol>) => boolean,
  defaultConfig: RunConfig<AnyProtocol>,
): BoardState {
  const board = buildBoardState(config, world, config.budget.ticks > 0);
  const activePackets = (withoutIdlePackets?.(world) ?? world).network;
  const hasRequests = config.requests.some(
    (nodeRequests, node) => nodeRequests.length > 0 && isMoveAllowed({ kind: 'request', node }),
  );
  const toPuzzleNode = ({ clock, summary: { row, ...summary }, ...boardNode }: BoardNode, node: NodeId): BoardNode => {
    const timing = config.comparesHistory ? describeRequestTiming(config, world, node, boardNode.isClient) : undefined;
    return {
      ...boardNode,
      role: summary.role ?? boardNode.role,
      // A client with no requests in this round is still grouped with the clients.
      ...(isClientNode(defaultConfig, node) && nodeName(defaultConfig, node) === boardNode.name && { isClient: true }),
      // Without requests, an empty log stays empty for the whole round, so hide it.
      summary: { ...summary, ...(row && (hasRequests || row.cells.length > 0) && { row }) },
      ...(timing !== undefined && { timing }),
      // Hide a clock that never ticks, because it would look as if it were behind the others.
      ...(clock !== undefined && isMoveAllowed({ kind: 'tick', node }) && { clock }),
    };
  };
  return {
    ...board,
    nodes: board.nodes.map(toPuzzleNode),
    messages: board.messages.map((message) =>
      activePackets.some(({ key }) => key === message.key) ? message : { ...message, isIdle: true },
    ),
  };
}

/**
 * Describes whether this node's latest request began during or after the previous request from another node. Returns
 * `undefined` if either request doesn't exist.
 */
function describeRequestTiming(
  config: RunConfig<AnyProtocol>,
  { history }: AnyWorld,
  node: NodeId,
  isClient = false,
): string | undefined {
  const requestIndex = history.findLastIndex((event) => event.kind === 'invoked' && event.node === node);
  const earlierEvents = history.slice(0, Math.max(0, requestIndex));
  const otherInvocation = earlierEvents.findLast((event) => event.kind === 'invoked' && event.node !== node);
  if (otherInvocation?.kind !== 'invoked') return undefined;
  const invocation = history[requestIndex];
  const hadOtherReturned = earlierEvents.some(
    ({ kind, operation }) => kind === 'returned' && operation === otherInvocation.operation,
  );
  const preposition = hadOtherReturned ? 'after' : 'during';
  const otherRequestLabel = `“${config.protocol.labels.request(otherInvocation.request)}”`;
  // A client's card already shows its request, but a server's card doesn't.
  if (isClient || invocation?.kind !== 'invoked') return `began ${preposition} ${otherRequestLabel}`;
  const isSameRequest = isDeepEqual(invocation.request, otherInvocation.request);
  const requestLabel = `“${config.protocol.labels.request(invocation.request)}”`;
  const otherNodeName = nodeName(config, otherInvocation.node);
  return `${requestLabel} came ${preposition} ${isSameRequest ? `that of ${otherNodeName}` : otherRequestLabel}`;
}
