/** Searches one configuration for the shortest run that causes a harm within a given number of faults. */
import { assert } from '#base/assert.ts';
import { faultKinds, type FaultKind } from './faults.ts';
import type { AnyHarmSearch, DesignModel, DesignSystem, DesignConfig } from './model.ts';
import { findShortestPath, type SearchGraphs } from './shortest-path.ts';
import {
  createStateGraph,
  followFaultEdges,
  findReachableWithoutFault,
  type GraphEdge,
  type GraphNode,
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

type System = DesignSystem<unknown, unknown>;
type Node = GraphNode<unknown, unknown>;
type Edge = GraphEdge<unknown, unknown>;

export function createHarmFinder(model: DesignModel, { settings, ruledOut }: DesignConfig): HarmFinder {
  const searches = model.searches(settings);
  const graphsBySystem = new Map<System, SearchGraphs>();
  const triedFaults = new Map(Object.keys(searches).map((questionId) => [questionId, new Set<FaultKind>()]));

  const allowedFaults = model.faults.filter((kind) => !ruledOut.includes(kind));

  /** Graphs are cached, so questions that use the same system share their states. */
  function getSearch(questionId: string) {
    const { system, isHarmed } = searches[questionId] as AnyHarmSearch;
    const graphs = graphsBySystem.get(system) ?? createSearchGraphs(system);
    graphsBySystem.set(system, graphs);
    const isHarmedAt = (node: Node): boolean =>
      isHarmed(node.state, (goal) => graphs.withoutZones.canReach(node, goal));
    return { system, graphs, isHarmedAt };
  }

  function findFaultPairs(questionId: string): readonly FaultPair[] {
    const { graphs, isHarmedAt } = getSearch(questionId);
    const graph = graphs.withoutZones;
    const kinds: readonly FaultKind[] = allowedFaults.filter((kind) => kind !== 'lostZone');
    const findNodesAfterFault = (nodes: ReadonlySet<Node>, kind: FaultKind): ReadonlySet<Node> =>
      findReachableWithoutFault(graph, followFaultEdges(graph, nodes, kind));
    const faultFreeNodes = findReachableWithoutFault(graph, [graph.start]);
    const nodesAfterFirstFault = new Map(kinds.map((kind) => [kind, findNodesAfterFault(faultFreeNodes, kind)]));
    const causesHarm = (firstKind: FaultKind, secondKind: FaultKind): boolean =>
      [...findNodesAfterFault(nodesAfterFirstFault.get(firstKind) ?? new Set(), secondKind)].some(isHarmedAt);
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
    const { system, graphs, isHarmedAt } = getSearch(questionId);
    const kinds = faultKinds.filter((kind) => !ruledOut.includes(kind) && (onlyKind ?? kind) === kind);
    const path = findShortestPath(
      graphs,
      { maxFaults, kinds, needsLostZone: scope === 'zone' },
      isHarmedAt,
      triedFaults.get(questionId) as Set<FaultKind>,
    );
    return path && recoverMoves(system, path);
  }

  return {
    searches,
    faults: allowedFaults,
    find,
    findFaultPairs,
    listTriedFaults: (questionId) => allowedFaults.filter((kind) => triedFaults.get(questionId)?.has(kind)),
    countStates: () => {
      const graphs = [...graphsBySystem.values()].flatMap(({ withZones, withoutZones }) => [withZones, withoutZones]);
      return [...new Set(graphs)].reduce((sum, graph) => sum + graph.size(), 0);
    },
  };
}

function createSearchGraphs(system: System): SearchGraphs {
  const withZones = createStateGraph(system);
  const { keyWithoutZones: key } = system;
  return { withZones, withoutZones: key ? createStateGraph({ ...system, key }) : withZones };
}

/**
 * Converts a path through the graph into moves that can be replayed from the initial state. An edge's own move may not
 * work, because the graph keeps one representative state per key, in which two interchangeable servers may be swapped.
 * So at each step, this picks a move that leads to the same key.
 */
function recoverMoves(system: System, path: readonly Edge[]): readonly unknown[] {
  let state = system.init();
  const zoneLossIndex = path.findIndex(({ fault }) => fault === 'lostZone');
  return path.map(({ fault, to }, index) => {
    const getKey = index < zoneLossIndex ? system.key : (system.keyWithoutZones ?? system.key);
    const move = system
      .moves(state)
      .find(
        (candidate) => system.faultOf(candidate, state) === fault && getKey(system.apply(state, candidate)) === to?.key,
      );
    assert(move !== undefined, 'states with the same key allow the same moves');
    state = system.apply(state, move);
    return move;
  });
}
