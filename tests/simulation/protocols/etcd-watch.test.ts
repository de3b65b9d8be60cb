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

const example = etcdWatchEntry.example();
const proof = searchForViolation(example);
const brokenRules = Object.keys(etcdWatchEntry.brokenRules);

describe('an etcd watch', () => {
  it(`misses nothing in all ${proof.states} states of three puts, a compaction, a loss, a duplicate and a crash`, () => {
    expect(proof.kind).toBe('impossible');
  });

  it('shows the remaining history, and the revision that the watcher resumes from', () => {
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
    // The timed run uses seed 8, and shows up to 12 moves.
    expectGolden(etcdWatchEntry, [
      formatTitledTranscript(
        'Told “compacted”, the watcher lists, then watches',
        example.config,
        takeTimedMoves(example.config, 8, { ...example.timed, thinkTime: [2, 4] }, 12),
      ),
      ...brokenRules.map((rule) => formatBrokenRuleTranscript(etcdWatchEntry, rule)),
    ]);
  });
});
