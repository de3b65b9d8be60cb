/** Going to the next step leaves its layout to the browser's frame, and still puts the focus on its words. */
import type { Page } from '@playwright/test';
import type { Lesson } from '#content/lessons/lesson.ts';
import type { Step } from '#content/lessons/step.ts';
import { expect, open } from '../support/app-test.ts';
import { waitForSection } from '../support/learner.ts';
import { findStep, goToStep, listUsedActions } from '../support/open-step.ts';
import { waitForStepReady } from '../support/steps.ts';
import { test } from '#tests/e2e/support/shared-tab-test.ts';

test.use({ viewport: { width: 360, height: 740 } });

interface TraceEvent {
  name: string;
  args?: { beginData?: { stackTrace?: { functionName: string; url: string }[] } };
}

/** The functions of the app that force a layout during `act`. In a trace, only such a layout has a stack. */
async function forcingLayout(page: Page, act: () => Promise<void>): Promise<string[]> {
  const browser = page.context().browser()!;
  await browser.startTracing(page, {
    categories: ['devtools.timeline', 'disabled-by-default-devtools.timeline.stack'],
  });
  await act();
  await page.evaluate(async function control() {
    await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
    const box = document.body.appendChild(document.createElement('div'));
    box.getBoundingClientRect();
    box.remove();
  });
  const { traceEvents } = JSON.parse(String(await browser.stopTracing())) as { traceEvents: TraceEvent[] };
  const callers = traceEvents.flatMap(
    ({ name, args }) => (name === 'Layout' && args?.beginData?.stackTrace?.[0]) || [],
  );
  expect(callers.map(({ functionName }) => functionName)).toContain('control');
  return callers.filter(({ url }) => url.includes('/assets/')).map(({ functionName, url }) => `${functionName} ${url}`);
}

const kindOf = ({ ask }: Step) => ask?.kind ?? 'read';

async function goTo(page: Page, section: Lesson, at: number): Promise<void> {
  await goToStep(page, section, at);
  await waitForStepReady(page, section.steps[at]!);
  await expect(page.locator('[data-opens-step]')).toBeVisible();
}

for (const kind of ['read', ...listUsedActions()]) {
  test(`a step of the kind “${kind}” forces no layout`, async ({ page }) => {
    const { path, section, at } = findStep((step, index) => index > 0 && kindOf(step) === kind);
    await open(page, path);
    await waitForSection(page);
    // A reader finds the code of a step prepared, but this first jump may have to load it.
    await goTo(page, section, at);
    await expect(page.locator('main :focus')).toBeAttached();
    for (const index of [0, at]) {
      expect(await forcingLayout(page, () => goTo(page, section, index))).toEqual([]);
      await expect(page.locator('[data-opens-step]')).toBeFocused();
    }
  });
}
