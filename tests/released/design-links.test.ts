import { expect, test } from 'vitest';
import { toConfigFragment, parseConfigFragment } from '#simulation/design/config-link.ts';
import { allDesignModels } from '#tests/simulation/design/configs.ts';
import { linesOf, newerLinks, sample } from './samples.ts';

const links = [...linesOf(sample('design-links.txt')), ...newerLinks];

// A saved review names a set-up and its accepted findings by the link, so not a character of it may change.
test.each(allDesignModels)('the released links of $id open, and are written the same way again', (model) => {
  const fragments = links
    .filter((link) => link.startsWith(`/design/${model.id}/`))
    .flatMap((link) => link.split('#')[1] ?? []);
  expect(fragments.length).toBeGreaterThan(30);
  for (const fragment of fragments) {
    const read = parseConfigFragment(model, fragment);
    if (!read.ok) return expect.fail(`${fragment}: ${read.error}`);
    expect(toConfigFragment(model, read.value)).toBe(fragment);
  }
});
