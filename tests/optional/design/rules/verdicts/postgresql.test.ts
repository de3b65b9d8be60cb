import { describe, expect, test } from 'vitest';
import { findAlternatives } from '#optional/design/rules/alternatives.ts';
import { computeDesignAnswers } from '#optional/design/rules/answers.ts';
import { matchesCondition } from '#optional/design/rules/condition.ts';
import type { FaultKind } from '#optional/design/rules/faults.ts';
import type { SettingValues } from '#optional/design/rules/model.ts';
import { postgresqlModel } from '#optional/design/rules/models/postgresql/model.ts';
import { completeSettings } from '#optional/design/rules/model-settings.ts';
import { readDesignText } from '../configs.ts';
import { computeDesignAnswer, countMinFaults } from '../verdict.ts';

/**
 * Returns a function that counts the fewest faults that cause the question's harm, optionally limited to some kinds of
 * fault. The count is `Infinity` if three faults aren't enough.
 */
const createFaultCounter =
  (question: string) =>
  (settings: SettingValues, ...only: FaultKind[]): number =>
    countMinFaults(postgresqlModel, settings, question, only.length > 0 ? { only } : {});
const countFaultsToLose = createFaultCounter('lostWrite');
const countFaultsToReadStale = createFaultCounter('staleRead');
const countFaultsToStop = createFaultCounter('writesStop');

const syncPair = { standbys: '1', names: 'first-1-B', emptyVolume: 'refuses' };
const threeNodes = { standbys: '2', failover: 'furthest', fencing: 'fenced' };
const patroni = { standbys: '2', failover: 'patroni', maxLag: 'raised' };
const cnpg = { standbys: '2', failover: 'cnpg' };
const countZoneFaultsToStop = (settings: SettingValues): number =>
  countMinFaults(postgresqlModel, settings, 'writesStop', { scope: 'zone' });

function findAlternativesFor(overrides: SettingValues) {
  const config = { model: 'postgresql', settings: completeSettings(postgresqlModel, overrides), ruledOut: [] };
  return findAlternatives(
    postgresqlModel,
    config,
    computeDesignAnswers(postgresqlModel, config).answers,
    readDesignText(postgresqlModel).advice ?? [],
  );
}
const listAdviceIds = (overrides: SettingValues) => findAlternativesFor(overrides).map(({ changes }) => changes.join());

describe('postgresql.org/docs/15/runtime-config-wal.html, synchronous_commit', () => {
  test('without standby names, remote_apply protects no better than on', () => {
    expect(countFaultsToLose({ commit: 'remote_apply' }, 'crash')).toBe(1);
  });

  test('local does not wait for a synchronous standby', () => {
    expect(countFaultsToLose({ names: 'first-1-B', commit: 'local' }, 'crash')).toBe(1);
  });

  test('favourable: with on, a write is only lost if the primary and all synchronous standbys lose their storage', () => {
    expect(countFaultsToLose(syncPair, 'crash', 'powerLoss', 'cut')).toBe(Infinity);
    expect(countFaultsToLose(syncPair, 'lostDisk')).toBe(2);
    expect(
      countFaultsToLose(
        { ...threeNodes, names: 'first-2-BC', emptyVolume: 'refuses' },
        'crash',
        'powerLoss',
        'lostDisk',
      ),
    ).toBe(3);
  });

  test('remote_write survives a PostgreSQL crash on the standby, but not an operating system crash', () => {
    expect(countFaultsToLose({ ...syncPair, commit: 'remote_write' }, 'crash')).toBe(Infinity);
    expect(countFaultsToLose({ ...syncPair, commit: 'remote_write' }, 'powerLoss')).toBe(2);
  });

  test('only remote_apply makes a commit visible on the synchronous standby', () => {
    expect(countFaultsToReadStale({ ...syncPair, reads: 'standby' })).toBe(0);
    expect(countFaultsToReadStale({ ...syncPair, reads: 'standby', commit: 'remote_apply' })).toBeGreaterThan(0);
  });
});

describe('postgresql.org/docs/15/wal-async-commit.html', () => {
  test('a crash can lose an asynchronous commit', () => {
    expect(countFaultsToLose({ standbys: '0', commit: 'off' }, 'crash')).toBe(1);
  });

  test('favourable: an ordinary commit survives a crash of the server', () => {
    expect(countFaultsToLose({ standbys: '0' }, 'crash', 'powerLoss')).toBe(Infinity);
  });
});

describe('postgresql.org/docs/15/warm-standby.html', () => {
  test('by default, a crash of the primary can lose committed transactions', () => {
    expect(countFaultsToLose({}, 'crash')).toBe(1);
  });

  test('commits may never complete if the one synchronous standby crashes', () => {
    const { servers } = computeDesignAnswer(postgresqlModel, { ...threeNodes, names: 'first-1-B' }, 'writesStop', {
      only: ['crash'],
    });
    expect(servers?.faults).toEqual(['crash']);
  });

  test.each(['first-1-BC', 'any-1-BC'])(
    'favourable: with %s, another standby takes over from a failed one',
    (names) => {
      expect(countFaultsToStop({ ...threeNodes, names })).toBe(2);
    },
  );
});

describe('postgresql.org/docs/15/warm-standby-failover.html', () => {
  test('an old primary that restarts without STONITH becomes a second primary', () => {
    expect(countFaultsToReadStale({ fencing: 'none' }, 'crash')).toBe(1);
    expect(countFaultsToReadStale({ fencing: 'fenced' })).toBe(Infinity);
  });
});

describe('patroni.readthedocs.io/en/latest/replication_modes.html', () => {
  test('asynchronous mode may lose committed transactions in a failover', () => {
    expect(countFaultsToLose(patroni, 'crash')).toBe(1);
    expect(countFaultsToLose(patroni, 'cut')).toBe(1);
  });

  test('plain synchronous replication promotes a third node when the primary and its standby fail together', () => {
    expect(countFaultsToLose({ ...threeNodes, names: 'first-1-BC' }, 'crash')).toBe(2);
  });

  test('setting the standby names by hand does not stop Patroni from promoting a third node', () => {
    expect(countFaultsToLose({ ...patroni, ownNames: 'any-1' }, 'crash')).toBe(2);
    expect(countFaultsToLose({ ...patroni, zones: '2+1', ownNames: 'any-1' }, 'cut')).toBe(1);
  });

  test.each(['on', 'quorum'])(
    'favourable: synchronous_mode %s never promotes a standby that lacks a commit',
    (mode) => {
      expect(countFaultsToLose({ ...patroni, mode }, 'crash', 'powerLoss', 'cut', 'pause')).toBe(Infinity);
    },
  );

  test('synchronous mode may be unavailable even though a server is still up', () => {
    expect(countFaultsToStop({ ...patroni, mode: 'on' }, 'crash')).toBe(2);
  });

  test('favourable: synchronous mode keeps two nodes writable when either fails, unless it is strict', () => {
    const twoNodes = { ...patroni, standbys: '1', mode: 'on' };
    expect(countFaultsToStop(twoNodes)).toBe(2);
    expect(countFaultsToStop({ ...twoNodes, strict: 'true' })).toBe(1);
  });

  test('only strict mode guarantees that a commit is on two nodes', () => {
    // One network partition cuts off both standbys, which leaves the only copy on the primary's disk.
    const settings = { ...patroni, zones: '1+2', mode: 'on', count: '2' };
    expect(countFaultsToLose(settings, 'cut', 'lostDisk')).toBe(2);
    expect(countFaultsToLose({ ...settings, strict: 'true' }, 'cut', 'lostDisk')).toBe(3);
  });

  test('strict mode still loses a transaction whose wait was cancelled', () => {
    expect(countFaultsToLose({ ...patroni, mode: 'on', strict: 'true' }, 'crash', 'cancelledWait')).toBe(2);
  });

  test('transactions with synchronous_commit = local may be lost in synchronous mode', () => {
    expect(countFaultsToLose({ ...patroni, mode: 'on', strict: 'true', commit: 'local' }, 'crash')).toBe(1);
  });
});

describe('patroni.readthedocs.io/en/latest/watchdog.html', () => {
  test('a paused Patroni leaves two primaries, unless there is a watchdog', () => {
    expect(countFaultsToReadStale(patroni, 'pause')).toBe(1);
    expect(countFaultsToReadStale({ ...patroni, watchdog: 'active' })).toBe(Infinity);
  });
});

describe('patroni.readthedocs.io/en/latest/ha_multi_dc.html', () => {
  test('it takes three data centres to tolerate the loss of one automatically', () => {
    const countForZones = (zones: string) =>
      countMinFaults(postgresqlModel, { ...patroni, mode: 'on', dcs: 'servers', zones }, 'writesStop', {
        scope: 'zone',
      });
    expect([countForZones('2+1'), countForZones('1+2'), countForZones('1+1+1')]).toEqual([1, 1, 2]);
  });

  test.each(['patroni', 'cnpg'])('with %s, etcd is not assumed to survive a lost zone', (failover) => {
    const settings = { standbys: '4', zones: '3+2', failover, ...(failover === 'patroni' && { maxLag: 'raised' }) };
    expect(countZoneFaultsToStop(settings)).toBe(1);
    expect(countZoneFaultsToStop({ ...settings, dcs: 'apart' })).toBe(2);
  });

  test('two crashes in a three-member etcd cluster stop Patroni, however many standbys there are', () => {
    expect(countFaultsToStop({ ...patroni, standbys: '4', dcs: 'apart' }, 'crash')).toBe(2);
  });
});

describe('patroni.readthedocs.io/en/latest/dynamic_configuration.html, maximum_lag_on_failover', () => {
  test.each([{}, { ownNames: 'any-1' }, { mode: 'on' }, { mode: 'quorum' }])(
    'by default, one crash can stop writes with %o',
    (modeSettings) => {
      const settings = { standbys: '2', zones: '1+1+1', failover: 'patroni', dcs: 'apart', ...modeSettings };
      expect([countFaultsToStop(settings, 'crash'), countZoneFaultsToStop(settings)]).toEqual([1, 1]);
      expect(countFaultsToStop({ ...settings, maxLag: 'raised' }, 'crash')).toBe(2);
    },
  );
});

describe('github.com/docker-library/docs, postgres', () => {
  test('a primary that creates a new database on an empty volume loses even a synchronous write', () => {
    expect(countFaultsToLose({ names: 'first-1-B' }, 'lostDisk')).toBe(1);
  });

  test('favourable: Patroni and CloudNativePG fail over instead', () => {
    expect(countFaultsToLose({ ...patroni, mode: 'on' }, 'lostDisk')).toBe(2);
    expect(countFaultsToLose({ ...cnpg, synchronous: 'any-1' }, 'lostDisk')).toBe(2);
  });
});

describe('cloudnative-pg.io/docs, Replication and Automated failover', () => {
  const cnpgSync = { ...cnpg, synchronous: 'any-1' };

  test('replication is asynchronous by default', () => {
    expect(countFaultsToLose(cnpg, 'crash')).toBe(1);
  });

  test('without a failover quorum, a standby that lacks the write can be promoted', () => {
    expect(countFaultsToLose(cnpgSync, 'crash')).toBe(2);
    expect(countFaultsToLose({ ...cnpgSync, zones: '2+1' }, 'cut')).toBe(1);
    expect(countFaultsToLose({ ...cnpgSync, zones: '2+1', failoverQuorum: 'true' }, 'crash', 'cut')).toBe(Infinity);
  });

  test('a failover quorum is no help once preferred durability has dropped the standby with the write', () => {
    expect(countFaultsToLose({ ...cnpgSync, durability: 'preferred', failoverQuorum: 'true' }, 'crash')).toBe(2);
  });

  // "Replication" says when a standby counts as ready, and CloudNativePG issue 8790 reports this loss in a test.
  test.each([
    { synchronous: 'any-1', durability: 'preferred', failoverQuorum: 'true' },
    { synchronous: 'any-1', durability: 'preferred' },
    { synchronous: 'legacy-1' },
  ])('with %o, the only standby can come back lagging and still be promoted', (settings) => {
    expect(countFaultsToLose({ ...cnpg, standbys: '1', ...settings }, 'crash')).toBe(2);
  });

  test('required durability stops a pair after one crash, but preferred durability and minSyncReplicas keep it writable', () => {
    expect(countFaultsToStop({ ...cnpgSync, standbys: '1' }, 'crash')).toBe(1);
    expect(countFaultsToStop({ ...cnpgSync, standbys: '1', durability: 'preferred' }, 'crash')).toBe(2);
    expect(countFaultsToStop({ ...cnpg, standbys: '1', synchronous: 'legacy-1' }, 'crash')).toBe(2);
  });

  test('a primary that is cut off only shuts down if it can’t reach any other instance', () => {
    expect(countFaultsToReadStale({ ...cnpg, zones: '1+1+1', dcs: 'apart' }, 'cut')).toBe(Infinity);
    expect(countFaultsToReadStale({ ...cnpg, zones: '2+1' }, 'cut')).toBe(1);
  });
});

describe('advice', () => {
  test.each([
    [{}, 'only-standby'],
    [{ failover: 'compared' }, 'two-standbys'],
    [{ standbys: '2', failover: 'furthest' }, 'any-standby'],
    [{ standbys: '2', failover: 'furthest', commit: 'remote_apply' }, 'any-standby'],
    [{ standbys: '2', names: 'any-1-BC' }, 'both-standbys'],
    [{ standbys: '1', failover: 'patroni' }, 'patroni-sync'],
    [{ standbys: '2', failover: 'patroni' }, 'patroni-strict'],
    [{ standbys: '2', zones: '1+1+1', failover: 'patroni', mode: 'on' }, 'patroni-strict-too'],
    [
      { standbys: '2', zones: '1+1+1', failover: 'patroni', mode: 'on', strict: 'true', cancelled: 'unknown' },
      'patroni-lag',
    ],
    [cnpg, 'cnpg-sync'],
  ])('%o is compared with the standard fix, %s', (settings, changeId) => {
    expect(listAdviceIds(settings)).toContain(changeId);
  });

  test('waiting for either of two standbys is no gain if any standby may be promoted', () => {
    expect(listAdviceIds({ standbys: '2' })).not.toContain('any-standby');
  });

  test('CloudNativePG in two zones is compared with its safe settings, with the new standby in a third zone', () => {
    const preferredDurability = { synchronous: 'any-1', durability: 'preferred', failoverQuorum: 'true' };
    const alternatives = findAlternativesFor({ standbys: '1', zones: '1+1', failover: 'cnpg', ...preferredDurability });
    expect(alternatives.filter(({ settings }) => settings['durability'] === 'required')).toMatchObject([
      { changes: ['cnpg-sync'], settings: { zones: '1+1+1' } },
      { changes: ['cnpg-required'], settings: { zones: '1+1' } },
    ]);
  });

  test('waiting for the only standby makes it critical, and waiting for one of two does not', () => {
    const criticalServersByChange = findAlternativesFor({ failover: 'compared' }).map(({ changes, setbacks }) => [
      changes.join(),
      setbacks.flatMap(({ criticalServers }) => criticalServers),
    ]);
    expect(Object.fromEntries(criticalServersByChange)).toMatchObject({ 'only-standby': ['B'], 'two-standbys': [] });
  });

  test.each([{}, { ownNames: 'any-1' }, { mode: 'on', commit: 'local' }])(
    'the lag limit is kept as long as it bounds data loss, as with %o',
    (modeSettings) => {
      const raisedLagAlternatives = findAlternativesFor({ standbys: '2', failover: 'patroni', ...modeSettings }).filter(
        ({ settings }) => settings['maxLag'] === 'raised',
      );
      for (const { settings } of raisedLagAlternatives) expect(settings).toMatchObject({ mode: 'on', commit: 'on' });
      expect(raisedLagAlternatives.map(({ changes }) => changes.join())).not.toContain('patroni-lag');
    },
  );

  test('a strict pair is compared with a second standby, and never gives up strict mode', () => {
    const alternatives = findAlternativesFor({
      standbys: '1',
      zones: '1+1',
      failover: 'patroni',
      mode: 'on',
      strict: 'true',
    });
    expect(alternatives.map(({ changes, settings }) => [changes.join(), settings['strict']])).toEqual([
      ['patroni-second-standby', 'true'],
      ['cancelled-unknown', 'true'],
      ['patroni-watchdog', 'true'],
    ]);
  });
});

describe('published analyses', () => {
  test('gitlab.com/gitlab-com/gl-infra/infrastructure/-/issues/7282: the defaults lose writes, strict mode does not', () => {
    expect(countFaultsToLose({ ...patroni, standbys: '3' }, 'crash')).toBe(1);
    expect(countFaultsToLose({ ...patroni, standbys: '3', mode: 'on', strict: 'true' }, 'crash')).toBe(Infinity);
  });

  test('ardentperf.com, Jepsen against CloudNativePG (2025): synchronous replication survives a failover', () => {
    expect(countFaultsToLose(threeNodes, 'crash', 'cut')).toBe(1);
    expect(countFaultsToLose({ ...threeNodes, names: 'any-1-BC' }, 'crash', 'cut')).toBeGreaterThan(1);
  });
});

test('without strict mode, a standby crash plus a lost disk loses a write, and the assumption under the count says so', () => {
  const patroniPair = { standbys: '1', failover: 'patroni', mode: 'on', cancelled: 'unknown' };
  const getFaultPairs = (strict: string) =>
    computeDesignAnswer(postgresqlModel, { ...patroniPair, strict }, 'lostWrite').pairs;
  expect(getFaultPairs('false')[0]).toEqual(['crash', 'lostDisk']);
  expect(getFaultPairs('true')).not.toContainEqual(['crash', 'lostDisk']);
  const settings = completeSettings(postgresqlModel, patroniPair);
  const assumption = readDesignText(postgresqlModel).assumes?.['lostWrite']?.find(({ when = {} }) =>
    matchesCondition(when, settings),
  );
  expect(assumption?.text).toContain('acknowledges them alone');
});
