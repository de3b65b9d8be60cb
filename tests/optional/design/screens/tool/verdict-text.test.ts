import { expect, test } from 'vitest';
import type { DesignPage } from '#content/compiled.ts';
import type { Assumption } from '#content/simulations/design.ts';
import { computeDesignAnswers } from '#optional/design/rules/answers.ts';
import type { SettingValues, DesignConfig } from '#optional/design/rules/model.ts';
import { completeSettings } from '#optional/design/rules/model-settings.ts';
import { redisModel } from '#optional/design/rules/models/redis/model.ts';
import { SEARCH_SCOPE_NOTE } from '#optional/design/screens/tool/finding-text.ts';
import {
  formatVerdictDetails,
  formatVerdictSummary,
  buildVerdictText,
  type VerdictText,
} from '#optional/design/screens/tool/verdict-text.ts';
import { faultListModel } from '#tests/optional/design/rules/fault-list-model.ts';

interface VerdictCase {
  /** The faults that cause each harm, in the format of `faultListModel`'s settings. */
  readonly harms?: SettingValues;
  /** The page's assumptions, by question ID. */
  readonly assumes?: Record<string, Assumption[]>;
  /** Overrides for the configuration that's described. They don't affect the search. */
  readonly setUp?: Partial<DesignConfig>;
  readonly isTradeOff?: boolean;
}

const diskAssumption = { text: 'Disks can lie.', asLongAs: 'disks don’t lie' };
const defaultAssumptions: VerdictCase['assumes'] = { loss: [diskAssumption], passing: [{ text: '', fewestFaults: 0 }] };

function buildVerdict({ harms, assumes = defaultAssumptions, setUp, isTradeOff = false }: VerdictCase): VerdictText {
  const model = {
    ...faultListModel,
    questions: faultListModel.questions.map((question) => ({ ...question, isTradeOff })),
  };
  const searchedConfig = { model: model.id, settings: completeSettings(model, harms), ruledOut: [] };
  return buildVerdictText(
    { assumes } as DesignPage,
    { ...searchedConfig, ...setUp },
    computeDesignAnswers(model, searchedConfig).answers,
  );
}

// Columns: the case's name, the verdict's tone, its inputs, and the caveat that its details must contain.
test.each<[string, VerdictText['tone'], VerdictCase, string]>([
  ['a loss that takes two faults', 'indigo', { harms: { loss: 'cut+cut' } }, 'only as long as disks don’t lie.'],
  ['a trade-off', 'indigo', { harms: { outage: 'cut' }, isTradeOff: true }, 'outage, which is the price of'],
  ['an avoidable outage', 'amber', { harms: { outage: 'cut' } }, 'One network partition can cause the outage.'],
  [
    'a loss outside the model',
    'amber',
    { assumes: { loss: [{ ...diskAssumption, fewestFaults: 1 }] } },
    'one fault can be enough',
  ],
  ['an unseen loss', 'amber', { setUp: { model: 'etcd', settings: { repair: 'force' } } }, 'the model can’t see'],
  ['a course without counts', 'amber', { assumes: { loss: [{ text: diskAssumption.text }] } }, diskAssumption.text],
  ['a course without assumptions', 'amber', { assumes: {} }, 'only within the limits of this model'],
  ['excluded faults', 'grey', { setUp: { ruledOut: ['crash'] } }, 'You excluded a crash'],
])('a reassuring verdict with %s is %s, and always has a caveat', (_name, tone, verdictCase, caveat) => {
  const verdict = buildVerdict(verdictCase);
  expect(verdict.tone).toBe(tone);
  expect(verdict.headline).toMatch(/no single fault.*the loss\.$/);
  for (const text of [caveat, SEARCH_SCOPE_NOTE]) expect(formatVerdictDetails(verdict)).toContain(text);
  expect(formatVerdictSummary(verdict)).not.toBe(verdict.headline);
});

test('an outage isn’t excused as a trade-off if one fault loses data anyway', () => {
  expect(buildVerdict({ harms: { loss: 'cut', outage: 'cut' }, isTradeOff: true })).toMatchObject({
    tone: 'red',
    headline: 'One network partition can cause the loss.',
    otherHarms: 'One network partition can cause the outage.',
  });
});

test('a headline about a rare fault doesn’t hide that a crash loses data too', () => {
  const config = { model: 'redis', settings: completeSettings(redisModel), ruledOut: [] };
  const { headline, otherHarms } = buildVerdictText(
    {} as DesignPage,
    config,
    computeDesignAnswers(redisModel, config).answers,
  );
  expect([headline, otherHarms].join(' ')).toMatch(/^One lost disk can lose .*\. One crash can lose /);
});
