import { expect, test } from 'vitest';
import { markupToPlainText } from '#content/text/markup.ts';
import { applyChangeRule } from '#optional/design/rules/change-rules.ts';
import { matchesCondition } from '#optional/design/rules/condition.ts';
import type { SettingValues } from '#optional/design/rules/model.ts';
import { completeSettings } from '#optional/design/rules/model-settings.ts';
import { listUnseenLosses } from '#optional/design/rules/unseen-losses.ts';
import { allDesignModels, listOfferedSettings, readDesignText } from './configs.ts';

test.each(allDesignModels)('every field of $id says how to read its value from a live system', (model) => {
  expect(Object.keys(readDesignText(model).lookUp ?? {}).toSorted()).toEqual(
    model.settings.map(({ id }) => id).toSorted(),
  );
});

test.each(allDesignModels)(
  'each assumption under a fault count of $id is a single sentence that’s short enough to fit',
  (model) => {
    const texts = Object.values(readDesignText(model).assumes ?? {}).flatMap((assumptionList) =>
      assumptionList.map(({ text }) => markupToPlainText(text)),
    );
    expect(texts.length).toBeGreaterThanOrEqual(model.questions.length);
    // Look for texts with more than 28 words, or with a second sentence.
    expect(texts.filter((text) => text.split(' ').length > 28 || /[.?!] [A-Z]/.test(text))).toEqual([]);
  },
);

test.each(allDesignModels)(
  'an assumption of $id that mentions fewer faults says that the scenario is outside the model',
  (model) => {
    const texts = Object.values(readDesignText(model).assumes ?? {}).flatMap((assumptionList) =>
      assumptionList.map(({ text }) => text),
    );
    const fewerFaultTexts = texts.filter((text) =>
      /no fault|without any fault|One (crash|fault|lost disk|network partition) (is enough|can be enough|can lose)/i.test(
        text,
      ),
    );
    expect(
      fewerFaultTexts.filter((text) => !/^(Outside the model, |This (assumes|covers|counts) )/.test(text)),
    ).toEqual([]);
  },
);

test.each(allDesignModels)('every case in the advice for $id applies to some configuration', (model) => {
  const allSettings = listOfferedSettings(model);
  const advice = readDesignText(model).advice ?? [];
  expect(advice).not.toEqual([]);
  const unusedCases = advice.flatMap((rule) =>
    rule.cases.flatMap((ruleCase, index) => {
      const isUsed = (settings: SettingValues) =>
        rule.cases.find(({ when }) => matchesCondition(when, settings)) === ruleCase &&
        applyChangeRule(model, settings, rule) !== null;
      return allSettings.some(isUsed) ? [] : `${rule.id}, case ${index}`;
    }),
  );
  expect(unusedCases).toEqual([]);
});

test.each(allDesignModels)('the form for $id starts with all servers in one zone', (model) => {
  expect(completeSettings(model)['zones'] ?? '').not.toContain('+');
});

test.each<[string, string, SettingValues, RegExp]>([
  ['kafka', 'lostWrite', { replicas: '3', acks: 'all' }, /power failure.*maintenance.*delivery report/],
  ['postgresql', 'lostWrite', { cancelled: 'saved' }, /cancel.*synchronous_commit.*forces the promotion/],
  ['postgresql', 'lostWrite', { cancelled: 'unknown' }, /synchronous_commit.*forces the promotion/],
  ['cassandra', 'lostWrite', { replicas: '3' }, /repairs/],
  ['etcd', 'lostWrite', { members: '3' }, /share storage/],
  ['lock', 'lostWrite', { fencing: 'checked' }, /every write.*any read.*backup.*on reads too/],
  ['retry', 'doneTwice', { key: 'same' }, /expired/],
  ['kafka', 'lostWrite', { replicas: '3', acks: 'all', minInSync: '1' }, /min\.insync\.replicas=1/],
])('no special case of %s hides a general condition for %s with %o', (id, question, requiredSettings, pattern) => {
  const model = allDesignModels.find((candidate) => candidate.id === id)!;
  const matchingSettings = listOfferedSettings(model).filter((settings) =>
    Object.keys(requiredSettings).every((key) => settings[key] === requiredSettings[key]),
  );
  const assumptions = readDesignText(model).assumes![question]!;
  const displayedAssumptions = new Set(
    matchingSettings.map((settings) => assumptions.find(({ when = {} }) => matchesCondition(when, settings))!),
  );
  expect(displayedAssumptions.size).toBeGreaterThan(0);
  for (const { asLongAs } of displayedAssumptions) {
    expect([asLongAs, ...listUnseenLosses(id, requiredSettings)].join(' ')).toMatch(pattern);
  }
});

test('keys that don’t outlive the last retry come with a warning', () => {
  const settingsWithKey = listOfferedSettings(allDesignModels.find(({ id }) => id === 'retry')!).filter(
    ({ key }) => key === 'same',
  );
  const settingsWithWarning = settingsWithKey.filter((settings) => listUnseenLosses('retry', settings).length > 0);
  expect(settingsWithWarning).not.toEqual([]);
  expect(settingsWithWarning).toEqual(
    settingsWithKey.filter(({ lifetime, lastRetry }) => Number(lifetime) <= Number(lastRetry)),
  );
});
