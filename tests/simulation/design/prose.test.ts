import { expect, test } from 'vitest';
import { markupToPlainText } from '#content/text/markup.ts';
import { applyChangeRule } from '#simulation/design/change-rules.ts';
import { matchesCondition } from '#simulation/design/condition.ts';
import type { SettingValues } from '#simulation/design/model.ts';
import { completeSettings } from '#simulation/design/model-settings.ts';
import { listUnseenLosses } from '#simulation/design/unseen-losses.ts';
import { allDesignModels, listOfferedSettings, readDesignText } from './configs.ts';

test.each(allDesignModels)('every field of $id says how to read its value from a live system', (model) => {
  expect(Object.keys(readDesignText(model).lookUp ?? {}).toSorted()).toEqual(
    model.settings.map(({ id }) => id).toSorted(),
  );
});

test.each(allDesignModels)('what could lower a count of $id is one sentence that fits under it', (model) => {
  const texts = Object.values(readDesignText(model).assumes ?? {}).flatMap((list) =>
    list.map(({ text }) => markupToPlainText(text)),
  );
  expect(texts.length).toBeGreaterThanOrEqual(model.questions.length);
  expect(texts.filter((text) => text.split(' ').length > 28 || /[.?!] [A-Z]/.test(text))).toEqual([]);
});

test.each(allDesignModels)(
  'a sentence under a count of $id that needs fewer faults says that it is outside the model',
  (model) => {
    const texts = Object.values(readDesignText(model).assumes ?? {}).flatMap((list) => list.map(({ text }) => text));
    const lower = texts.filter((text) =>
      /no fault|without any fault|One (crash|fault|lost disk|network partition) (is enough|can be enough|can lose)/i.test(
        text,
      ),
    );
    expect(lower.filter((text) => !/^(Outside the model, |This (assumes|covers|counts) )/.test(text))).toEqual([]);
  },
);

test.each(allDesignModels)('every case of the advice for $id applies to some set-up', (model) => {
  const all = listOfferedSettings(model);
  const advice = readDesignText(model).advice ?? [];
  expect(advice).not.toEqual([]);
  const unused = advice.flatMap((one) =>
    one.cases.flatMap((each, index) => {
      const isUsed = (settings: SettingValues) =>
        one.cases.find(({ when }) => matchesCondition(when, settings)) === each &&
        applyChangeRule(model, settings, one) !== null;
      return all.some(isUsed) ? [] : `${one.id}, case ${index}`;
    }),
  );
  expect(unused).toEqual([]);
});

test.each(allDesignModels)('the form of $id starts with all servers in one zone', (model) => {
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
])('no special case of %s hides a general condition for %s with %o', (id, question, wanted, words) => {
  const model = allDesignModels.find((each) => each.id === id)!;
  const matching = listOfferedSettings(model).filter((settings) =>
    Object.keys(wanted).every((key) => settings[key] === wanted[key]),
  );
  const assumptions = readDesignText(model).assumes![question]!;
  const shown = new Set(
    matching.map((settings) => assumptions.find(({ when = {} }) => matchesCondition(when, settings))!),
  );
  expect(shown.size).toBeGreaterThan(0);
  for (const { asLongAs } of shown) expect([asLongAs, ...listUnseenLosses(id, wanted)].join(' ')).toMatch(words);
});

test('keys that don’t outlive the last retry come with a warning', () => {
  const withKey = listOfferedSettings(allDesignModels.find(({ id }) => id === 'retry')!).filter(
    ({ key }) => key === 'same',
  );
  const warned = withKey.filter((settings) => listUnseenLosses('retry', settings).length > 0);
  expect(warned).not.toEqual([]);
  expect(warned).toEqual(withKey.filter(({ lifetime, lastRetry }) => Number(lifetime) <= Number(lastRetry)));
});
