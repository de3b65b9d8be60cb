import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { computeDesignAnswers } from '#simulation/design/answers.ts';
import { modelRevisions } from '#simulation/design/revisions.ts';
import { countFindingFaults } from '#simulation/design/risks.ts';
import { parseConfigFragment } from '#simulation/design/config-link.ts';
import { allDesignModels } from './configs.ts';

const links = readFileSync('tests/released/samples/design-links.txt', 'utf8').split('\n');

// The number is part of the file's name, so changed answers under the same number fail.
test.each(allDesignModels)('the released links of $id get the answers of its revision', async (model) => {
  const fragments = links.flatMap((link) => link.split(`/design/${model.id}/#`)[1] ?? []).slice(-5);
  const told = fragments.map((fragment) => {
    const setUp = parseConfigFragment(model, fragment);
    if (!setUp.ok) return expect.fail(`${fragment} no longer opens.`);
    const { answers } = computeDesignAnswers(model, setUp.value);
    const counts = answers.map(
      ({ question, servers, zone }) => `${question.id} ${countFindingFaults(servers)}/${countFindingFaults(zone)}`,
    );
    return `${fragment}\n  ${counts.join(', ')}\n`;
  });
  await expect(told.join('')).toMatchFileSnapshot(
    `revisions/${model.id}-${modelRevisions[model.id]}.txt`,
    'Raise the number of the model in src/simulation/design/revisions.ts, and delete its old file here.',
  );
});
