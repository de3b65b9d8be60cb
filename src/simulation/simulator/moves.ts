import type { Move } from './move.ts';
import type { AnyProtocol, NodeId } from './protocol.ts';
import { isLinkCut, type RunConfig, type World } from './world.ts';

/**
 * Lists the possible moves in a fixed order: deliver, duplicate and drop for each packet, then timers and requests,
 * then faults and repairs for each node and each link. Share links identify a move by its index in this list, so the
 * order must never change.
 */
export function listPossibleMoves<P extends AnyProtocol>(config: RunConfig<P>, world: World<P>): readonly Move<P>[] {
  const moves: Move<P>[] = [];
  const { budget } = world;
  for (const packet of world.network) {
    if (canReceive(world, packet.from, packet.to)) {
      moves.push({ kind: 'deliver', packet });
      if (budget.duplicates > 0) moves.push({ kind: 'duplicate', packet });
    }
    if (budget.drops > 0) moves.push({ kind: 'drop', packet });
  }
  world.nodes.forEach(({ status, timers }, node) => {
    if (status !== 'up') return;
    if (budget.fires > 0) for (const { timer } of timers) moves.push({ kind: 'fire', node, timer });
    if (world.waiting[node] === null && (world.requestsMade[node] ?? 0) < (config.requests[node]?.length ?? 0)) {
      moves.push({ kind: 'request', node });
    }
  });
  pushNodeFaults(config, world, moves);
  pushLinkFaults(config, world, moves);
  return moves;
}

/** Whether a packet can be delivered now. It can't while its receiver is down or paused, or its link is cut. */
const canReceive = <P extends AnyProtocol>(world: World<P>, from: NodeId, to: NodeId): boolean =>
  world.nodes[to]?.status === 'up' && !isLinkCut(world, from, to);

const isExemptFromNodeFaults = <P extends AnyProtocol>(config: RunConfig<P>, node: NodeId): boolean =>
  config.sheltered?.includes(node) === true;

function pushNodeFaults<P extends AnyProtocol>(
  config: RunConfig<P>,
  { nodes, budget }: World<P>,
  moves: Move<P>[],
): void {
  nodes.forEach(({ status }, node) => {
    if (budget.ticks > 0) moves.push({ kind: 'tick', node });
    if (status === 'down') moves.push({ kind: 'restart', node });
    if (status === 'paused') moves.push({ kind: 'resume', node });
    if (status === 'down' || isExemptFromNodeFaults(config, node)) return;
    // A paused node can crash too.
    if (budget.crashes > 0) moves.push({ kind: 'crash', node });
    if (budget.pauses > 0 && status === 'up') moves.push({ kind: 'pause', node });
  });
}

function pushLinkFaults<P extends AnyProtocol>(config: RunConfig<P>, world: World<P>, moves: Move<P>[]): void {
  for (const between of world.cuts) moves.push({ kind: 'heal', between });
  if (world.budget.cuts <= 0) return;
  for (let low = 0; low < config.size; low++) {
    for (let high = low + 1; high < config.size; high++) {
      if (!isLinkCut(world, low, high)) moves.push({ kind: 'cut', between: [low, high] });
    }
  }
}
