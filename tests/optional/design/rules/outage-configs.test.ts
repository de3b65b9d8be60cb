import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { outage } from '#content/outages/outage.ts';
import { computeDesignAnswers } from '#optional/design/rules/answers.ts';
import { designModels } from '#optional/design/rules/catalog.ts';
import { completeSettings } from '#optional/design/rules/model-settings.ts';

/**
 * For each incident report: the model's question about the harm, the kind of fault that occurred, and a pattern for one
 * step that the report describes.
 */
const reports = {
  'github-2018': { question: 'lostWrite', fault: 'cut', step: /promotes B/ },
  'gitlab-2017': { question: 'lostWrite', fault: 'lostDisk', step: /primary A loses its disk/ },
  'twilio-2013': { question: 'lostData', fault: 'crash', step: /restarts with no data/ },
  'honeycomb-2025': { question: 'writesStop', fault: 'lostDisk', step: /partition offline/ },
  'wikimedia-2016': { question: 'readsStop', fault: 'lostDisk', step: /loses its disk/ },
  'aws-2025': { question: 'lostWrite', fault: 'pause', step: /Client 1 writes x/ },
};

const folder = 'content/distributed-systems/outages';
const linkedOutages = readdirSync(folder).flatMap((fileName) => {
  const { id, model } = outage.parse(JSON.parse(readFileSync(`${folder}/${fileName}`, 'utf8')));
  return model ? [{ id, linkedConfig: model }] : [];
});

test('every outage that links to a design model is checked against its report here', () => {
  expect(linkedOutages.map(({ id }) => id).sort()).toEqual(Object.keys(reports).sort());
});

test.each(linkedOutages)(
  'the configuration that $id links to suffers the harm in its report',
  async ({ id, linkedConfig }) => {
    const model = await designModels[linkedConfig.id as keyof typeof designModels]!();
    const { question, fault, step } = reports[id as keyof typeof reports];
    const ruledOut = model.faults.filter((kind) => kind !== fault);
    const { answers } = computeDesignAnswers(model, {
      model: model.id,
      settings: completeSettings(model, linkedConfig.settings),
      ruledOut,
    });
    const finding = answers.find((answer) => answer.question.id === question)?.servers;
    expect(new Set(finding?.faults)).toEqual(new Set([fault]));
    expect(finding?.steps.map(({ sentence }) => sentence).join('. ')).toMatch(step);
  },
);
