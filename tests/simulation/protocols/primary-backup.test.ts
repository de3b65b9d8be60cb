import { describe, expect, it } from 'vitest';
import { findLostWrites, primaryBackupEntry } from '#simulation/protocols/primary-backup/entry.ts';
import { primaryBackup, type ReplicationMode } from '#simulation/protocols/primary-backup/protocol.ts';
import { search } from '#simulation/simulator/search.ts';
import { systemOf } from '#simulation/simulator/system.ts';
import { noFaults, type FaultBudget } from '#simulation/simulator/world.ts';
import { expectSummaries } from '../../support/node-summaries.ts';
import {
  SETTLING_SEED_COUNT,
  formatBrokenRuleTranscript,
  expectGolden,
  formatTitledTranscript,
  takeTimedMoves,
  findUnsettledSeeds,
  requireCounterexample,
} from '../../support/protocol-runs.ts';

const example = primaryBackupEntry.example();
const withoutIdlePackets = example.withoutIdlePackets!;
/**
 * For each broken rule, a transcript of the shortest run that loses a write. The search can omit packets from old
 * epochs because nodes ignore them, unless ignoring them is the rule that's broken.
 */
const brokenRuleTranscripts = new Map(
  Object.keys(primaryBackupEntry.brokenRules).map((rule) => {
    const representative = rule === 'oldPrimaryIsHeeded' ? undefined : withoutIdlePackets;
    const path = requireCounterexample(primaryBackupEntry.example(rule), representative);
    return [rule, formatBrokenRuleTranscript(primaryBackupEntry, rule, path)];
  }),
);

const searchForLostWrite = (mode: ReplicationMode, budget: Partial<FaultBudget>) => {
  const config = {
    ...example.config,
    protocol: primaryBackup({ replicas: 3, mode }),
    budget: { ...noFaults, ...budget },
  };
  return search(systemOf(config), (world) => findLostWrites(world).length > 0, {
    limit: 100_000,
    representative: withoutIdlePackets,
  });
};
const twoTimersProof = searchForLostWrite('quorum', { fires: 2 });
const crashProof = searchForLostWrite('quorum', { crashes: 1, fires: 1 });

describe('primary and backups', () => {
  it(`lose no acknowledged write in quorum mode, in all ${twoTimersProof.states} states with two timer firings and all ${crashProof.states} with a timer firing and a crash`, () => {
    expect([twoTimersProof.kind, crashProof.kind]).toEqual(['impossible', 'impossible']);
  });

  it('do not count a write as lost if the newest primary has stepped down while an older one still believes that it leads', () => {
    const config = { ...example.config, budget: { ...noFaults, fires: 3 } };
    const result = search(systemOf(config), (world) => findLostWrites(world).length > 0, {
      limit: 50_000,
      allow: (move) => move.kind !== 'fire' || move.timer === 'promote',
      representative: withoutIdlePackets,
    });
    expect(result.kind).toBe('impossible');
  });

  it('lose no acknowledged write in synchronous mode either', () => {
    expect(searchForLostWrite('synchronous', { fires: 2 }).kind).toBe('impossible');
  });

  it('can lose an acknowledged write through a single promotion in asynchronous and semi-synchronous mode', () => {
    expect([
      searchForLostWrite('asynchronous', { fires: 1 }).kind,
      searchForLostWrite('semiSynchronous', { fires: 1 }).kind,
    ]).toEqual(['found', 'found']);
  });

  it('make clients wait in synchronous mode while a single backup is down', () => {
    const protocol = primaryBackup({ replicas: 3, mode: 'synchronous' });
    const faults = [{ at: 0, move: { kind: 'crash', node: 2 } as const }];
    const backupDownExample = {
      ...example,
      config: { ...example.config, protocol },
      timed: { ...example.timed, faults },
    };
    expect(findUnsettledSeeds(backupDownExample, 1_000).length).toBe(SETTLING_SEED_COUNT);
  });

  it('show who leads each epoch, and which logs have the write', () => {
    expectSummaries({ ...example.config, budget: { ...noFaults, crashes: 1, fires: 1 } }, [
      ['Client 1 asks: write x', 'A: in charge; epoch 0 (on disk); log [] (on disk)'],
      ['Deliver Write(x) from Client 1 to A', 'A: in charge; epoch 0 (on disk); answers owed 1; log [x] (on disk)'],
      ['Crash A', 'A: primary of epoch 0 (on disk); log [x] (on disk)'],
      ['B’s promote timer fires', 'B: log from epoch 0 (on disk); promises 1 of 3; log [] (on disk)'],
      ['Deliver Propose(epoch 1) from B to C', 'C: epoch 1 (on disk); log from epoch 0 (on disk); log [] (on disk)'],
      ['Deliver Promise(1: nothing) from C to B', 'B: in charge; epoch 1 (on disk); log [] (on disk)'],
    ]);
  });

  it('match the recorded transcript', () => {
    const earlyCrash = { ...example.timed, faults: [{ at: 12, move: { kind: 'crash', node: 0 } as const }] };
    // The timed run uses seed 126, and shows up to 18 moves.
    expectGolden(primaryBackupEntry, [
      formatTitledTranscript(
        'The primary crashes, and a majority brings the write along',
        example.config,
        takeTimedMoves(example.config, 126, earlyCrash, 18),
      ),
      ...brokenRuleTranscripts.values(),
    ]);
  });
});
