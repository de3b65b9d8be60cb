/** The board of a cluster as a puzzle shows it: with what a player needs to decide, and without what the round never uses. */
import type { ProtocolExample } from '#simulation/protocols/kit/catalog-entry.ts';
import { buildBoardState, isClientNode, type BoardNode, type BoardState } from '#simulation/simulator/board.ts';
import type { Move } from '#simulation/simulator/move.ts';
import { nodeName } from '#simulation/simulator/node-name.ts';
import type { AnyProtocol, NodeId } from '#simulation/simulator/protocol.ts';
import type { RunConfig, World } from '#simulation/simulator/world.ts';

type AnyWorld = World<AnyProtocol>;

/** `isGiven` says whether the player has a move in this round, and `usual` is the protocol’s cluster outside of puzzles. */
export function buildPuzzleBoard(
  { config, withoutIdlePackets }: ProtocolExample<AnyProtocol>,
  world: AnyWorld,
  isGiven: (move: Move<AnyProtocol>) => boolean,
  usual: RunConfig<AnyProtocol>,
): BoardState {
  const board = buildBoardState(config, world, config.budget.ticks > 0);
  const live = (withoutIdlePackets?.(world) ?? world).network;
  const hasRequests = config.requests.some((own, node) => own.length > 0 && isGiven({ kind: 'request', node }));
  const shownNode = ({ clock, summary: { row, ...summary }, ...shown }: BoardNode, node: NodeId): BoardNode => {
    const timing = config.comparesHistory ? timingOf(config, world, node, shown.isClient) : undefined;
    return {
      ...shown,
      role: summary.role ?? shown.role,
      // A client that has nothing to do in this round still stands among the clients.
      ...(isClientNode(usual, node) && nodeName(usual, node) === shown.name && { isClient: true }),
      // Without requests, a log stays empty for the whole round.
      summary: { ...summary, ...(row && (hasRequests || row.cells.length > 0) && { row }) },
      ...(timing !== undefined && { timing }),
      // A clock that never ticks would look as if it were behind the others.
      ...(clock !== undefined && isGiven({ kind: 'tick', node }) && { clock }),
    };
  };
  return {
    ...board,
    nodes: board.nodes.map(shownNode),
    messages: board.messages.map((message) =>
      live.some(({ key }) => key === message.key) ? message : { ...message, isIdle: true },
    ),
  };
}

/** Whether the latest request of another client had been answered when this client made its own. */
function timingOf(
  config: RunConfig<AnyProtocol>,
  { history }: AnyWorld,
  node: NodeId,
  isOnClient = false,
): string | undefined {
  const own = history.findLastIndex((event) => event.kind === 'invoked' && event.node === node);
  const earlier = history.slice(0, Math.max(0, own));
  const other = earlier.findLast((event) => event.kind === 'invoked' && event.node !== node);
  if (other?.kind !== 'invoked') return undefined;
  const asked = history[own];
  const isOver = earlier.some(({ kind, operation }) => kind === 'returned' && operation === other.operation);
  const when = isOver ? 'after' : 'during';
  const request = `“${config.protocol.labels.request(other.request)}”`;
  // A client’s card says what it has asked for, but that of a server does not.
  if (isOnClient || asked?.kind !== 'invoked') return `began ${when} ${request}`;
  const isSame = JSON.stringify(asked.request) === JSON.stringify(other.request);
  const ownRequest = `“${config.protocol.labels.request(asked.request)}”`;
  const whose = nodeName(config, other.node);
  return `${ownRequest} came ${when} ${isSame ? `that of ${whose}` : request}`;
}
