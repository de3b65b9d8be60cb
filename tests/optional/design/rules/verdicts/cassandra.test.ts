import { describe, expect, test } from 'vitest';
import type { SettingValues } from '#optional/design/rules/model.ts';
import { cassandraModel } from '#optional/design/rules/models/cassandra/model.ts';
import { validateDesignSettings } from '#optional/design/rules/model-settings.ts';
import { listAdvisedChangeIds, listAllAdvisedValues } from '../advised-changes.ts';
import { readDesignText } from '../configs.ts';
import { countMinFaults } from '../verdict.ts';

// The comments cite pages of https://cassandra.apache.org/doc/latest/, unless they give another URL.
/**
 * Returns the fewest faults that cause the question's harm, or `Infinity` if three aren't enough. Uses three replicas
 * unless `settings` says otherwise.
 */
const countFaults = (
  settings: SettingValues,
  question: string,
  options?: Parameters<typeof countMinFaults>[3],
): number => countMinFaults(cassandraModel, { replicas: '3', ...settings }, question, options);
const quorum = { write: 'QUORUM', read: 'QUORUM' };
const localQuorum = { remote: '3', write: 'LOCAL_QUORUM', read: 'LOCAL_QUORUM' };
const batchCommitLog = { commitLog: 'batch' };
const noDiskLoss = { only: ['crash', 'powerLoss', 'cut'] } as const;

describe('favourable verdicts', () => {
  // "Dynamo", on picking consistency levels
  test('a quorum read sees a quorum write as long as replicas keep what they have acknowledged', () => {
    expect(countFaults({ ...quorum, ...batchCommitLog }, 'staleRead', noDiskLoss)).toBe(Infinity);
    expect(countFaults(quorum, 'staleRead', { only: ['cut'] })).toBe(Infinity);
  });

  // The same section
  test('LOCAL_QUORUM sees the latest write from its own data centre', () => {
    expect(countFaults({ ...localQuorum, ...batchCommitLog, readers: 'dc1' }, 'staleRead', noDiskLoss)).toBe(Infinity);
  });

  // The same section
  test('ONE succeeds while any replica is available, but LOCAL_ONE does not', () => {
    expect(countFaults({ remote: '2', replicas: '2', write: 'ONE' }, 'writesStop')).toBe(Infinity);
    expect(countFaults({ remote: '2', replicas: '2', write: 'LOCAL_ONE' }, 'writesStop')).toBe(2);
  });

  // "Read repair", on monotonic quorum reads
  test('blocking read repair keeps quorum reads from going back in time', () => {
    expect(countFaults({ ...quorum, ...batchCommitLog }, 'backInTime', noDiskLoss)).toBe(Infinity);
  });

  // "Storage Engine", on commitlog_sync
  test('in batch mode, an acknowledged write survives power failures', () => {
    expect(countFaults(batchCommitLog, 'lostWrite', noDiskLoss)).toBe(Infinity);
  });

  // "Guarantees", on durability
  test('a write that has reached both data centres survives the loss of one', () => {
    expect(countFaults({ ...localQuorum, write: 'EACH_QUORUM' }, 'lostWrite', { scope: 'zone' })).toBe(3);
  });

  // "Guarantees", on lightweight transactions
  test('lightweight transactions with serial reads keep their order', () => {
    const serialSettings = { statement: 'conditional', write: 'ANY', read: 'SERIAL', ...batchCommitLog };
    expect(countFaults(serialSettings, 'olderWins')).toBe(Infinity);
    expect(countFaults(serialSettings, 'staleRead', noDiskLoss)).toBe(Infinity);
    expect(countFaults(serialSettings, 'backInTime', noDiskLoss)).toBe(Infinity);
  });

  // "Hints", the example with a restarting replica
  test('three replicas accept quorum writes while one is down', () => {
    expect(countFaults(quorum, 'writesStop')).toBe(2);
  });
});

describe('warnings', () => {
  // "Dynamo", on picking consistency levels
  test('consistency levels that do not overlap can miss a write without any fault', () => {
    expect(countFaults({}, 'staleRead')).toBe(0);
    expect(countFaults({ write: 'QUORUM' }, 'staleRead')).toBe(0);
    expect(countFaults(localQuorum, 'staleRead')).toBe(0);
  });

  // "Dynamo", on data versioning, and "The trouble with timestamps" at https://aphyr.com/tags/Cassandra
  test('a skewed clock loses a write even at ALL', () => {
    expect(countFaults({ write: 'ALL', read: 'ALL' }, 'olderWins')).toBe(1);
  });

  // "Read repair", on the setting NONE
  test('without read repair, quorum reads can go back in time', () => {
    expect(countFaults({ ...quorum, readRepair: 'NONE' }, 'backInTime')).toBe(0);
  });

  // "Storage Engine", on commitlog_sync
  test('in periodic mode, an unexpected shutdown can lose an acknowledged write', () => {
    expect(countFaults({}, 'lostWrite', { only: ['powerLoss'] })).toBe(1);
    expect(countFaults(quorum, 'lostWrite', { only: ['powerLoss'] })).toBe(2);
  });

  // "Dynamo", on ANY, and "Hints", which calls them best effort
  test('a write at ANY can be lost with its hint, even in batch mode', () => {
    expect(countFaults({ write: 'ANY', ...batchCommitLog }, 'lostWrite', noDiskLoss)).toBe(2);
  });

  // The same pages
  test('a write at ANY is lost if its replicas are down and the coordinator then crashes', () => {
    expect(countFaults({ replicas: '2', write: 'ANY', ...batchCommitLog }, 'lostWrite', { only: ['crash'] })).toBe(3);
  });

  // "Dynamo", the definitions of the levels
  test('losing one replica stops ALL, and losing one of two data centres stops QUORUM and EACH_QUORUM', () => {
    expect(countFaults({ write: 'ALL' }, 'writesStop')).toBe(1);
    const countWithLostCentre = (write: string): number =>
      countFaults({ remote: '3', write }, 'writesStop', { scope: 'zone' });
    expect(['QUORUM', 'EACH_QUORUM', 'LOCAL_QUORUM'].map(countWithLostCentre)).toEqual([1, 1, 2]);
  });

  // "Dynamo": any node can coordinate a request, and every level except ANY needs a replica to respond
  test('a partition between the coordinator and the only replica stops writes at every level except ANY', () => {
    const countCuts = (write: string): number => countFaults({ replicas: '1', write }, 'splitStops');
    expect(['ONE', 'QUORUM', 'ALL', 'ANY'].map(countCuts)).toEqual([1, 1, 1, Infinity]);
  });

  // https://docs.datastax.com/en/dev-app-drivers/developing/query-idempotence.html
  test('a counter that is retried after a timeout can count twice', () => {
    expect(countFaults({ statement: 'counter', retry: 'yes' }, 'doneTwice')).toBe(1);
    expect(countFaults({ statement: 'counter' }, 'doneTwice')).toBe(Infinity);
  });

  // ConsistencyLevel.java, validateCounterForWrite
  test('ANY is rejected for counters', () => {
    expect(validateDesignSettings(cassandraModel, { statement: 'counter', write: 'ANY' }).ok).toBe(false);
  });
});

describe('a cluster with existing data', () => {
  // "Dynamo", on data versioning
  test('a write that uses a version number as its timestamp loses to a row with a clock timestamp, without any fault', () => {
    expect(countFaults({ statement: 'version' }, 'olderWins')).toBe(0);
    expect(countFaults({ statement: 'version', stamps: 'versions' }, 'olderWins')).toBe(Infinity);
  });

  // "Dynamo", on replication strategies
  test('with SimpleStrategy, one of three zones can hold every replica of a row', () => {
    const countWithLostZone = (strategy: string): number =>
      countFaults({ ...quorum, zones: '1+1+1', strategy }, 'lostWrite', { scope: 'zone' });
    expect(['simple', 'topology'].map(countWithLostZone)).toEqual([1, 2]);
  });

  // "Frequently Asked Questions", on seeds
  test('a node that comes back empty misses a write that every replica had', () => {
    expect(countFaults({ write: 'ALL', ...batchCommitLog }, 'staleRead', { only: ['lostDisk'] })).toBe(1);
  });
});

describe('advice', () => {
  test.each([
    [{}, 'three-replicas'],
    [{ replicas: '3' }, 'quorum'],
    [{ remote: '3' }, 'quorum'],
    [{ replicas: '3', statement: 'version' }, 'clock-timestamps'],
  ])('%j is compared with the standard fix, %s', (settings, changeId) => {
    expect(listAdvisedChangeIds(cassandraModel, settings)).toContain(changeId);
  });

  test('no advice introduces version timestamps, a fourth replica or the level ALL', () => {
    const changes = listAllAdvisedValues(cassandraModel);
    for (const change of ['statement=version', 'stamps=versions', 'replicas=4', 'write=ALL', 'read=ALL']) {
      expect(changes).not.toContain(change);
    }
    expect(changes).toContain('replicas=3');
  });

  // "Frequently Asked Questions", on changing the replication factor
  test('all advice that moves or adds replicas warns that a repair is needed', () => {
    const replicaAdvice = (readDesignText(cassandraModel).advice ?? []).filter(({ cases }) =>
      cases.some(({ set }) => set['replicas'] ?? set['strategy'] ?? set['zones']),
    );
    expect(replicaAdvice).not.toEqual([]);
    for (const { id, price, trap } of replicaAdvice) expect(`${price} ${trap}`, id).toContain('repair');
  });

  test('advice that raises the replication factor never leaves reads at ONE', () => {
    const cases = (readDesignText(cassandraModel).advice ?? []).flatMap((advice) => advice.cases);
    const readLevels = cases
      .filter(({ set }) => set['replicas'])
      .flatMap(({ when, set }) => set['read'] ?? when['read'] ?? 'any');
    expect(new Set(readLevels)).toEqual(new Set(['QUORUM', 'LOCAL_QUORUM', 'SERIAL', 'LOCAL_SERIAL']));
  });
});
