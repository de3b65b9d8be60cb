import { expect, test } from 'vitest';
import type { DesignPage } from '#content/compiled.ts';
import type { Assumption } from '#content/simulations/design.ts';
import { computeDesignAnswers } from '#simulation/design/answers.ts';
import type { SettingValues, DesignConfig } from '#simulation/design/model.ts';
import { completeSettings } from '#simulation/design/model-settings.ts';
import { redisModel } from '#simulation/design/models/redis/model.ts';
import { SEARCH_SCOPE_NOTE } from '#view/screens/design/finding-text.ts';
import {
  formatVerdictDetails,
  formatVerdictSummary,
  buildVerdictText,
  type VerdictText,
} from '#view/screens/design/verdict-text.ts';
import { faultListModel } from '#tests/simulation/design/fault-list-model.ts';

interface Case {
  readonly harms?: SettingValues;
  readonly assumes?: Record<string, Assumption[]>;
  readonly setUp?: Partial<DesignConfig>;
  readonly isTradeOff?: boolean;
}

const disks = { text: 'Disks can lie.', asLongAs: 'disks don’t lie' };
const usual: Case['assumes'] = { loss: [disks], passing: [{ text: '', fewestFaults: 0 }] };

function wordsFor({ harms, assumes = usual, setUp, isTradeOff = false }: Case): VerdictText {
  const model = {
    ...faultListModel,
    questions: faultListModel.questions.map((question) => ({ ...question, isTradeOff })),
  };
  const searched = { model: model.id, settings: completeSettings(model, harms), ruledOut: [] };
  return buildVerdictText(
    { assumes } as DesignPage,
    { ...searched, ...setUp },
    computeDesignAnswers(model, searched).answers,
  );
}

test.each<[string, VerdictText['tone'], Case, string]>([
  ['a loss that takes two faults', 'indigo', { harms: { loss: 'cut+cut' } }, 'only as long as disks don’t lie.'],
  ['a trade-off', 'indigo', { harms: { outage: 'cut' }, isTradeOff: true }, 'outage, which is the price of'],
  ['an avoidable outage', 'amber', { harms: { outage: 'cut' } }, 'One network partition can cause the outage.'],
  [
    'a loss outside the model',
    'amber',
    { assumes: { loss: [{ ...disks, fewestFaults: 1 }] } },
    'one fault can be enough',
  ],
  ['an unseen loss', 'amber', { setUp: { model: 'etcd', settings: { repair: 'force' } } }, 'the model can’t see'],
  ['a course without counts', 'amber', { assumes: { loss: [{ text: disks.text }] } }, disks.text],
  ['a course without assumptions', 'amber', { assumes: {} }, 'only within the limits of this model'],
  ['excluded faults', 'grey', { setUp: { ruledOut: ['crash'] } }, 'You excluded a crash'],
])('good news with %s is %s, and never comes alone', (_name, tone, given, caveat) => {
  const words = wordsFor(given);
  expect(words.tone).toBe(tone);
  expect(words.headline).toMatch(/he search found no single fault that can cause the loss\.$/);
  for (const text of [caveat, SEARCH_SCOPE_NOTE]) expect(formatVerdictDetails(words)).toContain(text);
  expect(formatVerdictSummary(words)).not.toBe(words.headline);
});

test('an outage isn’t excused as a trade-off if one fault loses data anyway', () => {
  expect(wordsFor({ harms: { loss: 'cut', outage: 'cut' }, isTradeOff: true })).toMatchObject({
    tone: 'red',
    headline: 'One network partition can cause the loss.',
    otherHarms: 'One network partition can cause the outage.',
  });
});

test('a headline about a rare fault doesn’t hide that a crash loses data too', () => {
  const setUp = { model: 'redis', settings: completeSettings(redisModel), ruledOut: [] };
  const { headline, otherHarms } = buildVerdictText(
    {} as DesignPage,
    setUp,
    computeDesignAnswers(redisModel, setUp).answers,
  );
  expect([headline, otherHarms].join(' ')).toMatch(/^One lost disk can lose .*\. One crash can lose /);
});
