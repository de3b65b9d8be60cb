import { expect, test } from 'vitest';
import { findAlternatives } from '#simulation/design/alternatives.ts';
import type { ChangeRule } from '#simulation/design/change-rules.ts';
import { computeDesignAnswers } from '#simulation/design/answers.ts';
import { findCombinations } from '#simulation/design/combinations.ts';
import type { SettingCondition } from '#simulation/design/condition.ts';
import type { SettingValues } from '#simulation/design/model.ts';
import { completeSettings } from '#simulation/design/model-settings.ts';
import { faultListModel } from './fault-list-model.ts';

const rule = (id: string, when: SettingCondition, set: SettingValues, against = ['outage']): ChangeRule => ({
  id,
  against,
  cases: [{ when, set }],
});

function combined(settings: SettingValues, ...rules: ChangeRule[]) {
  const setUp = { model: faultListModel.id, settings: completeSettings(faultListModel, settings), ruledOut: [] };
  const { answers } = computeDesignAnswers(faultListModel, setUp);
  const help = findAlternatives(faultListModel, setUp, answers, rules);
  return findCombinations(faultListModel, setUp, answers, rules, help).alternatives.map(({ changes }) => changes);
}

const prepare = rule('prepare', {}, { passing: 'cut+cut' }, ['passing']);
const cure = rule('cure', { passing: ['cut+cut'] }, { outage: 'never' });

test('changes that only help together are named without a needless one, even if one is meant for another question', () => {
  const needless = rule('needless', {}, { loss: 'never' });
  expect(combined({ outage: 'cut', loss: 'cut+cut+cut' }, needless, cure, prepare)).toEqual([
    ['needless'],
    ['prepare', 'cure'],
  ]);
});

test('a finding gets no combination if one change helps, but it gets one however many faults it takes', () => {
  expect(combined({ outage: 'cut' }, prepare, cure, rule('alone', {}, { outage: 'never' }))).toEqual([]);
  expect(combined({ outage: 'cut+cut' }, prepare, cure)).toEqual([['prepare', 'cure']]);
});

test('a cure that endangers data is withheld, unless a further change takes that danger away', () => {
  const risky = rule('risky', {}, { outage: 'never', loss: 'cut' });
  expect(combined({ outage: 'cut' }, risky)).toEqual([]);
  const guard = rule('guard', { loss: ['cut'] }, { loss: 'never' }, ['loss']);
  expect(combined({ outage: 'cut' }, risky, guard)).toEqual([['risky', 'guard']]);
});
