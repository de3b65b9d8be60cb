import type { AnyHarmSearch } from './model.ts';
import { createStateGraph, findReachableWithoutFault } from './state-graph.ts';

/**
 * The names of the servers whose crash is enough for the harm. The usual search cannot tell, because it treats servers
 * that are alike as one. Only a crash that the system offers in its first state is tried.
 */
export function findCriticalServers({ system, isHarmed }: AnyHarmSearch): readonly string[] {
  const first: unknown = system.init();
  const names = system
    .moves(first)
    .filter((move) => system.faultOf(move, first) === 'crash')
    .flatMap((move) => {
      const crashed: unknown = system.apply(first, move);
      const graph = createStateGraph({ ...system, init: () => crashed });
      const isEnough = [...findReachableWithoutFault(graph, [graph.start])].some((node) =>
        isHarmed(node.state, (goal) => graph.canReach(node, goal)),
      );
      const { nodes } = system.board(crashed);
      return isEnough ? nodes.flatMap(({ name, status }) => (status === 'down' ? name : [])) : [];
    });
  return [...new Set(names)];
}
