import { describe, expect, it } from 'vitest';
import { etcdWatchEntry } from '#simulation/protocols/etcd-watch/entry.ts';
import { expectSummaries } from '../../support/node-summaries.ts';
import {
  formatBrokenRuleTranscript,
  expectGolden,
  searchForViolation,
  formatTitledTranscript,
  takeTimedMoves,
} from '../../support/protocol-runs.ts';

const sound = etcdWatchEntry.example();
const proof = searchForViolation(sound);
const broken = Object.keys(etcdWatchEntry.brokenRules);

describe('a watch of etcd', () => {
  it(`misses nothing in all ${proof.states} states of three puts, a compaction, a loss, a duplicate and a crash`, () => {
    expect(proof.kind).toBe('impossible');
  });

  it('shows the history that is left, and from which revision the watcher goes on', () => {
    expectSummaries(etcdWatchEntry.example('restartsFromNow').config, [
      ['etcd asks: put 1'],
      ['etcd asks: put 2', 'etcd: history [1:2, 2:3 current] (on disk)'],
      ['etcd asks: compact', 'etcd: compacted to 3 (on disk); history [2:3 current] (on disk)'],
      ['Watcher’s watch timer fires', 'Watcher: sees no key; watches from 2'],
      ['Deliver watch from 2 from Watcher to etcd'],
      ['Deliver compacted to 3 from etcd to Watcher', 'Watcher: sees no key; watches from 4'],
      ['Crash Watcher', 'Watcher: nothing'],
    ]);
  });

  it('matches the recorded transcript', () => {
    expectGolden(etcdWatchEntry, [
      formatTitledTranscript(
        'Told “compacted”, the watcher lists, then watches',
        sound.config,
        takeTimedMoves(sound.config, 8, { ...sound.timed, thinkTime: [2, 4] }, 12),
      ),
      ...broken.map((rule) => formatBrokenRuleTranscript(etcdWatchEntry, rule)),
    ]);
  });
});
