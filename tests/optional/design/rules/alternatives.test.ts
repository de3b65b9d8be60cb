import { expect, test } from 'vitest';
import { findAlternatives } from '#optional/design/rules/alternatives.ts';
import { computeDesignAnswers } from '#optional/design/rules/answers.ts';
import type { FaultKind } from '#optional/design/rules/faults.ts';
import type { SettingValues } from '#optional/design/rules/model.ts';
import { rankAnswers } from '#optional/design/rules/risks.ts';
import { completeSettings } from '#optional/design/rules/model-settings.ts';
import { faultListModel } from './fault-list-model.ts';

/**
 * In `faultListModel`, each setting lists the faults that cause one harm. For example, `loss: 'cut+cut,crash A'` means
 * that either two cuts or a crash of A lose data. `passing` is a temporary effect, and every setting defaults to
 * `never`.
 */
const buildConfig = (settings: SettingValues, ruledOut: FaultKind[] = []) => ({
  model: faultListModel.id,
  settings: completeSettings(faultListModel, settings),
  ruledOut,
});
const computeAnswers = (settings: SettingValues) => computeDesignAnswers(faultListModel, buildConfig(settings)).answers;

/** Turns each change into a rule, whose ID is the change's index, and returns the resulting alternatives. */
function findAlternativesFor(settings: SettingValues, changes: SettingValues[], ruledOut: FaultKind[] = []) {
  const config = buildConfig(settings, ruledOut);
  const rules = changes.map((set, index) => ({
    id: `${index}`,
    against: ['loss', 'outage'],
    cases: [{ when: {}, set }],
  }));
  return findAlternatives(faultListModel, config, computeDesignAnswers(faultListModel, config).answers, rules);
}
const listOfferedIds = (...args: Parameters<typeof findAlternativesFor>) =>
  findAlternativesFor(...args).map(({ changes }) => changes.join());

test('only listed changes that help are offered, in list order regardless of the risk', () => {
  const changes = [{ outage: 'never' }, { passing: 'never' }, { loss: 'crash A' }, { loss: 'never' }];
  expect(listOfferedIds({ loss: 'crash A', outage: 'cut', passing: 'cut' }, changes)).toEqual(['0', '3']);
  expect(listOfferedIds({ loss: 'crash A' }, [])).toEqual([]);
});

test.each([
  ['takes fewer faults', 'cut+cut', 'cut'],
  ['becomes possible', 'never', 'cut+cut+cut'],
  ['follows from a further kind of fault', 'crash A', 'crash A,cut'],
  ['follows from a lost zone', 'crash A', 'crash A,lostZone'],
  ['takes fewer faults beside a lost zone', 'cut+cut+cut', 'cut+cut+cut,lostZone+cut'],
])('a fix for an outage isn’t offered if data loss then %s', (_, before, after) => {
  expect(
    listOfferedIds({ loss: before, outage: 'cut' }, [{ outage: 'never', loss: after }, { outage: 'never' }]),
  ).toEqual(['1']);
});

test('a change that endangers data isn’t offered, even if the fault involved is ruled out', () => {
  expect(listOfferedIds({ outage: 'crash A' }, [{ outage: 'never', loss: 'cut' }], ['cut'])).toEqual([]);
});

test('a change is offered even for a risk that takes several faults', () => {
  const fixes = [{ loss: 'never' }, { outage: 'never' }];
  expect(listOfferedIds({ loss: 'cut+cut', outage: 'cut+cut' }, fixes)).toEqual(['0', '1']);
  expect(listOfferedIds({ loss: 'cut+cut+cut', outage: 'cut' }, fixes)).toEqual(['0', '1']);
});

test('a change helps if it removes one of the single faults that cause a harm, including a lost zone', () => {
  const listGainScopes = (before: string, after: string) =>
    findAlternativesFor({ loss: before }, [{ loss: after }]).flatMap(({ gains }) => gains.map(({ scope }) => scope));
  expect(listGainScopes('crash A,cut', 'crash A')).toEqual(['servers']);
  expect(listGainScopes('crash A,lostZone', 'crash A')).toEqual(['zone']);
});

test('if a loss takes two faults, every pair is listed, and a change helps if it removes a pair', () => {
  const twoPairs = 'cut+cut,crash A+cut';
  expect(rankAnswers(computeAnswers({ loss: twoPairs }))[0]?.pairs).toEqual([
    ['crash', 'cut'],
    ['cut', 'cut'],
  ]);
  expect(listOfferedIds({ loss: twoPairs }, [{ loss: 'cut+cut' }])).toEqual(['0']);
  expect(listOfferedIds({ loss: 'cut+cut' }, [{ loss: twoPairs }])).toEqual([]);
});

test('a setback names a server that becomes critical, even if one crash was already enough', () => {
  const [alternative] = findAlternativesFor({ loss: 'cut', outage: 'crash A' }, [
    { loss: 'never', outage: 'crash A,crash B' },
  ]);
  expect(alternative?.setbacks).toMatchObject([{ criticalServers: ['B'] }]);
});

test('data loss ranks above outages and temporary effects, even if it takes more faults', () => {
  const answers = computeAnswers({ loss: 'cut+cut+cut', outage: 'cut', passing: 'cut' });
  expect(rankAnswers(answers).map(({ question }) => question.id)).toEqual(['loss', 'outage', 'passing']);
});
