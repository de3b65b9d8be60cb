/** The riskier of two answers in the form never gets the calmer verdict. */
import { expect, test } from 'vitest';
import { computeAnswer } from '#simulation/design/answers.ts';
import { matchesCondition } from '#simulation/design/condition.ts';
import { createHarmFinder } from '#simulation/design/harm-finder.ts';
import type { DesignModel, SettingValues } from '#simulation/design/model.ts';
import { countFindingFaults, getEasiestFinding } from '#simulation/design/risks.ts';
import { toConfigFragment } from '#simulation/design/config-link.ts';
import { completeSettings } from '#simulation/design/model-settings.ts';
import { listUnseenLosses } from '#simulation/design/unseen-losses.ts';
import { chooseSweepSize } from '#tests/support/sweep.ts';
import { allDesignModels, readDesignText, sampleOfferedSettings } from './configs.ts';

/** For each field, the answers from the riskiest to the safest for the data. `*` stands for every other answer. */
const orders: Readonly<Record<string, readonly string[]>> = {
  postgresql: [
    'failover: hand compared',
    'failover: hand furthest',
    'fencing: none fenced',
    'names: none *',
    'mode: off *',
    'ownNames: none any-1 any-2',
    'strict: false true',
    'count: 1 2',
    'synchronous: none legacy-1 any-1 any-2',
    'durability: preferred required',
    'failoverQuorum: false true',
    'watchdog: none active',
    'commit: off local remote_write on remote_apply',
    'cancelled: saved unknown',
    'emptyVolume: initdb refuses',
  ],
  redis: [
    'persistence: none rdb no everysec always',
    'wait: none wait-1 wait-2',
    'wait: none waitaof-0 waitaof-1 waitaof-2',
    'count: ignored checked',
    'min-replicas: 0 1 2',
    'down-after: shorter longer',
    'restart: automatic held',
    'empty-start: automatic refused',
  ],
  etcd: ['no-fsync: true false', 'repair: rejoin snapshot', 'repair: snapshot force', 'retry: plain guarded'],
  kafka: ['acks: 1 all', 'minInSync: 1 2 3', 'idempotence: false true', 'unclean: true false', 'flush: unset 1'],
  cassandra: ['strategy: simple topology', 'retry: yes no', 'write: ANY ONE QUORUM ALL', 'commitLog: periodic batch'],
  lock: [
    'service: redis consensus',
    'appendfsync: everysec always',
    'renewal: never background stops',
    'fencing: none checked',
    'outside: acts nothing',
  ],
  retry: ['key: none same', 'key: each same', 'saved: memory atomic', 'saved: after atomic', 'lifetime: 10 *'],
  outbox: ['publish: beforeCommit outbox', 'publish: afterCommit outbox', 'ids: never after atomic'],
};

/** The set-ups that differ by the next riskier answer to one field. */
function riskierThan(model: DesignModel, safer: SettingValues): readonly SettingValues[] {
  return (orders[model.id] ?? []).flatMap((order) => {
    const [id = '', ...values] = order.split(/:? /);
    const given = safer[id];
    if (given === undefined) return [];
    const value = values[values.indexOf(values.includes(given) ? given : '*') - 1];
    if (value === undefined) return [];
    const riskier = completeSettings(model, { ...safer, [id]: value });
    return riskier[id] === value && !model.refusal?.(riskier) ? [riskier] : [];
  });
}

const lossesOf = ({ questions }: DesignModel) => questions.filter(({ severity }) => severity === 'loss');
const linkOf = (model: DesignModel, settings: SettingValues): string =>
  toConfigFragment(model, { model: model.id, settings, ruledOut: [] });

const fewestOutside = (model: DesignModel, settings: SettingValues, question: string): number =>
  readDesignText(model).assumes?.[question]?.find(({ when = {} }) => matchesCondition(when, settings))?.fewestFaults ??
  Infinity;

/** The count that a warning names in words, if any. */
function countIn(text: string): number {
  if (/no fault|without any fault|by (itself|themselves)\.|planned restart of/.test(text)) return 0;
  return /\b(One partition|one (fault|crash|cut|(network )?partition|lost|power failure|failover|that hangs))/.test(
    text,
  )
    ? 1
    : Infinity;
}

const MOST_SET_UPS = chooseSweepSize(1000, Infinity);
const offered = allDesignModels.map((model) => ({
  id: model.id,
  model,
  all: sampleOfferedSettings(model, MOST_SET_UPS),
}));

test.each(offered)('the orders of $id name only answers that its form has', ({ id, all }) => {
  const unknown = (orders[id] ?? expect.fail(`${id} has no orders.`)).filter((order) => {
    const [field = '', ...values] = order.split(/:? /);
    return values.some((value) => value !== '*' && !all.some((settings) => settings[field] === value));
  });
  expect(unknown).toEqual([]);
});

test.each(offered)('a riskier answer about $id has no fewer and no milder warnings', ({ model, all }) => {
  const isCalmer = (riskier: SettingValues, safer: SettingValues): boolean =>
    listUnseenLosses(model.id, riskier).length < listUnseenLosses(model.id, safer).length ||
    lossesOf(model).some(({ id }) => fewestOutside(model, riskier, id) > fewestOutside(model, safer, id));
  const calmer = all.flatMap((safer) =>
    riskierThan(model, safer)
      .filter((riskier) => isCalmer(riskier, safer))
      .map((riskier) => `${linkOf(model, riskier)} is calmer than ${linkOf(model, safer)}`),
  );
  expect(calmer.slice(0, 3)).toEqual([]);
});

test.each([
  ['postgresql', { standbys: '0' }],
  ['redis', { replicas: '0' }],
  ['etcd', { members: '1' }],
])('a single server of %s is warned too', (id, wanted) => {
  const model = allDesignModels.find((each) => each.id === id) ?? expect.fail(`There is no model ${id}.`);
  expect(listUnseenLosses(id, completeSettings(model, wanted))).not.toEqual([]);
});

test.each(offered)('a headline of $id knows every count that its small print names', ({ model, all }) => {
  const assumptions = Object.values(readDesignText(model).assumes ?? {}).flat();
  expect(assumptions.filter(({ text, fewestFaults = Infinity }) => countIn(text) < fewestFaults)).toEqual([]);
  const unknown = all.filter((settings) => {
    const known = Math.min(...lossesOf(model).map(({ id }) => fewestOutside(model, settings, id)));
    return listUnseenLosses(model.id, settings).some((text) => countIn(text) < known);
  });
  expect(unknown.slice(0, 3)).toEqual([]);
});

test.each(offered)('a saved review of $id, which only has the link, names the same losses', ({ model, all }) => {
  const differing = all.filter((settings) => {
    const linked = Object.fromEntries(new URLSearchParams(linkOf(model, settings)));
    return listUnseenLosses(model.id, linked).join() !== listUnseenLosses(model.id, settings).join();
  });
  expect(differing.slice(0, 3)).toEqual([]);
});

test.each([
  ['postgresql', 'standbys=2&failover=compared&fencing=fenced&names=any-1-BC&cancelled=unknown&emptyVolume=refuses'],
  ['postgresql', 'standbys=2&failover=patroni&mode=on&strict=true&watchdog=active&cancelled=unknown'],
  ['postgresql', 'standbys=2&failover=cnpg&synchronous=any-1&failoverQuorum=true&cancelled=unknown'],
  ['redis', 'replicas=1&persistence=always&wait=wait-1&count=checked&min-replicas=1&restart=held'],
  ['etcd', 'repair=force&retry=guarded'],
  ['etcd', 'repair=snapshot'],
  ['kafka', 'replicas=3&minInSync=2&flush=1'],
  ['cassandra', 'replicas=3&write=QUORUM&commitLog=batch'],
  ['lock', 'service=consensus&renewal=stops&fencing=checked&outside=nothing'],
  ['retry', 'key=same'],
  ['outbox', 'publish=outbox&ids=atomic'],
])('%s with %s takes no fewer faults to lose data than with a riskier answer', (id, careful) => {
  const model = allDesignModels.find((each) => each.id === id) ?? expect.fail(`There is no model ${id}.`);
  const fewest = (settings: SettingValues): number => {
    const finder = createHarmFinder(model, { model: id, settings, ruledOut: ['lostZone'] });
    const asked = lossesOf(model).filter((question) => question.id in finder.searches);
    return Math.min(
      ...asked.map((question) => countFindingFaults(getEasiestFinding(computeAnswer(finder, question, 2)))),
    );
  };
  const safer = completeSettings(model, Object.fromEntries(new URLSearchParams(careful)));
  const count = fewest(safer);
  expect(riskierThan(model, safer)).not.toEqual([]);
  expect(riskierThan(model, safer).filter((riskier) => fewest(riskier) > count)).toEqual([]);
});
