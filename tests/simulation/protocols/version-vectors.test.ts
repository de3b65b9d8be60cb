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

const sound = versionVectorsEntry.example();
const proof = searchForViolation(sound);
const broken = Object.keys(versionVectorsEntry.brokenRules);

/** Two people write at the same time. Then one of them reads both values and replaces them with a single one. */
const puzzle: RunConfig<VersionVectors> = {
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
const reach = (goal: (world: World<VersionVectors>) => boolean) => search(systemOf(puzzle), goal, { limit: 100_000 });

describe('version vectors', () => {
  it(`never lose a write that nobody has read in all ${proof.states} states of four writes, a loss and three syncs`, () => {
    expect(proof.kind).toBe('impossible');
  });

  it('keep concurrent writes as siblings, until a client that has read both replaces them with one value', () => {
    const siblings = reach(
      (world) => listSiblingValues(world, 0).join() === 'x,y' && listSiblingValues(world, 1).join() === 'x,y',
    );
    const resolved = reach(
      (world) =>
        listSiblingValues(world, 0).join() === 'xy' &&
        listSiblingValues(world, 1).join() === 'xy' &&
        world.requestsMade[1] === 1,
    );
    expect([siblings.kind, resolved.kind]).toEqual(['found', 'found']);
  });

  it('do not keep a value as a sibling of the one that was meant to overwrite it', () => {
    const count = (world: World<VersionVectors>) =>
      Number(versionVectorsEntry.observations?.['falseSiblings']?.(world));
    expect(search(systemOf(sound.config), (world) => count(world) > 0, { limit: 100_000 }).kind).toBe('impossible');
    const written = search(systemOf(puzzle), ({ requestsMade }) => requestsMade[0] === 3, { limit: 100_000 });
    if (written.kind !== 'found') throw new Error(written.kind);
    const world = written.path.reduce((before, move) => applyMove(puzzle, before, move), initialWorld(puzzle));
    const [node, ...others] = world.nodes as [NodeState<VersionVectors>, ...NodeState<VersionVectors>[]];
    const siblings = [...node.durable.siblings, { value: 'x', id: 0, count: 1 }];
    const wrong = { ...world, nodes: [{ ...node, durable: { ...node.durable, siblings } }, ...others] };
    expect([count(world), count(wrong)]).toEqual([0, 1]);
  });

  it('show the siblings of a replica with their versions, and which writes each client has read', () => {
    expectSummaries(puzzle, [
      ['A asks: Ann writes x', 'A: has seen A1 (on disk); siblings [x:A1] (on disk)'],
      ['B asks: Cy writes y'],
      ['B’s sync timer fires'],
      ['Deliver y (B1) from B to A', 'A: has seen A1 B1 (on disk); siblings [x:A1, y:B1] (on disk)'],
      ['A asks: Ann reads', 'A: has seen A1 B1 (on disk); Ann has read A1 B1; siblings [x:A1, y:B1] (on disk)'],
      ['A asks: Ann writes xy', 'A: has seen A2 B1 (on disk); Ann has read A1 B1; siblings [xy:A2] (on disk)'],
    ]);
  });

  it('match the recorded transcript', () => {
    expectGolden(versionVectorsEntry, [
      formatTitledTranscript(
        'Siblings, and who has read them writes over them',
        sound.config,
        takeTimedMoves(sound.config, 2, sound.timed, 24),
      ),
      ...broken.map((rule) => formatBrokenRuleTranscript(versionVectorsEntry, rule)),
    ]);
  });
});
