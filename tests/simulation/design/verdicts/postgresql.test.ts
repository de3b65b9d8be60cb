import { describe, expect, test } from 'vitest';
import { findAlternatives } from '#simulation/design/alternatives.ts';
import { computeDesignAnswers } from '#simulation/design/answers.ts';
import { matchesCondition } from '#simulation/design/condition.ts';
import type { FaultKind } from '#simulation/design/faults.ts';
import type { SettingValues } from '#simulation/design/model.ts';
import { postgresqlModel } from '#simulation/design/models/postgresql/model.ts';
import { completeSettings } from '#simulation/design/model-settings.ts';
import { readDesignText } from '../configs.ts';
import { computeDesignAnswer, countMinFaults } from '../verdict.ts';

const faultsTo =
  (question: string) =>
  (settings: SettingValues, ...only: FaultKind[]): number =>
    countMinFaults(postgresqlModel, settings, question, only.length > 0 ? { only } : {});
const toLose = faultsTo('lostWrite');
const toReadStale = faultsTo('staleRead');
const toStop = faultsTo('writesStop');

const pair = { standbys: '1', names: 'first-1-B', emptyVolume: 'refuses' };
const three = { standbys: '2', failover: 'furthest', fencing: 'fenced' };
const patroni = { standbys: '2', failover: 'patroni', maxLag: 'raised' };
const cnpg = { standbys: '2', failover: 'cnpg' };
const toStopWithZone = (settings: SettingValues): number =>
  countMinFaults(postgresqlModel, settings, 'writesStop', { scope: 'zone' });

function helpWith(wanted: SettingValues) {
  const setUp = { model: 'postgresql', settings: completeSettings(postgresqlModel, wanted), ruledOut: [] };
  return findAlternatives(
    postgresqlModel,
    setUp,
    computeDesignAnswers(postgresqlModel, setUp).answers,
    readDesignText(postgresqlModel).advice ?? [],
  );
}
const adviceFor = (wanted: SettingValues) => helpWith(wanted).map(({ changes }) => changes.join());

describe('postgresql.org/docs/15/runtime-config-wal.html, synchronous_commit', () => {
  test('without standby names, remote_apply protects no better than on', () => {
    expect(toLose({ commit: 'remote_apply' }, 'crash')).toBe(1);
  });

  test('local does not wait for a synchronous standby', () => {
    expect(toLose({ names: 'first-1-B', commit: 'local' }, 'crash')).toBe(1);
  });

  test('favourable: with on, a write is only lost with the storage of the primary and all synchronous standbys', () => {
    expect(toLose(pair, 'crash', 'powerLoss', 'cut')).toBe(Infinity);
    expect(toLose(pair, 'lostDisk')).toBe(2);
    expect(toLose({ ...three, names: 'first-2-BC', emptyVolume: 'refuses' }, 'crash', 'powerLoss', 'lostDisk')).toBe(3);
  });

  test('remote_write survives a crash of PostgreSQL on the standby, but not one of its operating system', () => {
    expect(toLose({ ...pair, commit: 'remote_write' }, 'crash')).toBe(Infinity);
    expect(toLose({ ...pair, commit: 'remote_write' }, 'powerLoss')).toBe(2);
  });

  test('only remote_apply makes a commit visible on the synchronous standby', () => {
    expect(toReadStale({ ...pair, reads: 'standby' })).toBe(0);
    expect(toReadStale({ ...pair, reads: 'standby', commit: 'remote_apply' })).toBeGreaterThan(0);
  });
});

describe('postgresql.org/docs/15/wal-async-commit.html', () => {
  test('a crash can lose an asynchronous commit', () => {
    expect(toLose({ standbys: '0', commit: 'off' }, 'crash')).toBe(1);
  });

  test('favourable: an ordinary commit survives a crash of the server', () => {
    expect(toLose({ standbys: '0' }, 'crash', 'powerLoss')).toBe(Infinity);
  });
});

describe('postgresql.org/docs/15/warm-standby.html', () => {
  test('by default, a crash of the primary can lose committed transactions', () => {
    expect(toLose({}, 'crash')).toBe(1);
  });

  test('commits may never complete if the one synchronous standby crashes', () => {
    const { servers } = computeDesignAnswer(postgresqlModel, { ...three, names: 'first-1-B' }, 'writesStop', {
      only: ['crash'],
    });
    expect(servers?.faults).toEqual(['crash']);
  });

  test.each(['first-1-BC', 'any-1-BC'])(
    'favourable: with %s, another standby takes over from a failed one',
    (names) => {
      expect(toStop({ ...three, names })).toBe(2);
    },
  );
});

describe('postgresql.org/docs/15/warm-standby-failover.html', () => {
  test('an old primary that restarts without STONITH is a second primary', () => {
    expect(toReadStale({ fencing: 'none' }, 'crash')).toBe(1);
    expect(toReadStale({ fencing: 'fenced' })).toBe(Infinity);
  });
});

describe('patroni.readthedocs.io/en/latest/replication_modes.html', () => {
  test('asynchronous mode may lose committed transactions in a failover', () => {
    expect(toLose(patroni, 'crash')).toBe(1);
    expect(toLose(patroni, 'cut')).toBe(1);
  });

  test('plain synchronous replication promotes a third node when the primary and its standby fail together', () => {
    expect(toLose({ ...three, names: 'first-1-BC' }, 'crash')).toBe(2);
  });

  test('a list that is set by hand does not keep Patroni from promoting a third node', () => {
    expect(toLose({ ...patroni, ownNames: 'any-1' }, 'crash')).toBe(2);
    expect(toLose({ ...patroni, zones: '2+1', ownNames: 'any-1' }, 'cut')).toBe(1);
  });

  test.each(['on', 'quorum'])(
    'favourable: synchronous_mode %s never promotes a standby that lacks a commit',
    (mode) => {
      expect(toLose({ ...patroni, mode }, 'crash', 'powerLoss', 'cut', 'pause')).toBe(Infinity);
    },
  );

  test('synchronous mode may be unavailable although a server is left', () => {
    expect(toStop({ ...patroni, mode: 'on' }, 'crash')).toBe(2);
  });

  test('favourable: synchronous mode keeps two nodes writable when either fails, unless it is strict', () => {
    const two = { ...patroni, standbys: '1', mode: 'on' };
    expect(toStop(two)).toBe(2);
    expect(toStop({ ...two, strict: 'true' })).toBe(1);
  });

  test('only strict mode guarantees that a commit is on two nodes', () => {
    // One cut takes both standbys away, and then one disk holds the only copy.
    const settings = { ...patroni, zones: '1+2', mode: 'on', count: '2' };
    expect(toLose(settings, 'cut', 'lostDisk')).toBe(2);
    expect(toLose({ ...settings, strict: 'true' }, 'cut', 'lostDisk')).toBe(3);
  });

  test('strict mode still loses a transaction whose wait was cancelled', () => {
    expect(toLose({ ...patroni, mode: 'on', strict: 'true' }, 'crash', 'cancelledWait')).toBe(2);
  });

  test('transactions with synchronous_commit = local may be lost in synchronous mode', () => {
    expect(toLose({ ...patroni, mode: 'on', strict: 'true', commit: 'local' }, 'crash')).toBe(1);
  });
});

describe('patroni.readthedocs.io/en/latest/watchdog.html', () => {
  test('a Patroni that does not run leaves two primaries, unless there is a watchdog', () => {
    expect(toReadStale(patroni, 'pause')).toBe(1);
    expect(toReadStale({ ...patroni, watchdog: 'active' })).toBe(Infinity);
  });
});

describe('patroni.readthedocs.io/en/latest/ha_multi_dc.html', () => {
  test('it takes three data centres to tolerate the loss of one automatically', () => {
    const withZones = (zones: string) =>
      countMinFaults(postgresqlModel, { ...patroni, mode: 'on', dcs: 'servers', zones }, 'writesStop', {
        scope: 'zone',
      });
    expect([withZones('2+1'), withZones('1+2'), withZones('1+1+1')]).toEqual([1, 1, 2]);
  });

  test.each(['patroni', 'cnpg'])('under %s, etcd is not assumed to outlast a zone', (failover) => {
    const settings = { standbys: '4', zones: '3+2', failover, ...(failover === 'patroni' && { maxLag: 'raised' }) };
    expect(toStopWithZone(settings)).toBe(1);
    expect(toStopWithZone({ ...settings, dcs: 'apart' })).toBe(2);
  });

  test('two crashes in an etcd of three stop Patroni, however many standbys there are', () => {
    expect(toStop({ ...patroni, standbys: '4', dcs: 'apart' }, 'crash')).toBe(2);
  });
});

describe('patroni.readthedocs.io/en/latest/dynamic_configuration.html, maximum_lag_on_failover', () => {
  test.each([{}, { ownNames: 'any-1' }, { mode: 'on' }, { mode: 'quorum' }])(
    'by default, one crash can stop writing with %o',
    (mode) => {
      const settings = { standbys: '2', zones: '1+1+1', failover: 'patroni', dcs: 'apart', ...mode };
      expect([toStop(settings, 'crash'), toStopWithZone(settings)]).toEqual([1, 1]);
      expect(toStop({ ...settings, maxLag: 'raised' }, 'crash')).toBe(2);
    },
  );
});

describe('github.com/docker-library/docs, postgres', () => {
  test('a primary that creates a new database on an empty volume loses even a synchronous write', () => {
    expect(toLose({ names: 'first-1-B' }, 'lostDisk')).toBe(1);
  });

  test('favourable: Patroni and CloudNativePG fail over instead', () => {
    expect(toLose({ ...patroni, mode: 'on' }, 'lostDisk')).toBe(2);
    expect(toLose({ ...cnpg, synchronous: 'any-1' }, 'lostDisk')).toBe(2);
  });
});

describe('cloudnative-pg.io/docs, Replication and Automated failover', () => {
  const sync = { ...cnpg, synchronous: 'any-1' };

  test('replication is asynchronous by default', () => {
    expect(toLose(cnpg, 'crash')).toBe(1);
  });

  test('without a failover quorum, a standby that lacks the write can be promoted', () => {
    expect(toLose(sync, 'crash')).toBe(2);
    expect(toLose({ ...sync, zones: '2+1' }, 'cut')).toBe(1);
    expect(toLose({ ...sync, zones: '2+1', failoverQuorum: 'true' }, 'crash', 'cut')).toBe(Infinity);
  });

  test('a failover quorum is no help once preferred durability has dropped the standby with the write', () => {
    expect(toLose({ ...sync, durability: 'preferred', failoverQuorum: 'true' }, 'crash')).toBe(2);
  });

  // "Replication" says when a standby counts as ready, and issue 8790 of the project reports the loss from a test.
  test.each([
    { synchronous: 'any-1', durability: 'preferred', failoverQuorum: 'true' },
    { synchronous: 'any-1', durability: 'preferred' },
    { synchronous: 'legacy-1' },
  ])('with %o, the only standby can return behind and be promoted', (settings) => {
    expect(toLose({ ...cnpg, standbys: '1', ...settings }, 'crash')).toBe(2);
  });

  test('required durability stops a pair, while preferred durability and minSyncReplicas let it go on', () => {
    expect(toStop({ ...sync, standbys: '1' }, 'crash')).toBe(1);
    expect(toStop({ ...sync, standbys: '1', durability: 'preferred' }, 'crash')).toBe(2);
    expect(toStop({ ...cnpg, standbys: '1', synchronous: 'legacy-1' }, 'crash')).toBe(2);
  });

  test('a primary that is cut off only shuts down if it reaches no other instance', () => {
    expect(toReadStale({ ...cnpg, zones: '1+1+1', dcs: 'apart' }, 'cut')).toBe(Infinity);
    expect(toReadStale({ ...cnpg, zones: '2+1' }, 'cut')).toBe(1);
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
  ])('%o is compared with the usual cure, %s', (settings, cure) => {
    expect(adviceFor(settings)).toContain(cure);
  });

  test('waiting for either of two standbys is no gain if any standby may be promoted', () => {
    expect(adviceFor({ standbys: '2' })).not.toContain('any-standby');
  });

  test('CloudNativePG in two zones is compared with its safe settings, with the new standby in a third zone', () => {
    const preferred = { synchronous: 'any-1', durability: 'preferred', failoverQuorum: 'true' };
    const alternatives = helpWith({ standbys: '1', zones: '1+1', failover: 'cnpg', ...preferred });
    expect(alternatives.filter(({ settings }) => settings['durability'] === 'required')).toMatchObject([
      { changes: ['cnpg-sync'], settings: { zones: '1+1+1' } },
      { changes: ['cnpg-required'], settings: { zones: '1+1' } },
    ]);
  });

  test('waiting for the only standby makes it critical, and waiting for one of two does not', () => {
    const critical = helpWith({ failover: 'compared' }).map(({ changes, setbacks }) => [
      changes.join(),
      setbacks.flatMap(({ criticalServers }) => criticalServers),
    ]);
    expect(Object.fromEntries(critical)).toMatchObject({ 'only-standby': ['B'], 'two-standbys': [] });
  });

  test.each([{}, { ownNames: 'any-1' }, { mode: 'on', commit: 'local' }])(
    'the limit on lag stays as long as it bounds a loss, as with %o',
    (mode) => {
      const raised = helpWith({ standbys: '2', failover: 'patroni', ...mode }).filter(
        ({ settings }) => settings['maxLag'] === 'raised',
      );
      for (const { settings } of raised) expect(settings).toMatchObject({ mode: 'on', commit: 'on' });
      expect(raised.map(({ changes }) => changes.join())).not.toContain('patroni-lag');
    },
  );

  test('a strict pair is compared with a second standby, and never gives up strict mode', () => {
    const help = helpWith({ standbys: '1', zones: '1+1', failover: 'patroni', mode: 'on', strict: 'true' });
    expect(help.map(({ changes, settings }) => [changes.join(), settings['strict']])).toEqual([
      ['patroni-second-standby', 'true'],
      ['cancelled-unknown', 'true'],
      ['patroni-watchdog', 'true'],
    ]);
  });
});

describe('published analyses', () => {
  test('gitlab.com/gitlab-com/gl-infra/infrastructure/-/issues/7282: the defaults lose writes, strict mode does not', () => {
    expect(toLose({ ...patroni, standbys: '3' }, 'crash')).toBe(1);
    expect(toLose({ ...patroni, standbys: '3', mode: 'on', strict: 'true' }, 'crash')).toBe(Infinity);
  });

  test('ardentperf.com, Jepsen against CloudNativePG (2025): synchronous replication survives a failover', () => {
    expect(toLose(three, 'crash', 'cut')).toBe(1);
    expect(toLose({ ...three, names: 'any-1-BC' }, 'crash', 'cut')).toBeGreaterThan(1);
  });
});

test('without strict mode, a crash of the standby and a lost disk lose a write, and the count says so', () => {
  const pair = { standbys: '1', failover: 'patroni', mode: 'on', cancelled: 'unknown' };
  const pairsWith = (strict: string) => computeDesignAnswer(postgresqlModel, { ...pair, strict }, 'lostWrite').pairs;
  expect(pairsWith('false')[0]).toEqual(['crash', 'lostDisk']);
  expect(pairsWith('true')).not.toContainEqual(['crash', 'lostDisk']);
  const settings = completeSettings(postgresqlModel, pair);
  const shown = readDesignText(postgresqlModel).assumes?.['lostWrite']?.find(({ when = {} }) =>
    matchesCondition(when, settings),
  );
  expect(shown?.text).toContain('acknowledges them alone');
});
