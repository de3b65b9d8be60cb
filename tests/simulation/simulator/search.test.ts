import fc from 'fast-check';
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

/** For each node, the nodes that its edges lead to. */
type Graph = readonly (readonly number[])[];

const graphs: fc.Arbitrary<Graph> = fc
  .integer({ min: 2, max: 12 })
  .chain((size) => fc.array(fc.array(fc.nat(size - 1), { maxLength: 4 }), { minLength: size, maxLength: size }));
const graphSystem = (graph: Graph): System<number, number> => ({
  init: () => 0,
  key: String,
  moves: (node) => graph[node] ?? [],
  apply: (_, to) => to,
});

/** The length of the shortest path to each node, computed with the Bellman–Ford algorithm. */
function distances(graph: Graph): number[] {
  const lengths = graph.map((_, node) => (node === 0 ? 0 : Infinity));
  for (let round = 0; round < graph.length; round++) {
    graph.forEach((edges, from) => {
      for (const to of edges) lengths[to] = Math.min(lengths[to] as number, (lengths[from] as number) + 1);
    });
  }
  return lengths;
}

describe('the search', () => {
  it('finds a shortest path, or proves that there is no path', () => {
    fc.assert(
      fc.property(graphs, fc.nat(11), (graph, wanted) => {
        const goal = wanted % graph.length;
        const result = search(graphSystem(graph), (node) => node === goal, { limit: 100 });
        const all = distances(graph);
        if (result.kind !== 'found') {
          expect(all[goal]).toBe(Infinity);
          const reached = all.filter(Number.isFinite);
          expect(result).toMatchObject({ kind: 'impossible', states: reached.length, depth: Math.max(...reached) });
          return;
        }
        expect(result.path).toHaveLength(all[goal] as number);
        expect(result.path.reduce((node, to) => (graph[node]?.includes(to) ? to : -1), 0)).toBe(goal);
      }),
      { numRuns: chooseSweepSize(400, 2_000) },
    );
  });

  it.each([
    [3, 288],
    [5, 8_832],
    [7, 296_448],
  ])('two-phase commit with %i resource managers has the %i states that Gray and Lamport count', (managers, states) => {
    expect(search(createTwoPhaseSpec(managers), () => false, { limit: 300_000 })).toMatchObject({
      kind: 'impossible',
      states,
    });
  });

  it('finds as many worlds as a simple search that compares their content instead of their keys', () => {
    const config = toyConfig(2, { budget: { ...noFaults, crashes: 1, drops: 1, fires: 1 }, comparesHistory: true });
    const system = systemOf(config);
    const contentOf = (world: World<ToyProtocol>) => canonicalJson(system.toJson?.(world));
    const met = new Set([contentOf(system.init())]);
    let edges = 0;
    for (let layer = [system.init()]; layer.length > 0;) {
      const next: World<ToyProtocol>[] = [];
      for (const world of layer) {
        for (const move of system.moves(world)) {
          edges++;
          const reached = system.apply(world, move);
          const content = contentOf(reached);
          if (met.has(content)) continue;
          met.add(content);
          next.push(reached);
        }
      }
      layer = next;
    }
    expect(search(system, () => false, { limit: 100_000 })).toMatchObject({
      kind: 'impossible',
      states: met.size,
      edges,
    });
  });

  it('gives the same digest for the same states, in whatever order it finds them', () => {
    const digestOf = (system: System<number, TwoPhaseStep>) => {
      const result = search(system, () => false, { limit: 10_000, withDigest: true });
      return result.kind === 'impossible' ? result.digest : undefined;
    };
    const forwards = createTwoPhaseSpec(3);
    const backwards = { ...forwards, moves: (state: number) => forwards.moves(state).toReversed() };
    expect(digestOf(forwards)).toMatch(/^[0-9a-f]{16}$/);
    expect(digestOf(backwards)).toBe(digestOf(forwards));
    expect(digestOf(createTwoPhaseSpec(4))).not.toBe(digestOf(forwards));
  });

  it('gives up at its limit and says so', () => {
    expect(search(createTwoPhaseSpec(5), () => false, { limit: 100 })).toMatchObject({ kind: 'unknown', states: 100 });
  });

  it('can be stopped between two slices', () => {
    const slices = searchInSlices(createTwoPhaseSpec(7), () => false, { limit: 300_000 });
    expect(slices.next()).toMatchObject({ done: false });
    expect(slices.next().value).toMatchObject({ depth: expect.any(Number) });
    slices.return({ kind: 'unknown', states: 0, edges: 0, depth: 0 });
    expect(slices.next().done).toBe(true);
  });

  it('uses only moves that are allowed', () => {
    const result = search(createTwoPhaseSpec(3), () => false, {
      limit: 1_000,
      allow: ({ action }) => action === 'RMChooseToAbort',
    });
    expect(result).toMatchObject({ kind: 'impossible', states: 8, depth: 3 });
  });
});

describe('a search that treats interchangeable nodes alike', () => {
  const alike = (broken?: 'countsTwice') =>
    toyConfig(3, { ...(broken && { broken }), budget: { ...noFaults, fires: 1 }, requests: [[], [1], [1], [1]] });
  const isTooMuch = ({ nodes }: World<ToyProtocol>) => (nodes[0]?.durable.total ?? 0) > 3;

  it('is smaller, but gives the same answer', () => {
    const config = alike();
    const all = search(systemOf(config), isTooMuch, { limit: 100_000 });
    const few = search(withSymmetry(systemOf(config), config, [[1, 2, 3]]), isTooMuch, { limit: 100_000 });
    expect([all.kind, few.kind]).toEqual(['impossible', 'impossible']);
    expect(few.states).toBeLessThan(all.states / 3);
    expect(few.states).toBeGreaterThanOrEqual(all.states / 6);
  });

  it('still finds a shortest path to the goal, which can be replayed', () => {
    const config = alike('countsTwice');
    const system = systemOf(config);
    const all = search(system, isTooMuch, { limit: 100_000 });
    const few = search(withSymmetry(system, config, [[1, 2, 3]]), isTooMuch, { limit: 100_000 });
    if (all.kind !== 'found' || few.kind !== 'found') throw new Error('nothing found');
    expect(few.path).toHaveLength(all.path.length);
    const replayed = replayAll(system, findMoveIndexes(system, few.path) ?? []);
    expect(isTooMuch(replayed.replay.states.at(-1) as World<ToyProtocol>)).toBe(true);
  });

  it('refuses nodes whose clients make different requests', () => {
    const config = toyConfig(2);
    expect(() => withSymmetry(systemOf(config), config, [[1, 2]])).toThrow('not interchangeable');
  });
});
