import { describe, expect, test } from 'vitest';
import type { SettingValues } from '#optional/design/rules/model.ts';
import { kafkaModel } from '#optional/design/rules/models/kafka/model.ts';
import { validateDesignSettings, completeSettings } from '#optional/design/rules/model-settings.ts';
import { listAdvisedChangeIds, listAllAdvisedValues } from '../advised-changes.ts';
import { computeDesignAnswer, countMinFaults } from '../verdict.ts';

const typicalSettings = {
  replicas: '3',
  zones: '1+1+1',
  controllers: 'separate',
  controllerZones: 'spread',
  offsets: '3',
};
const buildCluster = (settings: SettingValues): SettingValues =>
  completeSettings(kafkaModel, { ...typicalSettings, ...settings });
/**
 * Returns the fewest faults that cause the question's harm, or `Infinity` if three aren't enough. `settings` overrides
 * `typicalSettings`.
 */
const countFaults = (
  settings: SettingValues,
  question: string,
  options?: Parameters<typeof countMinFaults>[3],
): number => countMinFaults(kafkaModel, buildCluster(settings), question, options);
const durable = { minInSync: '2' };

describe('favourable verdicts', () => {
  // https://kafka.apache.org/documentation/#design, "Replicated Logs"
  test('with acks=all, f + 1 replicas tolerate f failures without losing a record', () => {
    expect(countFaults({ replicas: '2' }, 'lostWrite', { only: ['lostDisk'] })).toBe(2);
    expect(countFaults({ replicas: '3' }, 'lostWrite', { only: ['lostDisk'] })).toBe(3);
  });

  // The same page, "Unclean leader election"
  test('without unclean elections, brokers that keep their data lose nothing', () => {
    expect(countFaults({ elr: '0' }, 'lostWrite', { only: ['crash', 'cut'] })).toBe(Infinity);
  });

  // The same page, "Message Delivery Semantics"
  test('an idempotent producer writes no duplicates when it retries', () => {
    expect(countFaults({}, 'doneTwice')).toBe(Infinity);
  });

  // The description of min.insync.replicas in TopicConfig.java
  test('three replicas with min.insync.replicas=2 accept writes until a majority has failed', () => {
    expect(countFaults(durable, 'writesStop')).toBe(2);
  });

  // https://kafka.apache.org/documentation/#basic_ops_racks
  test('replicas in three racks survive the loss of one', () => {
    expect(countFaults(durable, 'lostWrite', { scope: 'zone' })).toBeGreaterThan(1);
    expect(countFaults(durable, 'writesStop', { scope: 'zone' })).toBeGreaterThan(1);
  });

  // https://cwiki.apache.org/confluence/display/KAFKA/KIP-966%3A+Eligible+Leader+Replicas
  test('eligible leader replicas tolerate min.insync.replicas - 1 lossy shutdowns on top of a network partition', () => {
    expect(countFaults(durable, 'lostWrite', { only: ['cut', 'powerLoss'] })).toBe(3);
  });

  // docs/operations/eligible-leader-replicas.md, on the effective minimum
  test('a min.insync.replicas above the replication factor is capped, and does not stop writes by itself', () => {
    expect(countFaults({ replicas: '2', minInSync: '3' }, 'writesStop')).toBe(1);
  });

  // https://kafka.apache.org/documentation/#appvsosflush
  test('a broker that flushes every record keeps it through a power failure', () => {
    expect(countFaults({ replicas: '1', flush: '1' }, 'lostWrite', { only: ['powerLoss'] })).toBe(Infinity);
    expect(countFaults({ replicas: '1' }, 'lostWrite', { only: ['powerLoss'] })).toBe(1);
  });
});

describe('warnings', () => {
  // The description of acks in ProducerConfig.java
  test('acks=0 loses a record that never arrives', () => {
    expect(countFaults({ acks: '0' }, 'lostWrite', { only: ['lostMessage'] })).toBe(1);
  });

  // The same description
  test('acks=1 loses a record if the leader fails before its followers have it, regardless of min.insync.replicas', () => {
    expect(countFaults({ acks: '1', ...durable }, 'lostWrite', { only: ['crash'] })).toBe(1);
  });

  // https://kafka.apache.org/documentation/#design, "Availability and Durability Guarantees"
  test('acks=all is acknowledged by the leader alone once the in-sync set has shrunk', () => {
    const { servers } = computeDesignAnswer(kafkaModel, typicalSettings, 'lostWrite', { only: ['cut', 'lostDisk'] });
    expect(servers?.faults).toEqual(['cut', 'lostDisk']);
    expect(servers?.steps.map(({ sentence }) => sentence).join()).toContain('the only in-sync replica');
  });

  // https://aphyr.com/posts/293-jepsen-kafka, and the design page on unclean elections
  test('an unclean election discards records that an isolated leader has acknowledged', () => {
    expect(countFaults({ elr: '0', unclean: 'true' }, 'lostWrite', { only: ['cut'] })).toBe(2);
  });

  // KIP-966, "Motivation"
  test('the last replica standing spreads its data loss to the others, even with min.insync.replicas=2', () => {
    const { servers } = computeDesignAnswer(kafkaModel, buildCluster({ ...durable, elr: '0' }), 'lostWrite', {
      only: ['cut', 'powerLoss'],
    });
    expect(servers?.faults).toEqual(['cut', 'powerLoss']);
    expect(servers?.outcome).toContain('truncate');
  });

  // The design page, "Availability and Durability Guarantees"
  test('with min.insync.replicas equal to the replication factor, one crash stops writes', () => {
    expect(countFaults({ minInSync: '3' }, 'writesStop', { only: ['crash'] })).toBe(1);
  });

  // The design page, "Replication"
  test('a network partition can make a partition unavailable', () => {
    expect(countFaults(durable, 'splitStops')).toBe(1);
  });

  // The description of enable.idempotence in ProducerConfig.java
  test('without idempotence, a retry after a broker failure writes a duplicate', () => {
    expect(countFaults({ idempotence: 'false' }, 'doneTwice', { only: ['crash'] })).toBe(1);
  });

  // The same description
  test('idempotence is rejected without acks=all', () => {
    expect(validateDesignSettings(kafkaModel, { acks: '1', idempotence: 'forced' })).toEqual({
      ok: false,
      error: expect.stringContaining('ConfigException'),
    });
  });
});

describe('the dependencies of a partition', () => {
  test('the form starts with one replica, one controller and one replica of the offsets topic', () => {
    expect(completeSettings(kafkaModel)).toMatchObject({ replicas: '1', controllers: 'few', offsets: '1' });
  });

  // docs/operations/kraft.md: a majority of the controllers must be alive
  test('brokers that are also controllers stop accepting writes sooner than their replica count suggests', () => {
    const countCrashes = (settings: SettingValues): number => countFaults(settings, 'writesStop', { only: ['crash'] });
    expect(countCrashes({ replicas: '2', controllers: 'few' })).toBe(1);
    expect(['few', 'combined', 'separate'].map((controllers) => countCrashes({ controllers }))).toEqual([1, 2, 3]);
    expect(['separate', 'five'].map((controllers) => countCrashes({ replicas: '5', controllers }))).toEqual([
      3,
      Infinity,
    ]);
  });

  test('losing the zone with most of the controllers stops a partition that spans three zones', () => {
    expect(countFaults({ ...durable, controllerZones: 'shared' }, 'writesStop', { scope: 'zone' })).toBe(1);
  });

  test('one failed broker stops consumer groups if the offsets topic has one replica', () => {
    expect(['1', '3'].map((offsets) => countFaults({ ...durable, offsets }, 'consumersStop'))).toEqual([1, 2]);
    expect(countFaults({ replicas: '5', minInSync: '3' }, 'consumersStop')).toBe(2);
  });

  // Partition.scala, maybeIncrementLeaderHW
  test('below min.insync.replicas, acks=1 is still acknowledged but consumers get nothing', () => {
    const settings = { acks: '1', minInSync: '3' };
    expect([countFaults(settings, 'writesStop'), countFaults(settings, 'consumersStop')]).toEqual([3, 1]);
  });

  // Partition.scala has effectiveMinIsr in 3.7.0, but not in 3.6.2
  test('before 3.7, a min.insync.replicas above the replication factor rejects every write', () => {
    expect(validateDesignSettings(kafkaModel, { replicas: '1', minInSync: '2', version: '3.6' })).toEqual({
      ok: false,
      error: expect.stringContaining('every write with acks=all is rejected'),
    });
  });

  // The same file. The offsets topic is written with acks=all.
  test.each(['1', 'all'])(
    'before 3.7, an offsets topic with one replica stops consumers if min.insync.replicas=2, with acks=%s',
    (acks) => {
      const settings = { ...typicalSettings, ...durable, acks, offsets: '1' };
      expect(completeSettings(kafkaModel, settings)['version']).toBe('3.7');
      expect(validateDesignSettings(kafkaModel, { ...settings, version: '3.6' })).toEqual({
        ok: false,
        error: expect.stringContaining('consumer groups stop without any fault'),
      });
    },
  );

  // KIP-966, "Motivation"
  test('the last in-sync replica can come back with an empty volume and become leader', () => {
    const { servers } = computeDesignAnswer(kafkaModel, buildCluster({ ...durable, elr: '0' }), 'lostWrite', {
      only: ['cut', 'lostDisk'],
    });
    expect(servers?.faults).toEqual(['cut', 'lostDisk']);
    expect(servers?.steps.map(({ sentence }) => sentence).join()).toContain('with an empty volume');
  });

  test('if crashes alone can lose a record, they can also make a fetch miss it', () => {
    const settings = { replicas: '2', unclean: 'true', elr: '0' };
    expect(['lostWrite', 'staleRead'].map((question) => countFaults(settings, question, { only: ['crash'] }))).toEqual([
      2, 2,
    ]);
  });
});

describe('advice', () => {
  test.each([
    [{}, 'three-replicas'],
    [{ acks: '1' }, 'three-replicas'],
    [{ idempotence: 'false' }, 'three-replicas'],
    [buildCluster({}), 'minimum-two'],
    [buildCluster({ unclean: 'true' }), 'minimum-two'],
    [buildCluster({ elr: '0' }), 'eligible-leaders'],
    [buildCluster({ acks: '1' }), 'acks-all'],
    [buildCluster({ ...durable, controllers: 'few' }), 'three-controllers'],
    [buildCluster({ ...durable, offsets: '1' }), 'offsets-replicas'],
    [buildCluster({ ...durable, zones: '3' }), 'three-zones'],
  ])('%j is compared with the standard fix, %s', (settings, changeId) => {
    expect(listAdvisedChangeIds(kafkaModel, settings)).toContain(changeId);
  });

  test('a durable cluster gets no advice', () => {
    expect(listAdvisedChangeIds(kafkaModel, buildCluster(durable))).toEqual([]);
  });

  test('no advice weakens the producer, allows unclean elections or flushes every record', () => {
    const changes = listAllAdvisedValues(kafkaModel);
    for (const change of ['acks=0', 'acks=1', 'idempotence=false', 'unclean=true', 'minInSync=1', 'flush=1']) {
      expect(changes).not.toContain(change);
    }
    expect(changes).toContain('acks=all');
  });
});
