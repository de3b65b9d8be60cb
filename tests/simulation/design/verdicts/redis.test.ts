/** What Redis's documentation and published analyses say, in our words. Each title ends with the id of its source. */
import { describe, expect, test } from 'vitest';
import type { SettingValues } from '#simulation/design/model.ts';
import { redisModel } from '#simulation/design/models/redis/model.ts';
import { readDesignText } from '../configs.ts';
import { computeAdvice, computeDesignAnswer, countMinFaults } from '../verdict.ts';

const faults = countMinFaults.bind(null, redisModel);
const advised = (settings: SettingValues) => computeAdvice(redisModel, settings).map(({ changes }) => changes.join());
const restarts = { only: ['crash', 'powerLoss'] } as const;

describe('warnings', () => {
  test('a master without persistence that restarts by itself wipes its replicas, even under Sentinel (redis-docs-replication)', () => {
    for (const failover of ['none', 'sentinel']) {
      expect(faults({ persistence: 'none', failover }, 'lostData', { only: ['crash'] })).toBe(1);
    }
  });

  test('with snapshots alone, kill -9 loses the latest writes (redis-docs-persistence)', () => {
    expect(faults({ replicas: '0' }, 'lostWrite', { only: ['crash'] })).toBe(1);
  });

  test('with appendfsync everysec, a power failure loses the last second (redis-docs-persistence)', () => {
    expect(faults({ replicas: '0', persistence: 'everysec' }, 'lostWrite', { only: ['powerLoss'] })).toBe(1);
  });

  test('a partition under Sentinel loses confirmed writes (kingsbury-2013-redis)', () => {
    expect(faults({ persistence: 'always' }, 'lostWrite', { only: ['cut'] })).toBe(1);
    expect(faults({}, 'twoMasters')).toBe(1);
  });

  test('reads from a replica can be stale on a good day (kingsbury-2013-redis)', () => {
    expect(faults({ reads: 'replica' }, 'staleRead')).toBe(0);
  });

  test('WAIT for a majority does not make a failover lossless (kingsbury-2013-redis-wait)', () => {
    expect(faults({ wait: 'wait-1', count: 'checked', persistence: 'always' }, 'lostWrite', { only: ['cut'] })).toBe(1);
  });

  test('a client that does not check the count of WAIT gains no guarantee (redis-docs-wait)', () => {
    expect(faults({ wait: 'wait-2', count: 'ignored', persistence: 'always' }, 'lostWrite')).toBe(1);
  });

  test('min-replicas-to-write leaves a window for loss, and stops a master without replicas (redis-docs-sentinel)', () => {
    expect(faults({ 'min-replicas': '1' }, 'lostWrite', { only: ['cut'] })).toBe(1);
    expect(faults({ 'min-replicas': '1' }, 'writesStop', { only: ['crash'] })).toBe(2);
    expect(faults({}, 'writesStop', { only: ['crash'] })).toBe(3);
  });

  test('two Sentinels cannot fail over when the master’s machine stops (redis-docs-sentinel)', () => {
    expect(faults({ replicas: '1' }, 'writesStop', { only: ['powerLoss'] })).toBe(1);
  });
});

describe('assurances', () => {
  test('with appendfsync always, a single server keeps its writes through restarts (redis-docs-persistence)', () => {
    expect(faults({ replicas: '0', persistence: 'always' }, 'lostWrite', restarts)).toBe(Infinity);
  });

  test('WAITAOF 1 0 means that the write is on the master’s disk (redis-docs-waitaof)', () => {
    expect(faults({ replicas: '0', persistence: 'everysec', wait: 'waitaof-0' }, 'lostWrite', restarts)).toBe(Infinity);
  });

  test('only WAITAOF for all members protects against failovers and restarts (redis-docs-waitaof)', () => {
    const asked = { only: ['crash', 'powerLoss', 'cut'] } as const;
    expect(faults({ persistence: 'everysec', wait: 'waitaof-2' }, 'lostWrite', asked)).toBe(Infinity);
    expect(faults({ persistence: 'everysec', wait: 'waitaof-1' }, 'lostWrite', asked)).toBe(1);
  });

  test('after WAIT 1, Sentinel replaces a crashed master with the replica that has the write (redis-docs-wait)', () => {
    expect(faults({ wait: 'wait-1', count: 'checked', restart: 'held' }, 'lostWrite', { only: ['crash'] })).toBe(2);
  });

  test('min-replicas-to-write stops an isolated master (redis-docs-sentinel)', () => {
    expect(faults({ 'min-replicas': '1' }, 'twoMasters')).toBe(Infinity);
  });

  test('three Sentinels on three machines keep writes going when any one fails (redis-docs-sentinel)', () => {
    expect(faults({}, 'writesStop')).toBe(2);
    expect(faults({ zones: '1+1+1' }, 'writesStop', { scope: 'zone' })).toBe(2);
  });

  test('two Sentinels do fail over when only the Redis process dies (redis-docs-sentinel)', () => {
    expect(faults({ replicas: '1' }, 'writesStop', { only: ['crash'] })).toBe(2);
  });

  test('without automatic restarts, a master without persistence does not wipe its replicas (redis-docs-replication)', () => {
    expect(faults({ persistence: 'none', restart: 'held' }, 'lostData')).toBeGreaterThan(1);
  });
});

describe('a volume that comes back empty', () => {
  test.each(['sentinel', 'manual', 'none'])('loses everything despite AOF, with the failover %s', (failover) => {
    const { servers } = computeDesignAnswer(redisModel, { persistence: 'always', failover }, 'lostData');
    expect(servers?.faults).toEqual(['lostDisk']);
    expect(servers?.steps.map(({ sentence }) => sentence).join('. ')).toMatch(/A restarts with an empty volume/);
  });

  test('also loses a write that every server has flushed', () => {
    expect(faults({ persistence: 'always', wait: 'waitaof-2' }, 'lostWrite')).toBe(1);
  });

  test('does no harm alone if the master stays down, which is no comparison all the same', () => {
    expect(faults({ restart: 'held' }, 'lostData')).toBe(3);
    expect(faults({ failover: 'none', 'empty-start': 'refused' }, 'lostData')).toBe(3);
    for (const { settings } of computeAdvice(redisModel, {})) expect(settings['restart']).toBe('automatic');
    for (const { settings } of computeAdvice(redisModel, { failover: 'none' })) {
      expect(settings['empty-start']).toBe('automatic');
    }
  });

  test('can spread from a replica that is promoted before it has synchronised', () => {
    expect(faults({ restart: 'held', sentinels: 'apart' }, 'lostData')).toBe(2);
  });
});

test('a failover that is quicker than min-replicas-max-lag leaves two masters for that long', () => {
  const quick = { 'min-replicas': '1', 'down-after': 'shorter' };
  const { servers } = computeDesignAnswer(redisModel, quick, 'twoMasters');
  expect(servers?.faults).toEqual(['cut']);
  expect(servers?.outcome).toContain('until min-replicas-max-lag has passed');
  expect(computeDesignAnswer(redisModel, {}, 'twoMasters').servers?.outcome).toContain(
    'for as long as the network partition lasts',
  );
  expect(advised(quick)).toContain('min-replicas');
});

test('the form assumes neither several zones nor a client that checks the count of WAIT', () => {
  expect(faults({}, 'lostData', { scope: 'zone' })).toBe(1);
  expect(faults({ wait: 'wait-2', restart: 'held' }, 'lostWrite')).toBe(1);
});

describe('advice', () => {
  test('a single server is compared with AOF and with a replica, and is warned of a restart without the log', () => {
    expect(advised({ replicas: '0' })).toEqual(['append-only', 'add-replica']);
    const trap = readDesignText(redisModel).advice?.find(({ id }) => id === 'append-only')?.trap;
    expect(trap).toMatch(
      /only the configuration file and restart, the master starts empty.*before it has finished writing/,
    );
  });

  test.each(['wait', 'min-replicas'])('%s names the only replica as critical', (id) => {
    const pair = { replicas: '1', zones: '1+1', sentinels: 'witness', restart: 'held' };
    const help = computeAdvice(redisModel, pair).find(({ changes }) => changes.includes(id));
    expect(help?.setbacks.flatMap(({ criticalServers }) => criticalServers)).toContain('B');
  });
});
