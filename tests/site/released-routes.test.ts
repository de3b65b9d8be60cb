import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { linesOf, releases, sample } from '#tests/released/samples.ts';
import { distFolder } from '#tests/support/built-site.ts';

test.each(releases)('every page from release %s is still built', (release) => {
  const routes = linesOf(sample(`routes-${release}.txt`));
  expect(routes.length).toBeGreaterThan(170);
  expect(routes.filter((route) => !existsSync(join(distFolder, route, 'index.html')))).toEqual([]);
});
