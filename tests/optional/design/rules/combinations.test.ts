import { expect, test } from 'vitest';
import { findAlternatives } from '#optional/design/rules/alternatives.ts';
import type { ChangeRule } from '#optional/design/rules/change-rules.ts';
import { computeDesignAnswers } from '#optional/design/rules/answers.ts';
import { findCombinations } from '#optional/design/rules/combinations.ts';
import type { SettingCondition } from '#optional/design/rules/condition.ts';
import type { SettingValues } from '#optional/design/rules/model.ts';
import { completeSettings } from '#optional/design/rules/model-settings.ts';
import { faultListModel } from './fault-list-model.ts';

/**
 * Creates a rule that applies the settings in `set` if `when` matches. `against` lists the questions that it targets.
 */
const createRule = (id: string, when: SettingCondition, set: SettingValues, against = ['outage']): ChangeRule => ({
  id,
  against,
  cases: [{ when, set }],
});

function listCombinations(settings: SettingValues, ...rules: ChangeRule[]) {
  const config = { model: faultListModel.id, settings: completeSettings(faultListModel, settings), ruledOut: [] };
  const { answers } = computeDesignAnswers(faultListModel, config);
  const alternatives = findAlternatives(faultListModel, config, answers, rules);
  return findCombinations(faultListModel, config, answers, rules, alternatives).alternatives.map(
    ({ changes }) => changes,
  );
}

/** Neither of these rules fixes an outage alone: `cure` only applies once `prepare` has changed `passing`. */
const prepareRule = createRule('prepare', {}, { passing: 'cut+cut' }, ['passing']);
const cureRule = createRule('cure', { passing: ['cut+cut'] }, { outage: 'never' });

test('changes that only help together are combined without a needless extra, even if one targets another question', () => {
  const needlessRule = createRule('needless', {}, { loss: 'never' });
  expect(listCombinations({ outage: 'cut', loss: 'cut+cut+cut' }, needlessRule, cureRule, prepareRule)).toEqual([
    ['needless'],
    ['prepare', 'cure'],
  ]);
});

test('a finding gets a combination only if no single change helps, however many faults it takes', () => {
  expect(
    listCombinations({ outage: 'cut' }, prepareRule, cureRule, createRule('alone', {}, { outage: 'never' })),
  ).toEqual([]);
  expect(listCombinations({ outage: 'cut+cut' }, prepareRule, cureRule)).toEqual([['prepare', 'cure']]);
});

test('a fix that endangers data isn’t offered, unless another change removes that danger', () => {
  const riskyRule = createRule('risky', {}, { outage: 'never', loss: 'cut' });
  expect(listCombinations({ outage: 'cut' }, riskyRule)).toEqual([]);
  const guardRule = createRule('guard', { loss: ['cut'] }, { loss: 'never' }, ['loss']);
  expect(listCombinations({ outage: 'cut' }, riskyRule, guardRule)).toEqual([['risky', 'guard']]);
});
