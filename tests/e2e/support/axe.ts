/** Runs axe's accessibility checks on a page in its current state. */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import type { Page } from '@playwright/test';
import type { AxeResults, RunOptions } from 'axe-core';

const axeSource = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');

/** Returns one line for each element that violates a rule. */
export async function findAxeViolations(page: Page, options: RunOptions): Promise<readonly string[]> {
  // Inject axe only once per page, because it's half a megabyte.
  if (!(await page.evaluate(() => Reflect.has(window, 'axe')))) await page.evaluate(axeSource);
  const { violations } = await page.evaluate(
    (runOptions): Promise<AxeResults> => Reflect.get(window, 'axe').run(document, runOptions),
    options,
  );
  return violations.flatMap(({ id, help, nodes }) =>
    nodes.map(({ html, any }) => `${id} (${help}): ${html.slice(0, 160)} ${any[0]?.message ?? ''}`),
  );
}
