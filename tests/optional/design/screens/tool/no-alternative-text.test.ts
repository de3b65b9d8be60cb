import { expect, test } from 'vitest';
import type { DesignPage } from '#content/compiled.ts';
import type { DesignAdvice } from '#content/simulations/design.ts';
import { findAlternatives } from '#optional/design/rules/alternatives.ts';
import { computeDesignAnswers, type FindingId } from '#optional/design/rules/answers.ts';
import { findCombinations } from '#optional/design/rules/combinations.ts';
import type { DesignModel, SettingValues } from '#optional/design/rules/model.ts';
import { completeSettings } from '#optional/design/rules/model-settings.ts';
import { explainNoAlternative } from '#optional/design/screens/tool/no-alternative-text.ts';
import { faultListModel } from '#tests/optional/design/rules/fault-list-model.ts';

const outageId: FindingId = { question: 'outage', scope: 'servers' };
const tradeOffModel: DesignModel = {
  ...faultListModel,
  questions: faultListModel.questions.map((question) => ({ ...question, isTradeOff: question.id === 'outage' })),
};

/** Returns the explanation of why the outage has no alternative, when the only advice is to apply `changedSettings`. */
function buildExplanation(settings: SettingValues, changedSettings: SettingValues, model = faultListModel) {
  const advice: DesignAdvice[] = [
    { id: 'a', title: 'Hurry', against: ['outage'], cases: [{ when: {}, set: changedSettings }], why: '', price: '' },
  ];
  const page = { advice } as unknown as DesignPage;
  const config = { model: model.id, settings: completeSettings(model, settings), ruledOut: [] };
  const answers = computeDesignAnswers(model, config);
  const alternatives = findAlternatives(model, config, answers.answers, advice);
  const combinations = findCombinations(model, config, answers.answers, advice, alternatives);
  const report = { answers, singles: alternatives, combinations, hasFailed: false };
  return explainNoAlternative(page, report, outageId);
}

test('a change that risks data is neither compared nor advised against, and other relevant fields are named', () => {
  const explanation = buildExplanation({ outage: 'cut' }, { outage: 'never', loss: 'cut' });
  expect(explanation).toMatch(
    /^No setting or placement on our list .* without making data easier to lose.*also depends on “outage”/,
  );
  expect(explanation).not.toMatch(/recommend|Hurry/);
});

test('a trade-off says why it has no alternative', () => {
  expect(buildExplanation({ outage: 'cut' }, { passing: 'cut' }, tradeOffModel)).toContain(
    'by risking acknowledged writes',
  );
});
