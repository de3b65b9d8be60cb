import { describe, expect, it } from 'vitest';
import { listSiblingValues, versionVectorsEntry } from '#simulation/protocols/version-vectors/entry.ts';
import { versionVectors, type VersionVectors } from '#simulation/protocols/version-vectors/protocol.ts';
import { applyMove, initialWorld } from '#simulation/simulator/apply.ts';
import { search } from '#simulation/simulator/search.ts';
import { systemOf } from '#simulation/simulator/system.ts';
import { noFaults, type NodeState, type RunConfig, type World } from '#simulation/simulator/world.ts';
import { expectSummaries } from '../../support/node-summaries.ts';
import {
  formatBrokenRuleTranscript,
  expectGolden,
  searchForViolation,
  formatTitledTranscript,
  takeTimedMoves,
} from '../../support/protocol-runs.ts';

const example = versionVectorsEntry.example();
const proof = searchForViolation(example);
const brokenRules = Object.keys(versionVectorsEntry.brokenRules);

/** Two people write at the same time. Then one of them reads both values and replaces them with a single one. */
const conflictConfig: RunConfig<VersionVectors> = {
  protocol: versionVectors(),
  size: 2,
  budget: { ...noFaults, fires: 4 },
  requests: [
    [
      { kind: 'write', client: 'Ann', value: 'x' },
      { kind: 'read', client: 'Ann' },
      { kind: 'write', client: 'Ann', value: 'xy' },
    ],
    [{ kind: 'write', client: 'Cy', value: 'y' }],
  ],
  comparesHistory: true,
};
const searchFor = (goal: (world: World<VersionVectors>) => boolean) =>
  search(systemOf(conflictConfig), goal, { limit: 100_000 });

describe('version vectors', () => {
  it(`never lose a write that nobody has read in all ${proof.states} states of four writes, a loss and three syncs`, () => {
    expect(proof.kind).toBe('impossible');
  });

  it('keep concurrent writes as siblings, until a client that has read both replaces them with one value', () => {
    const siblingsSearch = searchFor(
      (world) => listSiblingValues(world, 0).join() === 'x,y' && listSiblingValues(world, 1).join() === 'x,y',
    );
    const resolvedSearch = searchFor(
      (world) =>
        listSiblingValues(world, 0).join() === 'xy' &&
        listSiblingValues(world, 1).join() === 'xy' &&
        world.requestsMade[1] === 1,
    );
    expect([siblingsSearch.kind, resolvedSearch.kind]).toEqual(['found', 'found']);
  });

  it('do not keep a value as a sibling of the one that was meant to overwrite it', () => {
    const countFalseSiblings = (world: World<VersionVectors>) =>
      Number(versionVectorsEntry.observations?.['falseSiblings']?.(world));
    expect(search(systemOf(example.config), (world) => countFalseSiblings(world) > 0, { limit: 100_000 }).kind).toBe(
      'impossible',
    );
    // Check that the observation can detect a false sibling: after Ann has overwritten x with xy, put x back by hand.
    const writtenSearch = search(systemOf(conflictConfig), ({ requestsMade }) => requestsMade[0] === 3, {
      limit: 100_000,
    });
    if (writtenSearch.kind !== 'found') throw new Error(writtenSearch.kind);
    const world = writtenSearch.path.reduce(
      (currentWorld, move) => applyMove(conflictConfig, currentWorld, move),
      initialWorld(conflictConfig),
    );
    const [node, ...otherNodes] = world.nodes as [NodeState<VersionVectors>, ...NodeState<VersionVectors>[]];
    const siblings = [...node.durable.siblings, { value: 'x', id: 0, count: 1 }];
    const worldWithFalseSibling = {
      ...world,
      nodes: [{ ...node, durable: { ...node.durable, siblings } }, ...otherNodes],
    };
    expect([countFalseSiblings(world), countFalseSiblings(worldWithFalseSibling)]).toEqual([0, 1]);
  });

  it('show a replica’s siblings with their versions, and which writes each client has read', () => {
    expectSummaries(conflictConfig, [
      ['A asks: Ann writes x', 'A: has seen A1 (on disk); siblings [x:A1] (on disk)'],
      ['B asks: Cy writes y'],
      ['B’s sync timer fires'],
      ['Deliver y (B1) from B to A', 'A: has seen A1 B1 (on disk); siblings [x:A1, y:B1] (on disk)'],
      ['A asks: Ann reads', 'A: has seen A1 B1 (on disk); Ann has read A1 B1; siblings [x:A1, y:B1] (on disk)'],
      ['A asks: Ann writes xy', 'A: has seen A2 B1 (on disk); Ann has read A1 B1; siblings [xy:A2] (on disk)'],
    ]);
  });

  it('match the recorded transcript', () => {
    // The timed run uses seed 2, and shows up to 24 moves.
    expectGolden(versionVectorsEntry, [
      formatTitledTranscript(
        'Siblings, and who has read them writes over them',
        example.config,
        takeTimedMoves(example.config, 2, example.timed, 24),
      ),
      ...brokenRules.map((rule) => formatBrokenRuleTranscript(versionVectorsEntry, rule)),
    ]);
  });
});
