import { describe, expect, it } from 'vitest';
import { etcdLeaseEntry, findStaleLockHolders } from '#simulation/protocols/etcd-lease/entry.ts';
import { search } from '#simulation/simulator/search.ts';
import { systemOf } from '#simulation/simulator/system.ts';
import { expectSummaries } from '../../support/node-summaries.ts';
import {
  formatBrokenRuleTranscript,
  expectGolden,
  searchForViolation,
  formatTitledTranscript,
  takeTimedMoves,
} from '../../support/protocol-runs.ts';

const example = etcdLeaseEntry.example();
const proof = searchForViolation(example);
const brokenRules = Object.keys(etcdLeaseEntry.brokenRules);

describe('a lock in etcd', () => {
  it(`never lets an old owner write after a newer one in all ${proof.states} states of two clients`, () => {
    expect(proof.kind).toBe('impossible');
  });

  it('can disappear while its owner is still working, so two clients can believe that they hold it', () => {
    const result = search(systemOf(example.config, example.within), (world) => findStaleLockHolders(world).length > 0, {
      limit: 50_000,
    });
    expect(result.kind).toBe('found');
  });

  it('shows who has the lock, who still believes they have it, and the order in which results were written', () => {
    expectSummaries(etcdLeaseEntry.example('noRevisionCompare').config, [
      ['Client 1 asks: lock, work, write', 'Client 1: waits for the lock'],
      [
        'Deliver lock, if free from Client 1 to etcd',
        'etcd: locked by Client 1, at 2 (on disk); revision 2 (on disk); results [] (on disk)',
      ],
      ['Deliver locked at 2 from etcd to Client 1', 'Client 1: in charge; locked at 2'],
      ['etcd’s lease timer fires', 'etcd: locked by nobody (on disk); revision 3 (on disk); results [] (on disk)'],
      ['Client 2 asks: lock, work, write'],
      ['Deliver lock, if free from Client 2 to etcd'],
      ['Deliver locked at 4 from etcd to Client 2', 'Client 2: in charge; locked at 4'],
      ['Client 2’s work timer fires'],
      ['Deliver write from Client 2 to etcd'],
      ['Client 1’s work timer fires', 'Client 1: in charge; locked at 2'],
      [
        'Deliver write from Client 1 to etcd',
        'etcd: locked by nobody (on disk); revision 6 (on disk); results [by lock 4, by lock 2] (on disk)',
      ],
    ]);
  });

  it('matches the recorded transcript', () => {
    const { faults = [] } = example.timed;
    const slowLink = { between: [0, 2], link: { latency: [2, 3], loss: 0, duplication: 0 } } as const;
    const link = { latency: [1, 2], loss: 0, duplication: 0 } as const;
    const timed = { link, links: [slowLink], thinkTime: [0, 0], faults } as const;
    // The timed run uses seed 1, and shows up to 40 moves.
    expectGolden(etcdLeaseEntry, [
      formatTitledTranscript(
        'An owner is paused past its lease; its write is refused',
        example.config,
        takeTimedMoves(example.config, 1, timed, 40),
      ),
      ...brokenRules.map((rule) => formatBrokenRuleTranscript(etcdLeaseEntry, rule)),
    ]);
  });
});
