import type { Move } from './move.ts';
import type { AnyProtocol, NodeId } from './protocol.ts';
import { isLinkCut, type RunConfig, type World } from './world.ts';

/**
 * Every move that is possible now, in a fixed order: deliver, duplicate and drop for each packet, then timers and
 * requests, then faults and repairs by node and by link. Shared links identify a move by its index in this list, so the
 * order must not change.
 */
export function listPossibleMoves<P extends AnyProtocol>(config: RunConfig<P>, world: World<P>): readonly Move<P>[] {
  const result: Move<P>[] = [];
  const { budget } = world;
  for (const packet of world.network) {
    if (canReceive(world, packet.from, packet.to)) {
      result.push({ kind: 'deliver', packet });
      if (budget.duplicates > 0) result.push({ kind: 'duplicate', packet });
    }
    if (budget.drops > 0) result.push({ kind: 'drop', packet });
  }
  world.nodes.forEach(({ status, timers }, node) => {
    if (status !== 'up') return;
    if (budget.fires > 0) for (const { timer } of timers) result.push({ kind: 'fire', node, timer });
    if (world.waiting[node] === null && (world.requestsMade[node] ?? 0) < (config.requests[node]?.length ?? 0)) {
      result.push({ kind: 'request', node });
    }
  });
  pushNodeFaults(config, world, result);
  pushLinkFaults(config, world, result);
  return result;
}

/** A packet waits while its receiver is down or paused, or while its link is cut. */
const canReceive = <P extends AnyProtocol>(world: World<P>, from: NodeId, to: NodeId): boolean =>
  world.nodes[to]?.status === 'up' && !isLinkCut(world, from, to);

const isSheltered = <P extends AnyProtocol>(config: RunConfig<P>, node: NodeId): boolean =>
  config.sheltered?.includes(node) === true;

function pushNodeFaults<P extends AnyProtocol>(
  config: RunConfig<P>,
  { nodes, budget }: World<P>,
  result: Move<P>[],
): void {
  nodes.forEach(({ status }, node) => {
    if (budget.ticks > 0) result.push({ kind: 'tick', node });
    if (status === 'down') result.push({ kind: 'restart', node });
    if (status === 'paused') result.push({ kind: 'resume', node });
    if (status === 'down' || isSheltered(config, node)) return;
    // A paused node can crash too.
    if (budget.crashes > 0) result.push({ kind: 'crash', node });
    if (budget.pauses > 0 && status === 'up') result.push({ kind: 'pause', node });
  });
}

function pushLinkFaults<P extends AnyProtocol>(config: RunConfig<P>, world: World<P>, result: Move<P>[]): void {
  for (const between of world.cuts) result.push({ kind: 'heal', between });
  if (world.budget.cuts <= 0) return;
  for (let low = 0; low < config.size; low++) {
    for (let high = low + 1; high < config.size; high++) {
      if (!isLinkCut(world, low, high)) result.push({ kind: 'cut', between: [low, high] });
    }
  }
}
