/** Searches one set-up for the shortest run that does a harm with a given number of faults. */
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
 * Lost zones are asked about separately. Otherwise, with all servers in one zone, "the zone is lost" would be the answer
 * to everything, and would hide what the settings do. In the scope `zone`, exactly one of the faults is a lost zone.
 */
export type FaultScope = 'servers' | 'zone';

export type FaultPair = readonly [FaultKind, FaultKind];

export interface HarmFinder {
  readonly searches: Readonly<Record<string, AnyHarmSearch>>;
  /** The kinds of fault that it tries. */
  readonly faults: readonly FaultKind[];
  /** The moves of a shortest run with at most this many faults, or `null` if there is none. `only` allows one kind. */
  readonly find: (
    question: string,
    scope: FaultScope,
    mostFaults: number,
    only?: FaultKind,
  ) => readonly unknown[] | null;
  /** Every combination of two kinds of fault, apart from a lost zone, that does the harm. The mildest come first. */
  readonly pairs: (question: string) => readonly FaultPair[];
  /** How many different states all searches so far have met. */
  readonly states: () => number;
}

type Graph = StateGraph<unknown, unknown>;
type Node = GraphNode<unknown, unknown>;
type Edge = GraphEdge<unknown, unknown>;

interface Position {
  readonly node: Node;
  readonly faults: number;
  readonly isZoneLost: boolean;
}

/** Far more than any set-up needs. It only stops a model whose states have no end. */
const MOST_POSITIONS = 1_000_000;

export function createHarmFinder(model: DesignModel, { settings, ruledOut }: DesignConfig): HarmFinder {
  const searches = model.searches(settings);
  const graphs = new Map<unknown, Graph>();

  const faults = model.faults.filter((kind) => !ruledOut.includes(kind));

  function graphOf(question: string, scope: FaultScope) {
    const { system: given, isHarmed } = searches[question] as AnyHarmSearch;
    const key = scope === 'servers' ? given.keyWithoutZones : undefined;
    const system = key ? { ...given, key } : given;
    const graph = graphs.get(key ?? given) ?? createStateGraph(system);
    graphs.set(key ?? given, graph);
    return { system, graph, isHarmed };
  }

  function pairs(question: string): readonly FaultPair[] {
    const { graph, isHarmed } = graphOf(question, 'servers');
    const kinds: readonly FaultKind[] = faults.filter((kind) => kind !== 'lostZone');
    const after = (nodes: ReadonlySet<Node>, kind: FaultKind): ReadonlySet<Node> =>
      findReachableWithoutFault(graph, followFaultEdges(graph, nodes, kind));
    const calm = findReachableWithoutFault(graph, [graph.start]);
    const struck = new Map(kinds.map((kind) => [kind, after(calm, kind)]));
    const harms = (first: FaultKind, second: FaultKind): boolean =>
      [...after(struck.get(first) ?? new Set(), second)].some((node) =>
        isHarmed(node.state, (goal) => graph.canReach(node, goal)),
      );
    return kinds.flatMap((second, index) =>
      kinds
        .slice(0, index + 1)
        .filter((first) => harms(first, second) || (first !== second && harms(second, first)))
        .map((first) => [first, second] as const),
    );
  }

  function find(question: string, scope: FaultScope, mostFaults: number, only?: FaultKind): readonly unknown[] | null {
    const { system, graph, isHarmed } = graphOf(question, scope);
    const result = search(
      withFaults(graph, scope, mostFaults, (fault) => !ruledOut.includes(fault) && (only ?? fault) === fault),
      ({ node, isZoneLost }) =>
        isZoneLost === (scope === 'zone') && isHarmed(node.state, (goal) => graph.canReach(node, goal)),
      { limit: MOST_POSITIONS },
    );
    assert(result.kind !== 'unknown', `the model “${model.id}” has a limited number of states`);
    return result.kind === 'found' ? movesAlong(system, result.path) : null;
  }

  return {
    searches,
    faults,
    find,
    pairs,
    states: () => [...graphs.values()].reduce((sum, graph) => sum + graph.size(), 0),
  };
}

function withFaults(
  graph: Graph,
  scope: FaultScope,
  mostFaults: number,
  isAllowed: (fault: FaultKind) => boolean,
): System<Position, Edge> {
  const allows = ({ faults, isZoneLost }: Position, fault: FaultKind): boolean => {
    if (!isAllowed(fault)) return false;
    const isZoneOwed = scope === 'zone' && !isZoneLost;
    return fault === 'lostZone' ? isZoneOwed && faults < mostFaults : faults + Number(isZoneOwed) < mostFaults;
  };
  return {
    init: () => ({ node: graph.start, faults: 0, isZoneLost: false }),
    moves: (position) => graph.edgesOf(position.node).filter(({ fault }) => fault === null || allows(position, fault)),
    apply: ({ node, faults, isZoneLost }, edge) => ({
      node: graph.follow(node, edge),
      faults: faults + Number(edge.fault !== null),
      isZoneLost: isZoneLost || edge.fault === 'lostZone',
    }),
    key: ({ node, faults, isZoneLost }) => `${(node.index * 8 + faults) * 2 + Number(isZoneLost)}`,
  };
}

/**
 * An edge starts at whichever state stands for its key, in which two interchangeable servers may have swapped their
 * names. So this finds the moves that lead through the same keys from the real first state.
 */
function movesAlong(system: DesignSystem<unknown, unknown>, path: readonly Edge[]): readonly unknown[] {
  let state = system.init();
  return path.map(({ fault, to }) => {
    const move = system
      .moves(state)
      .find((one) => system.faultOf(one, state) === fault && system.key(system.apply(state, one)) === to?.key);
    assert(move !== undefined, 'states with the same key allow the same moves');
    state = system.apply(state, move);
    return move;
  });
}
