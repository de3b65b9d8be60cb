/**
 * A lazily built graph of a design system's states, so that each state is computed only once. A configuration is
 * searched about a dozen times, once per question and fault count, and all of those searches share this graph.
 */
import type { FaultKind } from './faults.ts';
import type { DesignSystem } from './model.ts';

export interface GraphNode<State, Move> {
  /** The order in which the node was created, counting from 0. */
  readonly index: number;
  readonly key: string;
  /** The first state that was found with this key. */
  readonly state: State;
  /** `null` until `edgesOf` computes them. */
  edges: readonly GraphEdge<State, Move>[] | null;
}

export interface GraphEdge<State, Move> {
  readonly move: Move;
  /** `null` if the move is normal operation. */
  readonly fault: FaultKind | null;
  /** `null` until `follow` computes it. */
  to: GraphNode<State, Move> | null;
}

export interface StateGraph<State, Move> {
  readonly start: GraphNode<State, Move>;
  /** How many nodes have been created so far. */
  readonly size: () => number;
  readonly edgesOf: (node: GraphNode<State, Move>) => readonly GraphEdge<State, Move>[];
  readonly follow: (node: GraphNode<State, Move>, edge: GraphEdge<State, Move>) => GraphNode<State, Move>;
  /**
   * Whether the goal can be reached without a fault or a repair. Results are cached by `goal`, so pass the same
   * function each time.
   */
  readonly canReach: (node: GraphNode<State, Move>, goal: (state: State) => boolean) => boolean;
}

export function createStateGraph<State, Move>(system: DesignSystem<State, Move>): StateGraph<State, Move> {
  type Node = GraphNode<State, Move>;
  const nodes = new Map<string, Node>();
  const reachabilityByGoal = new WeakMap<(state: State) => boolean, Map<Node, boolean>>();

  function getOrCreateNode(state: State): Node {
    const key = system.key(state);
    const knownNode = nodes.get(key);
    if (knownNode) return knownNode;
    const node = { index: nodes.size, key, state, edges: null };
    nodes.set(key, node);
    return node;
  }

  const edgesOf = (node: Node): readonly GraphEdge<State, Move>[] =>
    (node.edges ??= system
      .moves(node.state)
      .map((move) => ({ move, fault: system.faultOf(move, node.state), to: null })));

  const follow = (node: Node, edge: GraphEdge<State, Move>): Node =>
    (edge.to ??= getOrCreateNode(system.apply(node.state, edge.move)));

  function canReach(from: Node, goal: (state: State) => boolean): boolean {
    const cache = reachabilityByGoal.get(goal) ?? new Map<Node, boolean>();
    reachabilityByGoal.set(goal, cache);
    const seen = new Set<Node>();
    const visit = (node: Node): boolean => {
      const cachedResult = cache.get(node);
      if (cachedResult !== undefined) return cachedResult;
      if (seen.has(node)) return false;
      seen.add(node);
      const canReachGoal =
        goal(node.state) ||
        edgesOf(node).some(
          (edge) => edge.fault === null && !system.isRepair(edge.move, node.state) && visit(follow(node, edge)),
        );
      if (canReachGoal) cache.set(node, true);
      return canReachGoal;
    };
    if (visit(from)) return true;
    // Only cache failures once the whole search has failed. Until then, `visit` can return false just because a node
    // leads back to one that's still being visited.
    for (const node of seen) cache.set(node, false);
    return false;
  }

  return { start: getOrCreateNode(system.init()), size: () => nodes.size, edgesOf, follow, canReach };
}

/** Returns the states that a single fault of this kind leads to from any of `nodes`. */
export function followFaultEdges<State, Move>(
  graph: StateGraph<State, Move>,
  nodes: Iterable<GraphNode<State, Move>>,
  kind: FaultKind,
): ReadonlySet<GraphNode<State, Move>> {
  const reachedNodes = new Set<GraphNode<State, Move>>();
  for (const node of nodes) {
    for (const edge of graph.edgesOf(node)) if (edge.fault === kind) reachedNodes.add(graph.follow(node, edge));
  }
  return reachedNodes;
}

/** Returns `nodes` and every state that's reachable from them without a fault. */
export function findReachableWithoutFault<State, Move>(
  graph: StateGraph<State, Move>,
  nodes: Iterable<GraphNode<State, Move>>,
): ReadonlySet<GraphNode<State, Move>> {
  const reachedNodes = new Set(nodes);
  // A Set's iterator also visits items added during the loop, so this is a breadth-first search.
  for (const node of reachedNodes) {
    for (const edge of graph.edgesOf(node)) if (edge.fault === null) reachedNodes.add(graph.follow(node, edge));
  }
  return reachedNodes;
}
