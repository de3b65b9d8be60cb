/** Going to the next step leaves its layout to the browser's frame, and still puts the focus on its words. */
import type { Page } from '@playwright/test';
import { actionsForAuthors } from '#authoring/actions.ts';
import type { Step } from '#content/step.ts';
import { expect, open } from './support/app-test.ts';
import { moduleContent } from './support/course.ts';
import { stepIsReady } from './support/steps.ts';
import { test } from './support/looking-test.ts';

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

/** Unlike a tap, the event leaves the focus where it is. */
async function goTo(page: Page, at: number, step: Step): Promise<void> {
  await page.locator('nav[aria-label^=Steps] button').nth(at).dispatchEvent('click');
  await stepIsReady(page, step);
  await expect(page.locator('[data-opens-step]')).toBeVisible();
}

for (const kind of ['read', ...Object.keys(actionsForAuthors)])
  test(`a step of the kind “${kind}” forces no layout`, async ({ page }) => {
    const isWanted = (step: Step, at: number) => at > 0 && kindOf(step) === kind;
    const section = ['5.1', '5.2', '5.3']
      .flatMap((each) => moduleContent(each).sections)
      .find(({ steps }) => steps?.some(isWanted));
    if (section === undefined) throw new Error(`The course needs a step of the kind ${kind} after a first step.`);
    const { module, id, steps } = section;
    const at = steps!.findIndex(isWanted);
    await open(page, `learn/${module}/${id}/`);
    await expect(page.getByRole('heading', { level: 1 })).toBeFocused();
    // A reader finds the code of a step prepared, but this first jump may have to load it.
    await goTo(page, at, steps![at]!);
    await expect(page.locator('main :focus')).toBeAttached();
    for (const index of [0, at]) {
      expect(await forcingLayout(page, () => goTo(page, index, steps![index]!))).toEqual([]);
      await expect(page.locator('[data-opens-step]')).toBeFocused();
    }
  });

test('the first step forward takes the focus from the title without forcing a layout', async ({ page }) => {
  const { steps } = moduleContent('5.1').sections.find(({ id }) => id === 'slow-or-dead')!;
  await open(page, 'learn/5.1/slow-or-dead/');
  await expect(page.getByRole('heading', { level: 1 })).toBeFocused();
  expect(await forcingLayout(page, () => goTo(page, 1, steps![1]!))).toEqual([]);
  await expect(page.locator('[data-opens-step]')).toBeFocused();
});
