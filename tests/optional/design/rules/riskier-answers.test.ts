/** Choosing a riskier answer in the form must never produce a more reassuring verdict. */
import { expect, test } from 'vitest';
import { computeAnswer } from '#optional/design/rules/answers.ts';
import { matchesCondition } from '#optional/design/rules/condition.ts';
import { createHarmFinder } from '#optional/design/rules/harm-finder.ts';
import type { DesignModel, SettingValues } from '#optional/design/rules/model.ts';
import { countFindingFaults, getEasiestFinding } from '#optional/design/rules/risks.ts';
import { toConfigFragment } from '#optional/design/rules/config-link.ts';
import { completeSettings } from '#optional/design/rules/model-settings.ts';
import { listUnseenLosses } from '#optional/design/rules/unseen-losses.ts';
import { chooseSweepSize } from '#tests/support/sweep.ts';
import { allDesignModels, readDesignText, sampleOfferedSettings } from './configs.ts';

/** Each string lists a field's answers, from the riskiest to the safest for the data. `*` matches any other answer. */
const riskOrdersByModel: Readonly<Record<string, readonly string[]>> = {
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

/** Lists the configurations in which one field is changed to its next riskier answer. */
function listRiskierSettings(model: DesignModel, saferSettings: SettingValues): readonly SettingValues[] {
  return (riskOrdersByModel[model.id] ?? []).flatMap((order) => {
    const [id = '', ...values] = order.split(/:? /);
    const currentValue = saferSettings[id];
    if (currentValue === undefined) return [];
    const riskierValue = values[values.indexOf(values.includes(currentValue) ? currentValue : '*') - 1];
    if (riskierValue === undefined) return [];
    const riskierSettings = completeSettings(model, { ...saferSettings, [id]: riskierValue });
    return riskierSettings[id] === riskierValue && !model.refusal?.(riskierSettings) ? [riskierSettings] : [];
  });
}

const listLossQuestions = ({ questions }: DesignModel) => questions.filter(({ severity }) => severity === 'loss');
const buildFragment = (model: DesignModel, settings: SettingValues): string =>
  toConfigFragment(model, { model: model.id, settings, ruledOut: [] });

/** Returns the fewest faults that cause the harm outside the model, according to the assumption that applies. */
const getMinFaultsOutsideModel = (model: DesignModel, settings: SettingValues, question: string): number =>
  readDesignText(model).assumes?.[question]?.find(({ when = {} }) => matchesCondition(when, settings))?.fewestFaults ??
  Infinity;

/** Returns the number of faults that a warning's text says is enough: 0, 1, or `Infinity` if it says neither. */
function parseFaultCount(text: string): number {
  if (/no fault|without any fault|by (itself|themselves)\.|planned restart of/.test(text)) return 0;
  return /\b(One partition|one (fault|crash|cut|(network )?partition|lost|power failure|failover|that hangs))/.test(
    text,
  )
    ? 1
    : Infinity;
}

const MAX_CONFIGS = chooseSweepSize(1000, Infinity);
const modelSamples = allDesignModels.map((model) => ({
  id: model.id,
  model,
  sampledSettings: sampleOfferedSettings(model, MAX_CONFIGS),
}));

test.each(modelSamples)('the risk orders for $id only name answers that its form offers', ({ id, sampledSettings }) => {
  const invalidOrders = (riskOrdersByModel[id] ?? expect.fail(`${id} has no orders.`)).filter((order) => {
    const [field = '', ...values] = order.split(/:? /);
    return values.some((value) => value !== '*' && !sampledSettings.some((settings) => settings[field] === value));
  });
  expect(invalidOrders).toEqual([]);
});

test.each(modelSamples)(
  'a riskier answer for $id never gets fewer or milder warnings',
  ({ model, sampledSettings }) => {
    const looksSafer = (riskierSettings: SettingValues, saferSettings: SettingValues): boolean =>
      listUnseenLosses(model.id, riskierSettings).length < listUnseenLosses(model.id, saferSettings).length ||
      listLossQuestions(model).some(
        ({ id }) =>
          getMinFaultsOutsideModel(model, riskierSettings, id) > getMinFaultsOutsideModel(model, saferSettings, id),
      );
    const violations = sampledSettings.flatMap((saferSettings) =>
      listRiskierSettings(model, saferSettings)
        .filter((riskierSettings) => looksSafer(riskierSettings, saferSettings))
        .map(
          (riskierSettings) =>
            `${buildFragment(model, riskierSettings)} is calmer than ${buildFragment(model, saferSettings)}`,
        ),
    );
    expect(violations.slice(0, 3)).toEqual([]);
  },
);

test.each([
  ['postgresql', { standbys: '0' }],
  ['redis', { replicas: '0' }],
  ['etcd', { members: '1' }],
])('a single %s server gets a warning too', (id, overrides) => {
  const model = allDesignModels.find((candidate) => candidate.id === id) ?? expect.fail(`There is no model ${id}.`);
  expect(listUnseenLosses(id, completeSettings(model, overrides))).not.toEqual([]);
});

test.each(modelSamples)(
  'the headline for $id accounts for every fault count mentioned in the small print',
  ({ model, sampledSettings }) => {
    const assumptions = Object.values(readDesignText(model).assumes ?? {}).flat();
    expect(assumptions.filter(({ text, fewestFaults = Infinity }) => parseFaultCount(text) < fewestFaults)).toEqual([]);
    const violations = sampledSettings.filter((settings) => {
      const headlineFaultCount = Math.min(
        ...listLossQuestions(model).map(({ id }) => getMinFaultsOutsideModel(model, settings, id)),
      );
      return listUnseenLosses(model.id, settings).some((text) => parseFaultCount(text) < headlineFaultCount);
    });
    expect(violations.slice(0, 3)).toEqual([]);
  },
);

test.each(modelSamples)(
  'a saved review of $id, which only stores the link, lists the same losses',
  ({ model, sampledSettings }) => {
    const mismatches = sampledSettings.filter((settings) => {
      const linkSettings = Object.fromEntries(new URLSearchParams(buildFragment(model, settings)));
      return listUnseenLosses(model.id, linkSettings).join() !== listUnseenLosses(model.id, settings).join();
    });
    expect(mismatches.slice(0, 3)).toEqual([]);
  },
);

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
])('%s with %s takes at least as many faults to lose data as with a riskier answer', (id, safeFragment) => {
  const model = allDesignModels.find((candidate) => candidate.id === id) ?? expect.fail(`There is no model ${id}.`);
  const countFaultsToLoseData = (settings: SettingValues): number => {
    const finder = createHarmFinder(model, { model: id, settings, ruledOut: ['lostZone'] });
    const lossQuestions = listLossQuestions(model).filter((question) => question.id in finder.searches);
    return Math.min(
      // The search stops at two faults.
      ...lossQuestions.map((question) => countFindingFaults(getEasiestFinding(computeAnswer(finder, question, 2)))),
    );
  };
  const saferSettings = completeSettings(model, Object.fromEntries(new URLSearchParams(safeFragment)));
  const saferFaultCount = countFaultsToLoseData(saferSettings);
  expect(listRiskierSettings(model, saferSettings)).not.toEqual([]);
  expect(
    listRiskierSettings(model, saferSettings).filter(
      (riskierSettings) => countFaultsToLoseData(riskierSettings) > saferFaultCount,
    ),
  ).toEqual([]);
});
