/**
 * The states of a design system, each computed once. One set-up is searched a dozen times, for each question and each
 * number of faults, and all these searches walk this graph.
 */
import type { FaultKind } from './faults.ts';
import type { DesignSystem } from './model.ts';

export interface GraphNode<State, Move> {
  readonly index: number;
  readonly key: string;
  /** The first state that was found with this key. */
  readonly state: State;
  edges: readonly GraphEdge<State, Move>[] | null;
}

export interface GraphEdge<State, Move> {
  readonly move: Move;
  readonly fault: FaultKind | null;
  to: GraphNode<State, Move> | null;
}

export interface StateGraph<State, Move> {
  readonly start: GraphNode<State, Move>;
  readonly size: () => number;
  readonly edgesOf: (node: GraphNode<State, Move>) => readonly GraphEdge<State, Move>[];
  readonly follow: (node: GraphNode<State, Move>, edge: GraphEdge<State, Move>) => GraphNode<State, Move>;
  /** Whether the goal can be reached without a fault and without a repair. */
  readonly canReach: (node: GraphNode<State, Move>, goal: (state: State) => boolean) => boolean;
}

export function createStateGraph<State, Move>(system: DesignSystem<State, Move>): StateGraph<State, Move> {
  type Node = GraphNode<State, Move>;
  const nodes = new Map<string, Node>();
  const reachable = new WeakMap<(state: State) => boolean, Map<Node, boolean>>();

  function nodeOf(state: State): Node {
    const key = system.key(state);
    const node = nodes.get(key) ?? { index: nodes.size, key, state, edges: null };
    nodes.set(key, node);
    return node;
  }

  const edgesOf = (node: Node): readonly GraphEdge<State, Move>[] =>
    (node.edges ??= system
      .moves(node.state)
      .map((move) => ({ move, fault: system.faultOf(move, node.state), to: null })));

  const follow = (node: Node, edge: GraphEdge<State, Move>): Node =>
    (edge.to ??= nodeOf(system.apply(node.state, edge.move)));

  function canReach(from: Node, goal: (state: State) => boolean): boolean {
    const known = reachable.get(goal) ?? new Map<Node, boolean>();
    reachable.set(goal, known);
    const seen = new Set<Node>();
    const visit = (node: Node): boolean => {
      const answer = known.get(node);
      if (answer !== undefined) return answer;
      if (seen.has(node)) return false;
      seen.add(node);
      const isReached =
        goal(node.state) ||
        edgesOf(node).some(
          (edge) => edge.fault === null && !system.isRepair(edge.move, node.state) && visit(follow(node, edge)),
        );
      if (isReached) known.set(node, true);
      return isReached;
    };
    if (visit(from)) return true;
    // Only now is a failure certain: during the walk, a node may have failed because it led back into the path.
    for (const node of seen) known.set(node, false);
    return false;
  }

  return { start: nodeOf(system.init()), size: () => nodes.size, edgesOf, follow, canReach };
}

/** The states that one move of this kind leads to from any of these. */
export function followFaultEdges<State, Move>(
  graph: StateGraph<State, Move>,
  nodes: Iterable<GraphNode<State, Move>>,
  kind: FaultKind,
): ReadonlySet<GraphNode<State, Move>> {
  const reached = new Set<GraphNode<State, Move>>();
  for (const node of nodes) {
    for (const edge of graph.edgesOf(node)) if (edge.fault === kind) reached.add(graph.follow(node, edge));
  }
  return reached;
}

/** These states, and all that can follow from them without a fault. */
export function findReachableWithoutFault<State, Move>(
  graph: StateGraph<State, Move>,
  nodes: Iterable<GraphNode<State, Move>>,
): ReadonlySet<GraphNode<State, Move>> {
  const reached = new Set(nodes);
  for (const node of reached) {
    for (const edge of graph.edgesOf(node)) if (edge.fault === null) reached.add(graph.follow(node, edge));
  }
  return reached;
}
