/** Searches one configuration for the shortest run that causes a harm within a given number of faults. */
import { assert } from '#base/assert.ts';
import { search } from '#simulation/simulator/search.ts';
import type { System } from '#simulation/simulator/system.ts';
import type { FaultKind } from './faults.ts';
import type { AnyHarmSearch, DesignModel, DesignSystem, DesignConfig } from './model.ts';
import {
  createStateGraph,
  followFaultEdges,
  findReachableWithoutFault,
  type GraphEdge,
  type GraphNode,
  type StateGraph,
} from './state-graph.ts';

/**
 * Lost zones are searched separately. Otherwise, with all servers in one zone, "the zone is lost" would answer every
 * question and hide the effect of the settings. In the `zone` scope, exactly one of the faults is a lost zone, and in
 * the `servers` scope, none is.
 */
export type FaultScope = 'servers' | 'zone';

export type FaultPair = readonly [FaultKind, FaultKind];

export interface HarmFinder {
  /** The search for each question that applies to the configuration, keyed by the question's ID. */
  readonly searches: Readonly<Record<string, AnyHarmSearch>>;
  /** The model's kinds of fault, minus those that the learner has ruled out. */
  readonly faults: readonly FaultKind[];
  /**
   * Returns the moves of a shortest harmful run with at most `maxFaults` faults, or `null` if there isn't one.
   * `question` is the question's ID, and `onlyKind` restricts the search to one kind of fault.
   */
  readonly find: (
    question: string,
    scope: FaultScope,
    maxFaults: number,
    onlyKind?: FaultKind,
  ) => readonly unknown[] | null;
  /** Returns every pair of fault kinds, excluding a lost zone, that causes the harm. The mildest come first. */
  readonly findFaultPairs: (question: string) => readonly FaultPair[];
  /** Returns the kinds of fault that `find` has injected for this question so far, in the model's order. */
  readonly listTriedFaults: (question: string) => readonly FaultKind[];
  /** Returns the number of distinct states that all searches have visited so far. */
  readonly countStates: () => number;
}

type Graph = StateGraph<unknown, unknown>;
type Node = GraphNode<unknown, unknown>;
type Edge = GraphEdge<unknown, unknown>;

/** A node of the state graph, plus the faults used to reach it. */
interface Position {
  readonly node: Node;
  /** The number of faults so far, including a lost zone. */
  readonly faultCount: number;
  readonly isZoneLost: boolean;
}

/** Far more than any configuration needs. It only exists to stop a model with an infinite state space. */
const MAX_POSITIONS = 1_000_000;

export function createHarmFinder(model: DesignModel, { settings, ruledOut }: DesignConfig): HarmFinder {
  const searches = model.searches(settings);
  const graphs = new Map<unknown, Graph>();
  const triedFaults = new Map(Object.keys(searches).map((questionId) => [questionId, new Set<FaultKind>()]));

  const allowedFaults = model.faults.filter((kind) => !ruledOut.includes(kind));

  /** Graphs are cached, so questions that use the same system and key function share their states. */
  function getSearchGraph(questionId: string, scope: FaultScope) {
    const { system: baseSystem, isHarmed } = searches[questionId] as AnyHarmSearch;
    const key = scope === 'servers' ? baseSystem.keyWithoutZones : undefined;
    const system = key ? { ...baseSystem, key } : baseSystem;
    const graph = graphs.get(key ?? baseSystem) ?? createStateGraph(system);
    graphs.set(key ?? baseSystem, graph);
    return { system, graph, isHarmed };
  }

  function findFaultPairs(questionId: string): readonly FaultPair[] {
    const { graph, isHarmed } = getSearchGraph(questionId, 'servers');
    const kinds: readonly FaultKind[] = allowedFaults.filter((kind) => kind !== 'lostZone');
    const findNodesAfterFault = (nodes: ReadonlySet<Node>, kind: FaultKind): ReadonlySet<Node> =>
      findReachableWithoutFault(graph, followFaultEdges(graph, nodes, kind));
    const faultFreeNodes = findReachableWithoutFault(graph, [graph.start]);
    const nodesAfterFirstFault = new Map(kinds.map((kind) => [kind, findNodesAfterFault(faultFreeNodes, kind)]));
    const causesHarm = (firstKind: FaultKind, secondKind: FaultKind): boolean =>
      [...findNodesAfterFault(nodesAfterFirstFault.get(firstKind) ?? new Set(), secondKind)].some((node) =>
        isHarmed(node.state, (goal) => graph.canReach(node, goal)),
      );
    // List each unordered pair once, but try its faults in both orders.
    return kinds.flatMap((secondKind, index) =>
      kinds
        .slice(0, index + 1)
        .filter(
          (firstKind) =>
            causesHarm(firstKind, secondKind) || (firstKind !== secondKind && causesHarm(secondKind, firstKind)),
        )
        .map((firstKind) => [firstKind, secondKind] as const),
    );
  }

  function find(
    questionId: string,
    scope: FaultScope,
    maxFaults: number,
    onlyKind?: FaultKind,
  ): readonly unknown[] | null {
    const { system, graph, isHarmed } = getSearchGraph(questionId, scope);
    const isAllowed = (fault: FaultKind): boolean => !ruledOut.includes(fault) && (onlyKind ?? fault) === fault;
    const result = search(
      withFaultBudget(graph, scope, maxFaults, isAllowed, (fault) => triedFaults.get(questionId)?.add(fault)),
      ({ node, isZoneLost }) =>
        isZoneLost === (scope === 'zone') && isHarmed(node.state, (goal) => graph.canReach(node, goal)),
      { limit: MAX_POSITIONS },
    );
    assert(result.kind !== 'unknown', `the model “${model.id}” has a limited number of states`);
    return result.kind === 'found' ? recoverMoves(system, result.path) : null;
  }

  return {
    searches,
    faults: allowedFaults,
    find,
    findFaultPairs,
    listTriedFaults: (questionId) => allowedFaults.filter((kind) => triedFaults.get(questionId)?.has(kind)),
    countStates: () => [...graphs.values()].reduce((sum, graph) => sum + graph.size(), 0),
  };
}

/** Wraps the graph as a system that counts faults, and only offers those that still fit within `maxFaults`. */
function withFaultBudget(
  graph: Graph,
  scope: FaultScope,
  maxFaults: number,
  isAllowed: (fault: FaultKind) => boolean,
  onInject: (fault: FaultKind) => void,
): System<Position, Edge> {
  const canInject = ({ faultCount, isZoneLost }: Position, fault: FaultKind): boolean => {
    if (!isAllowed(fault)) return false;
    // In the `zone` scope, one fault is reserved for the lost zone until that has happened.
    const isZoneLossPending = scope === 'zone' && !isZoneLost;
    return fault === 'lostZone'
      ? isZoneLossPending && faultCount < maxFaults
      : faultCount + Number(isZoneLossPending) < maxFaults;
  };
  return {
    init: () => ({ node: graph.start, faultCount: 0, isZoneLost: false }),
    moves: (position) =>
      graph.edgesOf(position.node).filter(({ fault }) => fault === null || canInject(position, fault)),
    apply: ({ node, faultCount, isZoneLost }, edge) => {
      if (edge.fault !== null) onInject(edge.fault);
      return {
        node: graph.follow(node, edge),
        faultCount: faultCount + Number(edge.fault !== null),
        isZoneLost: isZoneLost || edge.fault === 'lostZone',
      };
    },
    // Packs the position into one number, which is unique as long as there are fewer than 8 faults.
    key: ({ node, faultCount, isZoneLost }) => `${(node.index * 8 + faultCount) * 2 + Number(isZoneLost)}`,
  };
}

/**
 * Converts a path through the graph into moves that can be replayed from the initial state. An edge's own move may not
 * work, because the graph keeps one representative state per key, in which two interchangeable servers may be swapped.
 * So at each step, this picks a move that leads to the same key.
 */
function recoverMoves(system: DesignSystem<unknown, unknown>, path: readonly Edge[]): readonly unknown[] {
  let state = system.init();
  return path.map(({ fault, to }) => {
    const move = system
      .moves(state)
      .find(
        (candidate) =>
          system.faultOf(candidate, state) === fault && system.key(system.apply(state, candidate)) === to?.key,
      );
    assert(move !== undefined, 'states with the same key allow the same moves');
    state = system.apply(state, move);
    return move;
  });
}
