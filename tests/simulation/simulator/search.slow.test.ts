import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { createTwoPhaseSpec, type TwoPhaseStep } from '#tests/support/two-phase-spec.ts';
import { canonicalJson } from '#simulation/simulator/digest.ts';
import { replayAll, findMoveIndexes } from '#simulation/simulator/replay.ts';
import { search, searchInSlices } from '#simulation/simulator/search.ts';
import { withSymmetry } from '#simulation/simulator/symmetry.ts';
import { type System, systemOf } from '#simulation/simulator/system.ts';
import { noFaults, type World } from '#simulation/simulator/world.ts';
import { chooseSweepSize } from '#tests/support/sweep.ts';
import { type ToyProtocol, toyConfig } from './toy-protocol.ts';

/** An adjacency list: for each node, the nodes that its edges lead to. */
type Graph = readonly (readonly number[])[];

const graphs: fc.Arbitrary<Graph> = fc
  .integer({ min: 2, max: 12 })
  .chain((size) => fc.array(fc.array(fc.nat(size - 1), { maxLength: 4 }), { minLength: size, maxLength: size }));
const createGraphSystem = (graph: Graph): System<number, number> => ({
  init: () => 0,
  key: String,
  moves: (node) => graph[node] ?? [],
  apply: (_, to) => to,
});

/** Returns the length of the shortest path from node 0 to each node, using the Bellman–Ford algorithm. */
function computeDistances(graph: Graph): number[] {
  const distances = graph.map((_, node) => (node === 0 ? 0 : Infinity));
  for (let round = 0; round < graph.length; round++) {
    graph.forEach((edges, from) => {
      for (const to of edges) distances[to] = Math.min(distances[to] as number, (distances[from] as number) + 1);
    });
  }
  return distances;
}

describe('the search', () => {
  it('finds a shortest path, or proves that there is no path', async () => {
    await fc.assert(
      fc.property(graphs, fc.nat(11), (graph, goalChoice) => {
        const goal = goalChoice % graph.length;
        const result = search(createGraphSystem(graph), (node) => node === goal, { limit: 100 });
        const distances = computeDistances(graph);
        if (result.kind !== 'found') {
          expect(distances[goal]).toBe(Infinity);
          const finiteDistances = distances.filter(Number.isFinite);
          expect(result).toMatchObject({
            kind: 'impossible',
            states: finiteDistances.length,
            depth: Math.max(...finiteDistances),
          });
          return;
        }
        expect(result.path).toHaveLength(distances[goal] as number);
        // Follow the path. A step that isn't an edge gives -1, which has no edges, so the goal is never reached.
        expect(result.path.reduce((node, to) => (graph[node]?.includes(to) ? to : -1), 0)).toBe(goal);
      }),
      { numRuns: chooseSweepSize(400, 2_000) },
    );
  });

  it.each([
    [3, 288],
    [5, 8_832],
    [7, 296_448],
  ])(
    'two-phase commit with %i resource managers has the %i states that Gray and Lamport count',
    (managerCount, states) => {
      expect(search(createTwoPhaseSpec(managerCount), () => false, { limit: 300_000 })).toMatchObject({
        kind: 'impossible',
        states,
      });
    },
  );

  it('finds as many worlds as a simple search that compares their content instead of their keys', () => {
    const config = toyConfig(2, { budget: { ...noFaults, crashes: 1, drops: 1, fires: 1 }, comparesHistory: true });
    const system = systemOf(config);
    const serialiseWorld = (world: World<ToyProtocol>) => canonicalJson(system.toJson?.(world));
    const visitedWorlds = new Set([serialiseWorld(system.init())]);
    let edgeCount = 0;
    for (let layer = [system.init()]; layer.length > 0;) {
      const nextLayer: World<ToyProtocol>[] = [];
      for (const world of layer) {
        for (const move of system.moves(world)) {
          edgeCount++;
          const nextWorld = system.apply(world, move);
          const content = serialiseWorld(nextWorld);
          if (visitedWorlds.has(content)) continue;
          visitedWorlds.add(content);
          nextLayer.push(nextWorld);
        }
      }
      layer = nextLayer;
    }
    expect(search(system, () => false, { limit: 100_000 })).toMatchObject({
      kind: 'impossible',
      states: visitedWorlds.size,
      edges: edgeCount,
    });
  });

  it('gives the same digest for the same states, in whatever order it finds them', () => {
    const computeDigest = (system: System<number, TwoPhaseStep>) => {
      const result = search(system, () => false, { limit: 10_000, withDigest: true });
      return result.kind === 'impossible' ? result.digest : undefined;
    };
    const forwards = createTwoPhaseSpec(3);
    const backwards = { ...forwards, moves: (state: number) => forwards.moves(state).toReversed() };
    expect(computeDigest(forwards)).toMatch(/^[0-9a-f]{16}$/);
    expect(computeDigest(backwards)).toBe(computeDigest(forwards));
    expect(computeDigest(createTwoPhaseSpec(4))).not.toBe(computeDigest(forwards));
  });

  it('stops at its state limit and reports that the result is unknown', () => {
    expect(search(createTwoPhaseSpec(5), () => false, { limit: 100 })).toMatchObject({ kind: 'unknown', states: 100 });
  });

  it('can be stopped between two slices', () => {
    const slices = searchInSlices(createTwoPhaseSpec(7), () => false, { limit: 300_000 });
    expect(slices.next()).toMatchObject({ done: false });
    expect(slices.next().value).toMatchObject({ depth: expect.any(Number) });
    slices.return({ kind: 'unknown', states: 0, edges: 0, depth: 0 });
    expect(slices.next().done).toBe(true);
  });

  it('only uses the moves that are allowed', () => {
    const result = search(createTwoPhaseSpec(3), () => false, {
      limit: 1_000,
      allow: ({ action }) => action === 'RMChooseToAbort',
    });
    // Each of the three resource managers has either aborted or not, which gives 2³ states.
    expect(result).toMatchObject({ kind: 'impossible', states: 8, depth: 3 });
  });
});

describe('a search with symmetry reduction', () => {
  /** Three clients each add 1, so they're interchangeable and the total should never exceed 3. */
  const buildSymmetricConfig = (broken?: 'countsTwice') =>
    toyConfig(3, { ...(broken && { broken }), budget: { ...noFaults, fires: 1 }, requests: [[], [1], [1], [1]] });
  const isTotalTooHigh = ({ nodes }: World<ToyProtocol>) => (nodes[0]?.durable.total ?? 0) > 3;

  it('visits fewer states, but gives the same answer', () => {
    const config = buildSymmetricConfig();
    const fullResult = search(systemOf(config), isTotalTooHigh, { limit: 100_000 });
    const reducedResult = search(withSymmetry(systemOf(config), config, [[1, 2, 3]]), isTotalTooHigh, {
      limit: 100_000,
    });
    expect([fullResult.kind, reducedResult.kind]).toEqual(['impossible', 'impossible']);
    expect(reducedResult.states).toBeLessThan(fullResult.states / 3);
    // Three clients have 3! = 6 permutations, so symmetry can't shrink the search by more than a factor of 6.
    expect(reducedResult.states).toBeGreaterThanOrEqual(fullResult.states / 6);
  });

  it('still finds a shortest path to the goal, which can be replayed', () => {
    const config = buildSymmetricConfig('countsTwice');
    const system = systemOf(config);
    const fullResult = search(system, isTotalTooHigh, { limit: 100_000 });
    const reducedResult = search(withSymmetry(system, config, [[1, 2, 3]]), isTotalTooHigh, { limit: 100_000 });
    if (fullResult.kind !== 'found' || reducedResult.kind !== 'found') throw new Error('nothing found');
    expect(reducedResult.path).toHaveLength(fullResult.path.length);
    const replayResult = replayAll(system, findMoveIndexes(system, reducedResult.path) ?? []);
    expect(isTotalTooHigh(replayResult.replay.states.at(-1) as World<ToyProtocol>)).toBe(true);
  });

  it('rejects nodes whose clients make different requests', () => {
    const config = toyConfig(2);
    expect(() => withSymmetry(systemOf(config), config, [[1, 2]])).toThrow('not interchangeable');
  });
});
