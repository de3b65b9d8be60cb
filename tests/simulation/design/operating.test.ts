/** How a team operates is a question of the form, and never a comparison. */
import { expect, test } from 'vitest';
import { applySettingChanges, applyChangeRule } from '#simulation/design/change-rules.ts';
import { redisModel } from '#simulation/design/models/redis/model.ts';
import { completeSettings } from '#simulation/design/model-settings.ts';
import { listUnseenLosses } from '#simulation/design/unseen-losses.ts';
import { allDesignModels, listOfferedSettings, readDesignText } from './configs.ts';

const operating = allDesignModels.flatMap((model) =>
  model.settings.filter((setting) => setting.operating).map((setting) => ({ model, setting })),
);

test('every field about restarting, promoting, fencing or repairing a server is marked', () => {
  expect(operating.map(({ model, setting }) => `${model.id}/${setting.id}`)).toEqual([
    'postgresql/failover',
    'postgresql/fencing',
    'postgresql/emptyVolume',
    'redis/failover',
    'redis/restart',
    'redis/empty-start',
    'etcd/repair',
  ]);
});

test.each(operating)('no change in our course sets $setting.id of $model.id', ({ model, setting }) => {
  const named = (readDesignText(model).advice ?? []).flatMap(({ cases }) =>
    cases.flatMap(({ set }) => Object.keys(set)),
  );
  expect(named).not.toContain(setting.id);
});

test('a change from an earlier course that holds a master back does not apply, even beside a real setting', () => {
  const cases = [{ when: {}, set: { persistence: 'always', restart: 'held' } }];
  expect(applyChangeRule(redisModel, completeSettings(redisModel), { id: 'a', against: [], cases })).toBeNull();
});

test('a first replica comes without a failover that nobody has arranged', () => {
  const single = completeSettings(redisModel, { replicas: '0' });
  expect(applySettingChanges(redisModel, single, { replicas: '1' })).toMatchObject({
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
  ['postgresql', { cancelled: 'saved' }, /One partition and the resulting failover then lose commits/],
  ['redis', { count: 'ignored' }, /just lagging.*one crash or a lost zone/],
  ['postgresql', { fencing: 'none' }, /isn’t fenced.*Two primaries/],
  ['postgresql', { standbys: '2', failover: 'hand' }, /arbitrary standby.*only some of the standbys/],
  ['redis', { restart: 'automatic' }, /restarts automatically.*replicas then resync from it/],
  ['etcd', { repair: 'force' }, /a different survivor.*second cluster/],
])('%s with %o names the losses that the model does not see', (id, answer, words) => {
  expect(listUnseenLosses(id, answer).join(' ')).toMatch(words);
  const model = allDesignModels.find((each) => each.id === id) ?? expect.fail(`There is no model ${id}.`);
  expect(listOfferedSettings(model)).toContainEqual(expect.objectContaining(answer));
});
