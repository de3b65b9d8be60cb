import { expect, test } from 'vitest';
import { countFaultsInReplay, predictCounterexample } from '#authoring/real-servers/designs/prediction.ts';
import { completeSettings } from '#optional/design/rules/model-settings.ts';
import { recordedRuns } from '#tests/support/records.ts';
import { allDesignModels } from './configs.ts';

const getModel = (modelId: string) =>
  allDesignModels.find(({ id }) => id === modelId) ?? expect.fail(`There is no model ${modelId}.`);

/** The IDs of records whose run is still possible in the model, although the search now finds a different run first. */
const overtaken: string[] = [];

const designRecords = recordedRuns.flatMap(({ id, design }) => (design ? [{ id, design }] : []));

test.each(designRecords)('the model still predicts what real servers showed in $id', ({ id, design }) => {
  const model = getModel(design.model);
  const { question, moves } = design;
  const settings = completeSettings(model, design.settings);
  const changedSettings = completeSettings(model, design.change);
  expect(settings, 'The form no longer offers the set-up that was played.').toMatchObject(design.settings);
  expect(changedSettings, 'The form no longer offers the change that was played.').toMatchObject(design.change);

  const faultCount = countFaultsInReplay(model, settings, question, moves);
  expect(faultCount, 'The model denies a harm that real servers showed.').not.toBeNull();
  expect(
    countFaultsInReplay(model, changedSettings, question, moves),
    'The change no longer prevents that run.',
  ).toBeNull();

  const ruledOut = model.faults.filter((kind) => design.ruledOut.includes(kind));
  const finding = predictCounterexample(model, { ...design, settings, ruledOut });
  expect(finding.faults.length).toBeLessThanOrEqual(faultCount ?? 0);
  const isSameRun = finding.steps.map(({ move }) => JSON.stringify(move)).join() === moves.join();
  expect(isSameRun, 'If the search is right to find another run, list the record as overtaken.').toBe(
    !overtaken.includes(id),
  );
});

test('a record quotes a changed setting with the form’s own labels', () => {
  const quotes = recordedRuns.flatMap(({ design, facts }) => {
    if (!design) return [];
    const labels = getModel(design.model).settings.flatMap(({ label, choices }) =>
      choices(design.change).map((choice) => `“${label}: ${choice.label}”`),
    );
    return facts.flatMap(({ text }) => text.match(/“.*?”/g) ?? []).map((quote) => ({ quote, labels }));
  });
  expect(quotes).not.toEqual([]);
  for (const { quote, labels } of quotes) expect(labels).toContain(quote);
});
