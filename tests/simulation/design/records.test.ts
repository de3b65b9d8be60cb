import { expect, test } from 'vitest';
import { countFaultsInReplay, predictCounterexample } from '#authoring/field/designs/prediction.ts';
import { completeSettings } from '#simulation/design/model-settings.ts';
import { recordedRuns } from '../../support/records.ts';
import { allDesignModels } from './configs.ts';

const modelOf = (wanted: string) =>
  allDesignModels.find(({ id }) => id === wanted) ?? expect.fail(`There is no model ${wanted}.`);

/** The records whose run the model still allows, although its search now finds another one first. */
const overtaken: string[] = [];

const played = recordedRuns.flatMap(({ id, design }) => (design ? [{ id, design }] : []));

test.each(played)('the model still predicts what real servers showed in $id', ({ id, design }) => {
  const model = modelOf(design.model);
  const { question, moves } = design;
  const settings = completeSettings(model, design.settings);
  const change = completeSettings(model, design.change);
  expect(settings, 'The form no longer offers the set-up that was played.').toMatchObject(design.settings);
  expect(change, 'The form no longer offers the change that was played.').toMatchObject(design.change);

  const faults = countFaultsInReplay(model, settings, question, moves);
  expect(faults, 'The model denies a harm that real servers showed.').not.toBeNull();
  expect(countFaultsInReplay(model, change, question, moves), 'The change no longer prevents that run.').toBeNull();

  const ruledOut = model.faults.filter((kind) => design.ruledOut.includes(kind));
  const finding = predictCounterexample(model, { ...design, settings, ruledOut });
  expect(finding.faults.length).toBeLessThanOrEqual(faults ?? 0);
  const isSameRun = finding.steps.map(({ move }) => JSON.stringify(move)).join() === moves.join();
  expect(isSameRun, 'If the search is right to find another run, list the record as overtaken.').toBe(
    !overtaken.includes(id),
  );
});

test('a record quotes a changed setting as the form labels it', () => {
  const quotes = recordedRuns.flatMap(({ design, facts }) => {
    if (!design) return [];
    const labels = modelOf(design.model).settings.flatMap(({ label, choices }) =>
      choices(design.change).map((choice) => `“${label}: ${choice.label}”`),
    );
    return facts.flatMap(({ text }) => text.match(/“.*?”/g) ?? []).map((quote) => ({ quote, labels }));
  });
  expect(quotes).not.toEqual([]);
  for (const { quote, labels } of quotes) expect(labels).toContain(quote);
});
