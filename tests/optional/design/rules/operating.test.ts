/** The form asks how a team operates its servers, but a comparison never changes those settings. */
import { expect, test } from 'vitest';
import { applySettingChanges, applyChangeRule } from '#optional/design/rules/change-rules.ts';
import { redisModel } from '#optional/design/rules/models/redis/model.ts';
import { completeSettings } from '#optional/design/rules/model-settings.ts';
import { listUnseenLosses } from '#optional/design/rules/unseen-losses.ts';
import { allDesignModels, listOfferedSettings, readDesignText } from './configs.ts';

const operatingSettings = allDesignModels.flatMap((model) =>
  model.settings.filter((setting) => setting.operating).map((setting) => ({ model, setting })),
);

test('every field about restarting, promoting, fencing or repairing a server is marked as operating', () => {
  expect(operatingSettings.map(({ model, setting }) => `${model.id}/${setting.id}`)).toEqual([
    'postgresql/failover',
    'postgresql/fencing',
    'postgresql/emptyVolume',
    'redis/failover',
    'redis/restart',
    'redis/empty-start',
    'etcd/repair',
  ]);
});

test.each(operatingSettings)('no advice in our course sets $setting.id of $model.id', ({ model, setting }) => {
  const changedSettingIds = (readDesignText(model).advice ?? []).flatMap(({ cases }) =>
    cases.flatMap(({ set }) => Object.keys(set)),
  );
  expect(changedSettingIds).not.toContain(setting.id);
});

test('a change that delays a master’s restart doesn’t apply, even if it also changes an ordinary setting', () => {
  const cases = [{ when: {}, set: { persistence: 'always', restart: 'held' } }];
  expect(applyChangeRule(redisModel, completeSettings(redisModel), { id: 'a', against: [], cases })).toBeNull();
});

test('adding the first replica doesn’t assume that a failover has been arranged', () => {
  const singleServer = completeSettings(redisModel, { replicas: '0' });
  expect(applySettingChanges(redisModel, singleServer, { replicas: '1' })).toMatchObject({
    failover: 'none',
    'empty-start': 'automatic',
  });
});

test.each([
  [
    'redis',
    { failover: 'sentinel', restart: 'held' },
    /empty volume.*wipes its own data.*always missing.*planned shutdown/,
  ],
  ['redis', { 'empty-start': 'refused' }, /manually still wipes/],
  ['redis', { failover: 'manual' }, /Promoting a different replica/],
  [
    'postgresql',
    { standbys: '2', failover: 'compared' },
    /`pg_last_wal_receive_lsn`.*after a restart.*lose acknowledged commits/,
  ],
  ['postgresql', { standbys: '2', failover: 'furthest' }, /`pg_last_wal_receive_lsn`/],
  ['postgresql', { fencing: 'fenced' }, /restarts.*only copy of its last commits/],
  ['postgresql', { emptyVolume: 'refuses' }, /entrypoint script runs.*`command:` in Compose or `args:` in Kubernetes/],
  ['postgresql', { cancelled: 'saved' }, /partition.*failover.*lose commits/],
  ['redis', { count: 'ignored' }, /just lagging.*one crash or a lost zone/],
  ['postgresql', { fencing: 'none' }, /isn’t fenced.*Two primaries/],
  ['postgresql', { standbys: '2', failover: 'hand' }, /arbitrary standby.*only some of the standbys/],
  ['redis', { restart: 'automatic' }, /restarts automatically.*replicas then resync from it/],
  ['etcd', { repair: 'force' }, /a different survivor.*second cluster/],
])('%s with %o warns about data loss outside the model', (id, settings, pattern) => {
  expect(listUnseenLosses(id, settings).join(' ')).toMatch(pattern);
  const model = allDesignModels.find((candidate) => candidate.id === id) ?? expect.fail(`There is no model ${id}.`);
  expect(listOfferedSettings(model)).toContainEqual(expect.objectContaining(settings));
});
