/** Each title paraphrases a claim from Redis's documentation or a published analysis, and ends with the source's ID. */
import { describe, expect, test } from 'vitest';
import type { SettingValues } from '#optional/design/rules/model.ts';
import { redisModel } from '#optional/design/rules/models/redis/model.ts';
import { readDesignText } from '../configs.ts';
import { computeAdvice, computeDesignAnswer, countMinFaults } from '../verdict.ts';

/** Returns the fewest faults that cause the question's harm, or `Infinity` if three aren't enough. */
const countFaults = countMinFaults.bind(null, redisModel);
const listAdviceIds = (settings: SettingValues) =>
  computeAdvice(redisModel, settings).map(({ changes }) => changes.join());
const restartFaults = { only: ['crash', 'powerLoss'] } as const;

describe('warnings', () => {
  test('a master without persistence that restarts automatically wipes its replicas, even under Sentinel (redis-docs-replication)', () => {
    for (const failover of ['none', 'sentinel']) {
      expect(countFaults({ persistence: 'none', failover }, 'lostData', { only: ['crash'] })).toBe(1);
    }
  });

  test('with snapshots alone, kill -9 loses the latest writes (redis-docs-persistence)', () => {
    expect(countFaults({ replicas: '0' }, 'lostWrite', { only: ['crash'] })).toBe(1);
  });

  test('with appendfsync everysec, a power failure loses the last second (redis-docs-persistence)', () => {
    expect(countFaults({ replicas: '0', persistence: 'everysec' }, 'lostWrite', { only: ['powerLoss'] })).toBe(1);
  });

  test('a partition under Sentinel loses acknowledged writes (kingsbury-2013-redis)', () => {
    expect(countFaults({ persistence: 'always' }, 'lostWrite', { only: ['cut'] })).toBe(1);
    expect(countFaults({}, 'twoMasters')).toBe(1);
  });

  test('reads from a replica can be stale without any fault (kingsbury-2013-redis)', () => {
    expect(countFaults({ reads: 'replica' }, 'staleRead')).toBe(0);
  });

  test('WAIT for a majority does not make a failover lossless (kingsbury-2013-redis-wait)', () => {
    expect(
      countFaults({ wait: 'wait-1', count: 'checked', persistence: 'always' }, 'lostWrite', { only: ['cut'] }),
    ).toBe(1);
  });

  test('a client that ignores the count returned by WAIT gains no guarantee (redis-docs-wait)', () => {
    expect(countFaults({ wait: 'wait-2', count: 'ignored', persistence: 'always' }, 'lostWrite')).toBe(1);
  });

  test('min-replicas-to-write leaves a window for loss, and stops a master without replicas (redis-docs-sentinel)', () => {
    expect(countFaults({ 'min-replicas': '1' }, 'lostWrite', { only: ['cut'] })).toBe(1);
    expect(countFaults({ 'min-replicas': '1' }, 'writesStop', { only: ['crash'] })).toBe(2);
    expect(countFaults({}, 'writesStop', { only: ['crash'] })).toBe(3);
  });

  test('two Sentinels cannot fail over when the master’s machine stops (redis-docs-sentinel)', () => {
    expect(countFaults({ replicas: '1' }, 'writesStop', { only: ['powerLoss'] })).toBe(1);
  });
});

describe('favourable verdicts', () => {
  test('with appendfsync always, a single server keeps its writes through restarts (redis-docs-persistence)', () => {
    expect(countFaults({ replicas: '0', persistence: 'always' }, 'lostWrite', restartFaults)).toBe(Infinity);
  });

  test('WAITAOF 1 0 means that the write is on the master’s disk (redis-docs-waitaof)', () => {
    expect(countFaults({ replicas: '0', persistence: 'everysec', wait: 'waitaof-0' }, 'lostWrite', restartFaults)).toBe(
      Infinity,
    );
  });

  test('only WAITAOF for all members protects against failovers and restarts (redis-docs-waitaof)', () => {
    const options = { only: ['crash', 'powerLoss', 'cut'] } as const;
    expect(countFaults({ persistence: 'everysec', wait: 'waitaof-2' }, 'lostWrite', options)).toBe(Infinity);
    expect(countFaults({ persistence: 'everysec', wait: 'waitaof-1' }, 'lostWrite', options)).toBe(1);
  });

  test('after WAIT 1, Sentinel replaces a crashed master with the replica that has the write (redis-docs-wait)', () => {
    expect(countFaults({ wait: 'wait-1', count: 'checked', restart: 'held' }, 'lostWrite', { only: ['crash'] })).toBe(
      2,
    );
  });

  test('min-replicas-to-write stops an isolated master (redis-docs-sentinel)', () => {
    expect(countFaults({ 'min-replicas': '1' }, 'twoMasters')).toBe(Infinity);
  });

  test('three Sentinels on three machines keep writes going when any one fails (redis-docs-sentinel)', () => {
    expect(countFaults({}, 'writesStop')).toBe(2);
    expect(countFaults({ zones: '1+1+1' }, 'writesStop', { scope: 'zone' })).toBe(2);
  });

  test('two Sentinels do fail over when only the Redis process dies (redis-docs-sentinel)', () => {
    expect(countFaults({ replicas: '1' }, 'writesStop', { only: ['crash'] })).toBe(2);
  });

  test('without automatic restarts, a master without persistence does not wipe its replicas (redis-docs-replication)', () => {
    expect(countFaults({ persistence: 'none', restart: 'held' }, 'lostData')).toBeGreaterThan(1);
  });
});

describe('a volume that comes back empty', () => {
  test.each(['sentinel', 'manual', 'none'])('loses everything despite AOF, with failover set to %s', (failover) => {
    const { servers } = computeDesignAnswer(redisModel, { persistence: 'always', failover }, 'lostData');
    expect(servers?.faults).toEqual(['lostDisk']);
    expect(servers?.steps.map(({ sentence }) => sentence).join('. ')).toMatch(/A restarts with an empty volume/);
  });

  test('also loses a write that every server has flushed', () => {
    expect(countFaults({ persistence: 'always', wait: 'waitaof-2' }, 'lostWrite')).toBe(1);
  });

  test('does no harm by itself if the master stays down, but the advice never suggests that setting', () => {
    expect(countFaults({ restart: 'held' }, 'lostData')).toBe(3);
    expect(countFaults({ failover: 'none', 'empty-start': 'refused' }, 'lostData')).toBe(3);
    for (const { settings } of computeAdvice(redisModel, {})) expect(settings['restart']).toBe('automatic');
    for (const { settings } of computeAdvice(redisModel, { failover: 'none' })) {
      expect(settings['empty-start']).toBe('automatic');
    }
  });

  test('can wipe other servers if an empty replica is promoted before it has synchronised', () => {
    expect(countFaults({ restart: 'held', sentinels: 'apart' }, 'lostData')).toBe(2);
  });
});

test('a failover that is faster than min-replicas-max-lag leaves two masters until that time has passed', () => {
  const fastFailover = { 'min-replicas': '1', 'down-after': 'shorter' };
  const { servers } = computeDesignAnswer(redisModel, fastFailover, 'twoMasters');
  expect(servers?.faults).toEqual(['cut']);
  expect(servers?.outcome).toContain('until min-replicas-max-lag has passed');
  expect(computeDesignAnswer(redisModel, {}, 'twoMasters').servers?.outcome).toMatch(/as long as.*partition lasts/);
  expect(listAdviceIds(fastFailover)).toContain('min-replicas');
});

test('the defaults assume neither multiple zones nor a client that checks the count returned by WAIT', () => {
  expect(countFaults({}, 'lostData', { scope: 'zone' })).toBe(1);
  expect(countFaults({ wait: 'wait-2', restart: 'held' }, 'lostWrite')).toBe(1);
});

describe('advice', () => {
  test('a single server is compared with AOF and with a replica, and the AOF advice warns about restarting without the log', () => {
    expect(listAdviceIds({ replicas: '0' })).toEqual(['append-only', 'add-replica']);
    const trap = readDesignText(redisModel).advice?.find(({ id }) => id === 'append-only')?.trap;
    expect(trap).toMatch(
      /only the configuration file and restart, the master starts empty.*before it has finished writing/,
    );
  });

  test.each(['wait', 'min-replicas'])('the %s advice names the only replica as critical', (id) => {
    const pair = { replicas: '1', zones: '1+1', sentinels: 'witness', restart: 'held' };
    const alternative = computeAdvice(redisModel, pair).find(({ changes }) => changes.includes(id));
    expect(alternative?.setbacks.flatMap(({ criticalServers }) => criticalServers)).toContain('B');
  });
});
