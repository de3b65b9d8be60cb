import { describe, expect, test } from 'vitest';
import type { SettingValues } from '#simulation/design/model.ts';
import { cassandraModel } from '#simulation/design/models/cassandra/model.ts';
import { validateDesignSettings } from '#simulation/design/model-settings.ts';
import { listAdvisedChangeIds, listAllAdvisedValues } from '../advised-changes.ts';
import { readDesignText } from '../configs.ts';
import { countMinFaults } from '../verdict.ts';

// The pages are those of https://cassandra.apache.org/doc/latest/ unless another address is given.
const faults = (settings: SettingValues, question: string, asked?: Parameters<typeof countMinFaults>[3]): number =>
  countMinFaults(cassandraModel, { replicas: '3', ...settings }, question, asked);
const quorum = { write: 'QUORUM', read: 'QUORUM' };
const localQuorum = { remote: '3', write: 'LOCAL_QUORUM', read: 'LOCAL_QUORUM' };
const synced = { commitLog: 'batch' };
const keepingDisks = { only: ['crash', 'powerLoss', 'cut'] } as const;

describe('favourable verdicts', () => {
  // "Dynamo", on picking consistency levels
  test('a quorum read sees a quorum write as long as replicas keep what they have confirmed', () => {
    expect(faults({ ...quorum, ...synced }, 'staleRead', keepingDisks)).toBe(Infinity);
    expect(faults(quorum, 'staleRead', { only: ['cut'] })).toBe(Infinity);
  });

  // The same section
  test('LOCAL_QUORUM sees the latest write from its own data centre', () => {
    expect(faults({ ...localQuorum, ...synced, readers: 'dc1' }, 'staleRead', keepingDisks)).toBe(Infinity);
  });

  // The same section
  test('ONE succeeds while any replica is available, which LOCAL_ONE does not', () => {
    expect(faults({ remote: '2', replicas: '2', write: 'ONE' }, 'writesStop')).toBe(Infinity);
    expect(faults({ remote: '2', replicas: '2', write: 'LOCAL_ONE' }, 'writesStop')).toBe(2);
  });

  // "Read repair", on monotonic quorum reads
  test('blocking read repair keeps quorum reads from going back in time', () => {
    expect(faults({ ...quorum, ...synced }, 'backInTime', keepingDisks)).toBe(Infinity);
  });

  // "Storage Engine", on commitlog_sync
  test('in batch mode, a confirmed write survives power failures', () => {
    expect(faults(synced, 'lostWrite', keepingDisks)).toBe(Infinity);
  });

  // "Guarantees", on durability
  test('a write that has reached both data centres survives the loss of one', () => {
    expect(faults({ ...localQuorum, write: 'EACH_QUORUM' }, 'lostWrite', { scope: 'zone' })).toBe(3);
  });

  // "Guarantees", on lightweight transactions
  test('lightweight transactions with serial reads keep their order', () => {
    const serial = { statement: 'conditional', write: 'ANY', read: 'SERIAL', ...synced };
    expect(faults(serial, 'olderWins')).toBe(Infinity);
    expect(faults(serial, 'staleRead', keepingDisks)).toBe(Infinity);
    expect(faults(serial, 'backInTime', keepingDisks)).toBe(Infinity);
  });

  // "Hints", the example with a restarting replica
  test('three replicas accept quorum writes while one is down', () => {
    expect(faults(quorum, 'writesStop')).toBe(2);
  });
});

describe('warnings', () => {
  // "Dynamo", on picking consistency levels
  test('levels that do not overlap can miss a write without any fault', () => {
    expect(faults({}, 'staleRead')).toBe(0);
    expect(faults({ write: 'QUORUM' }, 'staleRead')).toBe(0);
    expect(faults(localQuorum, 'staleRead')).toBe(0);
  });

  // "Dynamo", on data versioning, and "The trouble with timestamps" at https://aphyr.com/tags/Cassandra
  test('a skewed clock loses a write even at ALL', () => {
    expect(faults({ write: 'ALL', read: 'ALL' }, 'olderWins')).toBe(1);
  });

  // "Read repair", on the setting NONE
  test('without read repair, quorum reads can go back in time', () => {
    expect(faults({ ...quorum, readRepair: 'NONE' }, 'backInTime')).toBe(0);
  });

  // "Storage Engine", on commitlog_sync
  test('in periodic mode, an unexpected shutdown can lose a confirmed write', () => {
    expect(faults({}, 'lostWrite', { only: ['powerLoss'] })).toBe(1);
    expect(faults(quorum, 'lostWrite', { only: ['powerLoss'] })).toBe(2);
  });

  // "Dynamo", on ANY, and "Hints", which calls them best effort
  test('a write at ANY can be lost with its hint, even in batch mode', () => {
    expect(faults({ write: 'ANY', ...synced }, 'lostWrite', keepingDisks)).toBe(2);
  });

  // The same pages
  test('a write at ANY is lost if its replicas are down and the coordinator then crashes', () => {
    expect(faults({ replicas: '2', write: 'ANY', ...synced }, 'lostWrite', { only: ['crash'] })).toBe(3);
  });

  // "Dynamo", the definitions of the levels
  test('ALL stops with one replica, and QUORUM and EACH_QUORUM with one of two data centres', () => {
    expect(faults({ write: 'ALL' }, 'writesStop')).toBe(1);
    const afterLostCentre = (write: string): number => faults({ remote: '3', write }, 'writesStop', { scope: 'zone' });
    expect(['QUORUM', 'EACH_QUORUM', 'LOCAL_QUORUM'].map(afterLostCentre)).toEqual([1, 1, 2]);
  });

  // "Dynamo": any node can coordinate a request, and every level but ANY needs a replica to answer
  test('a cut between the coordinator and the only replica stops writing at every level but ANY', () => {
    const cuts = (write: string): number => faults({ replicas: '1', write }, 'splitStops');
    expect(['ONE', 'QUORUM', 'ALL', 'ANY'].map(cuts)).toEqual([1, 1, 1, Infinity]);
  });

  // https://docs.datastax.com/en/dev-app-drivers/developing/query-idempotence.html
  test('a counter that is retried after a timeout can count twice', () => {
    expect(faults({ statement: 'counter', retry: 'yes' }, 'doneTwice')).toBe(1);
    expect(faults({ statement: 'counter' }, 'doneTwice')).toBe(Infinity);
  });

  // ConsistencyLevel.java, validateCounterForWrite
  test('ANY is refused for counters', () => {
    expect(validateDesignSettings(cassandraModel, { statement: 'counter', write: 'ANY' }).ok).toBe(false);
  });
});

describe('a cluster that holds data', () => {
  // "Dynamo", on data versioning
  test('a version number loses to a row that a clock has stamped, without any fault', () => {
    expect(faults({ statement: 'version' }, 'olderWins')).toBe(0);
    expect(faults({ statement: 'version', stamps: 'versions' }, 'olderWins')).toBe(Infinity);
  });

  // "Dynamo", on replication strategies
  test('with SimpleStrategy, one of three zones can hold every replica of a row', () => {
    const afterLostZone = (strategy: string): number =>
      faults({ ...quorum, zones: '1+1+1', strategy }, 'lostWrite', { scope: 'zone' });
    expect(['simple', 'topology'].map(afterLostZone)).toEqual([1, 2]);
  });

  // "Frequently Asked Questions", on seeds
  test('a node that comes back empty misses a write that every replica had', () => {
    expect(faults({ write: 'ALL', ...synced }, 'staleRead', { only: ['lostDisk'] })).toBe(1);
  });
});

describe('advice', () => {
  test.each([
    [{}, 'three-replicas'],
    [{ replicas: '3' }, 'quorum'],
    [{ remote: '3' }, 'quorum'],
    [{ replicas: '3', statement: 'version' }, 'clock-timestamps'],
  ])('%j is compared with the usual cure, %s', (settings, cure) => {
    expect(listAdvisedChangeIds(cassandraModel, settings)).toContain(cure);
  });

  test('none brings in version timestamps, a fourth replica or the level ALL', () => {
    const changes = listAllAdvisedValues(cassandraModel);
    for (const change of ['statement=version', 'stamps=versions', 'replicas=4', 'write=ALL', 'read=ALL']) {
      expect(changes).not.toContain(change);
    }
    expect(changes).toContain('replicas=3');
  });

  // "Frequently Asked Questions", on changing the replication factor
  test('whatever moves or adds replicas warns about the repair', () => {
    const altering = (readDesignText(cassandraModel).advice ?? []).filter(({ cases }) =>
      cases.some(({ set }) => set['replicas'] ?? set['strategy'] ?? set['zones']),
    );
    expect(altering).not.toEqual([]);
    for (const { id, price, trap } of altering) expect(`${price} ${trap}`, id).toContain('repair');
  });

  test('a higher replication factor never leaves reads at ONE', () => {
    const cases = (readDesignText(cassandraModel).advice ?? []).flatMap((advice) => advice.cases);
    const reads = cases
      .filter(({ set }) => set['replicas'])
      .flatMap(({ when, set }) => set['read'] ?? when['read'] ?? 'any');
    expect(new Set(reads)).toEqual(new Set(['QUORUM', 'LOCAL_QUORUM', 'SERIAL', 'LOCAL_SERIAL']));
  });
});
