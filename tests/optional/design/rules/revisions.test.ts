import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { computeDesignAnswers } from '#optional/design/rules/answers.ts';
import { modelRevisions } from '#optional/design/rules/revisions.ts';
import { countFindingFaults } from '#optional/design/rules/risks.ts';
import { parseConfigFragment } from '#optional/design/rules/config-link.ts';
import { allDesignModels } from './configs.ts';

const links = readFileSync('tests/released/samples/design-links.txt', 'utf8').split('\n');

// The revision is part of the snapshot's file name, so this fails if the answers change without a new revision.
test.each(allDesignModels)(
  'the released links for $id get the answers recorded for its current revision',
  async (model) => {
    // Only the model's last five links are checked.
    const fragments = links.flatMap((link) => link.split(`/design/${model.id}/#`)[1] ?? []).slice(-5);
    const summaries = fragments.map((fragment) => {
      const parseResult = parseConfigFragment(model, fragment);
      if (!parseResult.ok) return expect.fail(`${fragment} no longer opens.`);
      const { answers } = computeDesignAnswers(model, parseResult.value);
      // Each question is recorded as "<faults without a lost zone>/<faults with one>".
      const faultCounts = answers.map(
        ({ question, servers, zone }) => `${question.id} ${countFindingFaults(servers)}/${countFindingFaults(zone)}`,
      );
      return `${fragment}\n  ${faultCounts.join(', ')}\n`;
    });
    await expect(summaries.join('')).toMatchFileSnapshot(
      `revisions/${model.id}-${modelRevisions[model.id]}.txt`,
      'Raise the number of the model in src/optional/design/rules/revisions.ts, and delete its old file here.',
    );
  },
);
