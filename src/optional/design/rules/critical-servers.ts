import type { AnyHarmSearch } from './model.ts';
import { createStateGraph, findReachableWithoutFault } from './state-graph.ts';

/**
 * Returns the names of the servers whose crash alone causes the harm. The main search can't tell which they are,
 * because it merges interchangeable servers. Only crashes that are possible in the initial state are tried.
 */
export function findCriticalServers({ system, isHarmed }: AnyHarmSearch): readonly string[] {
  const initialState: unknown = system.init();
  const names = system
    .moves(initialState)
    .filter((move) => system.faultOf(move, initialState) === 'crash')
    .flatMap((move) => {
      const crashedState: unknown = system.apply(initialState, move);
      const graph = createStateGraph({ ...system, init: () => crashedState });
      const causesHarm = [...findReachableWithoutFault(graph, [graph.start])].some((node) =>
        isHarmed(node.state, (goal) => graph.canReach(node, goal)),
      );
      const { nodes } = system.board(crashedState);
      return causesHarm ? nodes.flatMap(({ name, status }) => (status === 'down' ? name : [])) : [];
    });
  return [...new Set(names)];
}
