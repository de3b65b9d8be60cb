/** Going to another step must move the focus to its text without forcing a synchronous layout. */
import type { Page } from '@playwright/test';
import type { Lesson } from '#content/lessons/lesson.ts';
import type { Step } from '#content/lessons/step.ts';
import { expect, open } from '../support/app-test.ts';
import { waitForSection } from '../support/learner.ts';
import { findStep, goToStep, listUsedActions } from '../support/open-step.ts';
import { waitForStepReady } from '../support/steps.ts';
import { test } from '#tests/e2e/support/shared-tab-test.ts';
import { waitForLayout } from '../support/frames.ts';

test.use({ viewport: { width: 360, height: 740 } });

interface TraceEvent {
  name: string;
  args?: { beginData?: { stackTrace?: { functionName: string; url: string }[] } };
}

/**
 * Returns the app's functions that force a layout during `action`. In a trace, only forced layouts have a stack trace.
 */
async function findForcedLayouts(page: Page, action: () => Promise<void>): Promise<string[]> {
  const browser = page.context().browser()!;
  await browser.startTracing(page, {
    categories: ['devtools.timeline', 'disabled-by-default-devtools.timeline.stack'],
  });
  await action();
  await waitForLayout(page);
  // Force one layout on purpose, as a control that proves the trace detects it.
  await page.evaluate(function control() {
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

const getStepKind = ({ ask }: Step) => ask?.kind ?? 'read';

async function showStep(page: Page, section: Lesson, index: number): Promise<void> {
  await goToStep(page, section, index);
  await waitForStepReady(page, section.steps[index]!);
  await expect(page.locator('[data-opens-step]')).toBeVisible();
}

for (const kind of ['read', ...listUsedActions()]) {
  test(`a “${kind}” step doesn’t force a layout`, async ({ page }) => {
    const { path, section, index: stepIndex } = findStep((step, index) => index > 0 && getStepKind(step) === kind);
    await open(page, path);
    await waitForSection(page);
    // For a real reader the step's code is preloaded, but this first jump may have to load it, so it isn't traced.
    await showStep(page, section, stepIndex);
    await expect(page.locator('main :focus')).toBeAttached();
    for (const index of [0, stepIndex]) {
      expect(await findForcedLayouts(page, () => showStep(page, section, index))).toEqual([]);
      await expect(page.locator('[data-opens-step]')).toBeFocused();
    }
  });
}
