/** A breadth-first search of a state graph that limits the number of faults along a path. */
import { assert } from '#base/assert.ts';
import type { FaultKind } from './faults.ts';
import type { GraphEdge, GraphNode, StateGraph } from './state-graph.ts';

type Node = GraphNode<unknown, unknown>;
type Edge = GraphEdge<unknown, unknown>;

/**
 * Which servers share a zone only matters while a zone is still to be lost, so the rest of a search can use a graph with
 * far fewer states. The two may be the same graph.
 */
export interface SearchGraphs {
  readonly withZones: StateGraph<unknown, unknown>;
  readonly withoutZones: StateGraph<unknown, unknown>;
}

export interface FaultBudget {
  /** The most faults on a path, including a lost zone. */
  readonly maxFaults: number;
  /** The kinds of fault that may occur. */
  readonly kinds: readonly FaultKind[];
  /** Whether a path must include exactly one lost zone. Otherwise, it includes none. */
  readonly needsLostZone: boolean;
}

/** A node of the state graph, plus the way in which the search reached it. */
interface Position {
  readonly node: Node;
  /** The number of faults that may still occur, apart from a lost zone. */
  readonly faultsLeft: number;
  readonly isZoneLossPending: boolean;
  readonly previous: Position | null;
  /** The edge from `previous`. */
  readonly edge: Edge | null;
}

/** Far more than any configuration needs. It only exists to stop a model with an infinite state space. */
const MAX_POSITIONS = 1_000_000;

/**
 * Returns the edges of a shortest path to a goal, or `null` if there's none within the budget. Every kind of fault that
 * the search injects is added to `triedFaults`.
 */
export function findShortestPath(
  { withZones, withoutZones }: SearchGraphs,
  { maxFaults, kinds, needsLostZone }: FaultBudget,
  isGoal: (node: Node) => boolean,
  triedFaults: Set<FaultKind>,
): readonly Edge[] | null {
  const getGraph = (isZoneLossPending: boolean) => (isZoneLossPending ? withZones : withoutZones);
  const start: Position = {
    node: getGraph(needsLostZone).start,
    faultsLeft: maxFaults - Number(needsLostZone),
    isZoneLossPending: needsLostZone,
    previous: null,
    edge: null,
  };
  if (!needsLostZone && isGoal(start.node)) return [];
  // A node is only worth visiting again with more faults left, because otherwise the earlier visit can do everything
  // that the later one can, and sooner.
  const mostFaultsLeft = new Map([[getVisitKey(start.node, needsLostZone), start.faultsLeft]]);
  const queue = [start];

  /** Queues the positions that follow this one, but stops at a goal and returns it. */
  function expand(position: Position): Position | null {
    for (const edge of getGraph(position.isZoneLossPending).edgesOf(position.node)) {
      let { faultsLeft, isZoneLossPending } = position;
      if (edge.fault !== null) {
        if (!canInject(position, edge.fault) || !kinds.includes(edge.fault)) continue;
        triedFaults.add(edge.fault);
        if (edge.fault === 'lostZone') isZoneLossPending = false;
        else faultsLeft--;
      }
      const node = getGraph(isZoneLossPending).follow(position.node, edge);
      const key = getVisitKey(node, isZoneLossPending);
      if (faultsLeft <= (mostFaultsLeft.get(key) ?? -1)) continue;
      mostFaultsLeft.set(key, faultsLeft);
      const next: Position = { node, faultsLeft, isZoneLossPending, previous: position, edge };
      if (!isZoneLossPending && isGoal(node)) return next;
      queue.push(next);
    }
    return null;
  }

  // An array's iterator also visits the items that are added during the loop. Don't inline `expand`: with the loops
  // nested, V8 can deoptimise each time the inner one ends.
  for (const position of queue) {
    assert(queue.length < MAX_POSITIONS, 'the model has a limited number of states');
    const goal = expand(position);
    if (goal) return listEdgesTo(goal);
  }
  return null;
}

const getVisitKey = ({ index }: Node, isZoneLossPending: boolean): number => index * 2 + Number(isZoneLossPending);

const canInject = ({ faultsLeft, isZoneLossPending }: Position, fault: FaultKind): boolean =>
  fault === 'lostZone' ? isZoneLossPending && faultsLeft >= 0 : faultsLeft > 0;

const listEdgesTo = ({ previous, edge }: Position): readonly Edge[] =>
  previous && edge ? [...listEdgesTo(previous), edge] : [];
