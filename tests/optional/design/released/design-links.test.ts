import { expect, test } from 'vitest';
import { toConfigFragment, parseConfigFragment } from '#optional/design/rules/config-link.ts';
import { allDesignModels } from '#tests/optional/design/rules/configs.ts';
import { linesOf, newerLinks, sample } from '#tests/released/samples.ts';

const links = [...linesOf(sample('design-links.txt')), ...newerLinks];

// A saved design review identifies a configuration and its accepted findings by the link, so no character may change.
test.each(allDesignModels)('the released links for $id can be parsed, and serialise back to the same text', (model) => {
  const fragments = links
    .filter((link) => link.startsWith(`/design/${model.id}/`))
    .flatMap((link) => link.split('#')[1] ?? []);
  expect(fragments.length).toBeGreaterThan(30);
  for (const fragment of fragments) {
    const parseResult = parseConfigFragment(model, fragment);
    if (!parseResult.ok) return expect.fail(`${fragment}: ${parseResult.error}`);
    expect(toConfigFragment(model, parseResult.value)).toBe(fragment);
  }
});
