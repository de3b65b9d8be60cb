import { expect, test } from 'vitest';
import { findAlternatives } from '#simulation/design/alternatives.ts';
import { computeDesignAnswers } from '#simulation/design/answers.ts';
import type { FaultKind } from '#simulation/design/faults.ts';
import type { SettingValues } from '#simulation/design/model.ts';
import { rankAnswers } from '#simulation/design/risks.ts';
import { completeSettings } from '#simulation/design/model-settings.ts';
import { faultListModel } from './fault-list-model.ts';

const setUpOf = (settings: SettingValues, ruledOut: FaultKind[] = []) => ({
  model: faultListModel.id,
  settings: completeSettings(faultListModel, settings),
  ruledOut,
});
const answersOf = (settings: SettingValues) => computeDesignAnswers(faultListModel, setUpOf(settings)).answers;

function helpOf(settings: SettingValues, changes: SettingValues[], ruledOut: FaultKind[] = []) {
  const setUp = setUpOf(settings, ruledOut);
  const rules = changes.map((set, index) => ({
    id: `${index}`,
    against: ['loss', 'outage'],
    cases: [{ when: {}, set }],
  }));
  return findAlternatives(faultListModel, setUp, computeDesignAnswers(faultListModel, setUp).answers, rules);
}
const offered = (...asked: Parameters<typeof helpOf>) => helpOf(...asked).map(({ changes }) => changes.join());

test('only a written change that helps is compared, in the order of the list whatever its risk', () => {
  const changes = [{ outage: 'never' }, { passing: 'never' }, { loss: 'crash A' }, { loss: 'never' }];
  expect(offered({ loss: 'crash A', outage: 'cut', passing: 'cut' }, changes)).toEqual(['0', '3']);
  expect(offered({ loss: 'crash A' }, [])).toEqual([]);
});

test.each([
  ['takes fewer faults', 'cut+cut', 'cut'],
  ['becomes possible', 'never', 'cut+cut+cut'],
  ['follows from a further kind of fault', 'crash A', 'crash A,cut'],
  ['follows from a lost zone', 'crash A', 'crash A,lostZone'],
  ['takes fewer faults beside a lost zone', 'cut+cut+cut', 'cut+cut+cut,lostZone+cut'],
])('a cure for an outage is withheld if the loss of data then %s', (_, before, after) => {
  expect(offered({ loss: before, outage: 'cut' }, [{ outage: 'never', loss: after }, { outage: 'never' }])).toEqual([
    '1',
  ]);
});

test('ruling out a kind of fault hides nothing that a change does to the data', () => {
  expect(offered({ outage: 'crash A' }, [{ outage: 'never', loss: 'cut' }], ['cut'])).toEqual([]);
});

test('a risk that takes many faults is compared too', () => {
  const cures = [{ loss: 'never' }, { outage: 'never' }];
  expect(offered({ loss: 'cut+cut', outage: 'cut+cut' }, cures)).toEqual(['0', '1']);
  expect(offered({ loss: 'cut+cut+cut', outage: 'cut' }, cures)).toEqual(['0', '1']);
});

test('a change helps if it takes away one of the faults that are enough, or the lost zone', () => {
  const scopes = (before: string, after: string) =>
    helpOf({ loss: before }, [{ loss: after }]).flatMap(({ gains }) => gains.map(({ scope }) => scope));
  expect(scopes('crash A,cut', 'crash A')).toEqual(['servers']);
  expect(scopes('crash A,lostZone', 'crash A')).toEqual(['zone']);
});

test('where a loss takes two faults, every pair is known, and a change helps if it takes one away', () => {
  const both = 'cut+cut,crash A+cut';
  expect(rankAnswers(answersOf({ loss: both }))[0]?.pairs).toEqual([
    ['crash', 'cut'],
    ['cut', 'cut'],
  ]);
  expect(offered({ loss: both }, [{ loss: 'cut+cut' }])).toEqual(['0']);
  expect(offered({ loss: 'cut+cut' }, [{ loss: both }])).toEqual([]);
});

test('the price names a server that becomes critical, although one crash was enough before', () => {
  const [help] = helpOf({ loss: 'cut', outage: 'crash A' }, [{ loss: 'never', outage: 'crash A,crash B' }]);
  expect(help?.setbacks).toMatchObject([{ criticalServers: ['B'] }]);
});

test('loss ranks before outages and passing effects, even if it takes more faults', () => {
  const answers = answersOf({ loss: 'cut+cut+cut', outage: 'cut', passing: 'cut' });
  expect(rankAnswers(answers).map(({ question }) => question.id)).toEqual(['loss', 'outage', 'passing']);
});
