import { describe, expect, test } from 'vitest';
import type { SettingValues } from '#simulation/design/model.ts';
import { kafkaModel } from '#simulation/design/models/kafka/model.ts';
import { validateDesignSettings, completeSettings } from '#simulation/design/model-settings.ts';
import { listAdvisedChangeIds, listAllAdvisedValues } from '../advised-changes.ts';
import { computeDesignAnswer, countMinFaults } from '../verdict.ts';

const usual = { replicas: '3', zones: '1+1+1', controllers: 'separate', controllerZones: 'spread', offsets: '3' };
const cluster = (settings: SettingValues): SettingValues => completeSettings(kafkaModel, { ...usual, ...settings });
const faults = (settings: SettingValues, question: string, asked?: Parameters<typeof countMinFaults>[3]): number =>
  countMinFaults(kafkaModel, cluster(settings), question, asked);
const durable = { minInSync: '2' };

describe('favourable verdicts', () => {
  // https://kafka.apache.org/documentation/#design, "Replicated Logs"
  test('with acks=all, f + 1 replicas tolerate f failures without losing a record', () => {
    expect(faults({ replicas: '2' }, 'lostWrite', { only: ['lostDisk'] })).toBe(2);
    expect(faults({ replicas: '3' }, 'lostWrite', { only: ['lostDisk'] })).toBe(3);
  });

  // The same page, "Unclean leader election"
  test('without unclean elections, brokers that keep their data lose nothing', () => {
    expect(faults({ elr: '0' }, 'lostWrite', { only: ['crash', 'cut'] })).toBe(Infinity);
  });

  // The same page, "Message Delivery Semantics"
  test('an idempotent producer writes no duplicates when it retries', () => {
    expect(faults({}, 'doneTwice')).toBe(Infinity);
  });

  // The description of min.insync.replicas in TopicConfig.java
  test('three replicas with a minimum of two accept writes until a majority has failed', () => {
    expect(faults(durable, 'writesStop')).toBe(2);
  });

  // https://kafka.apache.org/documentation/#basic_ops_racks
  test('replicas in three racks survive the loss of one', () => {
    expect(faults(durable, 'lostWrite', { scope: 'zone' })).toBeGreaterThan(1);
    expect(faults(durable, 'writesStop', { scope: 'zone' })).toBeGreaterThan(1);
  });

  // https://cwiki.apache.org/confluence/display/KAFKA/KIP-966%3A+Eligible+Leader+Replicas
  test('eligible leader replicas tolerate one lossy shutdown fewer than the minimum, besides a cut', () => {
    expect(faults(durable, 'lostWrite', { only: ['cut', 'powerLoss'] })).toBe(3);
  });

  // docs/operations/eligible-leader-replicas.md, on the effective minimum
  test('a minimum above the replication factor is capped and does not stop writing by itself', () => {
    expect(faults({ replicas: '2', minInSync: '3' }, 'writesStop')).toBe(1);
  });

  // https://kafka.apache.org/documentation/#appvsosflush
  test('a broker that flushes every record keeps it through a power failure', () => {
    expect(faults({ replicas: '1', flush: '1' }, 'lostWrite', { only: ['powerLoss'] })).toBe(Infinity);
    expect(faults({ replicas: '1' }, 'lostWrite', { only: ['powerLoss'] })).toBe(1);
  });
});

describe('warnings', () => {
  // The description of acks in ProducerConfig.java
  test('acks=0 loses a record that never arrives', () => {
    expect(faults({ acks: '0' }, 'lostWrite', { only: ['lostMessage'] })).toBe(1);
  });

  // The same description
  test('acks=1 loses a record if the leader fails before its followers have it, whatever the minimum', () => {
    expect(faults({ acks: '1', ...durable }, 'lostWrite', { only: ['crash'] })).toBe(1);
  });

  // https://kafka.apache.org/documentation/#design, "Availability and Durability Guarantees"
  test('acks=all is confirmed by the leader alone once the in-sync set has shrunk', () => {
    const { servers } = computeDesignAnswer(kafkaModel, usual, 'lostWrite', { only: ['cut', 'lostDisk'] });
    expect(servers?.faults).toEqual(['cut', 'lostDisk']);
    expect(servers?.steps.map(({ sentence }) => sentence).join()).toContain('the only in-sync replica');
  });

  // https://aphyr.com/posts/293-jepsen-kafka, and the design page on unclean elections
  test('an unclean election discards records that an isolated leader has confirmed', () => {
    expect(faults({ elr: '0', unclean: 'true' }, 'lostWrite', { only: ['cut'] })).toBe(2);
  });

  // KIP-966, "Motivation"
  test('the last replica standing spreads its own loss to the others, even with a minimum of two', () => {
    const { servers } = computeDesignAnswer(kafkaModel, cluster({ ...durable, elr: '0' }), 'lostWrite', {
      only: ['cut', 'powerLoss'],
    });
    expect(servers?.faults).toEqual(['cut', 'powerLoss']);
    expect(servers?.outcome).toContain('truncate');
  });

  // The design page, "Availability and Durability Guarantees"
  test('a minimum as high as the replication factor stops writing after one crash', () => {
    expect(faults({ minInSync: '3' }, 'writesStop', { only: ['crash'] })).toBe(1);
  });

  // The design page, "Replication"
  test('a network partition can make a partition unavailable', () => {
    expect(faults(durable, 'splitStops')).toBe(1);
  });

  // The description of enable.idempotence in ProducerConfig.java
  test('without idempotence, a retry after a broker failure writes a duplicate', () => {
    expect(faults({ idempotence: 'false' }, 'doneTwice', { only: ['crash'] })).toBe(1);
  });

  // The same description
  test('idempotence is refused without acks=all', () => {
    expect(validateDesignSettings(kafkaModel, { acks: '1', idempotence: 'forced' })).toEqual({
      ok: false,
      error: expect.stringContaining('ConfigException'),
    });
  });
});

describe('what a partition depends on', () => {
  test('the form starts with one replica, one controller and one copy of the offsets', () => {
    expect(completeSettings(kafkaModel)).toMatchObject({ replicas: '1', controllers: 'few', offsets: '1' });
  });

  // docs/operations/kraft.md: a majority of the controllers must be alive
  test('brokers that are also controllers stop writing sooner than their replicas suggest', () => {
    const crashes = (settings: SettingValues): number => faults(settings, 'writesStop', { only: ['crash'] });
    expect(crashes({ replicas: '2', controllers: 'few' })).toBe(1);
    expect(['few', 'combined', 'separate'].map((controllers) => crashes({ controllers }))).toEqual([1, 2, 3]);
    expect(['separate', 'five'].map((controllers) => crashes({ replicas: '5', controllers }))).toEqual([3, Infinity]);
  });

  test('a zone that holds most controllers stops a partition that lies in three zones', () => {
    expect(faults({ ...durable, controllerZones: 'shared' }, 'writesStop', { scope: 'zone' })).toBe(1);
  });

  test('one broker stops consumer groups if the offsets topic has one replica', () => {
    expect(['1', '3'].map((offsets) => faults({ ...durable, offsets }, 'consumersStop'))).toEqual([1, 2]);
    expect(faults({ replicas: '5', minInSync: '3' }, 'consumersStop')).toBe(2);
  });

  // Partition.scala, maybeIncrementLeaderHW
  test('below the minimum, acks=1 is still confirmed but consumers get nothing', () => {
    const settings = { acks: '1', minInSync: '3' };
    expect([faults(settings, 'writesStop'), faults(settings, 'consumersStop')]).toEqual([3, 1]);
  });

  // Partition.scala has effectiveMinIsr in 3.7.0, and not in 3.6.2
  test('before 3.7, a minimum above the replication factor rejects every write', () => {
    expect(validateDesignSettings(kafkaModel, { replicas: '1', minInSync: '2', version: '3.6' })).toEqual({
      ok: false,
      error: expect.stringContaining('every write with acks=all is rejected'),
    });
  });

  // The same file. The offsets topic is written with acks=all.
  test.each(['1', 'all'])(
    'before 3.7, one copy of the offsets stops consumers under a minimum of two, with acks=%s',
    (acks) => {
      const settings = { ...usual, ...durable, acks, offsets: '1' };
      expect(completeSettings(kafkaModel, settings)['version']).toBe('3.7');
      expect(validateDesignSettings(kafkaModel, { ...settings, version: '3.6' })).toEqual({
        ok: false,
        error: expect.stringContaining('consumer groups stop without any fault'),
      });
    },
  );

  // KIP-966, "Motivation"
  test('the last in-sync replica can come back with an empty volume and lead', () => {
    const { servers } = computeDesignAnswer(kafkaModel, cluster({ ...durable, elr: '0' }), 'lostWrite', {
      only: ['cut', 'lostDisk'],
    });
    expect(servers?.faults).toEqual(['cut', 'lostDisk']);
    expect(servers?.steps.map(({ sentence }) => sentence).join()).toContain('with an empty volume');
  });

  test('where crashes alone can lose a record, they can also make a fetch miss it', () => {
    const settings = { replicas: '2', unclean: 'true', elr: '0' };
    expect(['lostWrite', 'staleRead'].map((question) => faults(settings, question, { only: ['crash'] }))).toEqual([
      2, 2,
    ]);
  });
});

describe('advice', () => {
  test.each([
    [{}, 'three-replicas'],
    [{ acks: '1' }, 'three-replicas'],
    [{ idempotence: 'false' }, 'three-replicas'],
    [cluster({}), 'minimum-two'],
    [cluster({ unclean: 'true' }), 'minimum-two'],
    [cluster({ elr: '0' }), 'eligible-leaders'],
    [cluster({ acks: '1' }), 'acks-all'],
    [cluster({ ...durable, controllers: 'few' }), 'three-controllers'],
    [cluster({ ...durable, offsets: '1' }), 'offsets-replicas'],
    [cluster({ ...durable, zones: '3' }), 'three-zones'],
  ])('%j is compared with the usual cure, %s', (settings, cure) => {
    expect(listAdvisedChangeIds(kafkaModel, settings)).toContain(cure);
  });

  test('a durable cluster is compared with nothing', () => {
    expect(listAdvisedChangeIds(kafkaModel, cluster(durable))).toEqual([]);
  });

  test('none weakens the producer, allows unclean elections or flushes every record', () => {
    const changes = listAllAdvisedValues(kafkaModel);
    for (const change of ['acks=0', 'acks=1', 'idempotence=false', 'unclean=true', 'minInSync=1', 'flush=1']) {
      expect(changes).not.toContain(change);
    }
    expect(changes).toContain('acks=all');
  });
});
