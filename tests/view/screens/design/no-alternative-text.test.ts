import { expect, test } from 'vitest';
import type { DesignPage } from '#content/compiled.ts';
import type { DesignAdvice } from '#content/simulations/design.ts';
import { findAlternatives } from '#simulation/design/alternatives.ts';
import { computeDesignAnswers, type FindingId } from '#simulation/design/answers.ts';
import { findCombinations } from '#simulation/design/combinations.ts';
import type { DesignModel, SettingValues } from '#simulation/design/model.ts';
import { completeSettings } from '#simulation/design/model-settings.ts';
import { explainNoAlternative } from '#view/screens/design/no-alternative-text.ts';
import { faultListModel } from '#tests/simulation/design/fault-list-model.ts';

const outage: FindingId = { question: 'outage', scope: 'servers' };
const withTradeOff: DesignModel = {
  ...faultListModel,
  questions: faultListModel.questions.map((question) => ({ ...question, isTradeOff: question.id === 'outage' })),
};

/** The list has one change, which makes the settings `set`. */
function wordsFor(settings: SettingValues, set: SettingValues, model = faultListModel) {
  const advice: DesignAdvice[] = [
    { id: 'a', title: 'Hurry', against: ['outage'], cases: [{ when: {}, set }], why: '', price: '' },
  ];
  const page = { advice } as unknown as DesignPage;
  const setUp = { model: model.id, settings: completeSettings(model, settings), ruledOut: [] };
  const answers = computeDesignAnswers(model, setUp);
  const help = findAlternatives(model, setUp, answers.answers, advice);
  const combinations = findCombinations(model, setUp, answers.answers, advice, help);
  const report = { answers, singles: help, combinations, hasFailed: false };
  return explainNoAlternative(page, report, outage);
}

test('a change that endangers data is neither compared nor advised against, and other fields are named', () => {
  const finding = wordsFor({ outage: 'cut' }, { outage: 'never', loss: 'cut' });
  expect(finding).toMatch(
    /^No setting or placement on our list .* without making data easier to lose.*also depends on “outage”/,
  );
  expect(finding).not.toMatch(/recommend|Hurry/);
});

test('a trade-off says why it has no alternative', () => {
  expect(wordsFor({ outage: 'cut' }, { passing: 'cut' }, withTradeOff)).toContain('by risking acknowledged writes');
});
