/**
 * Opens the questions, and the longest drill of each family and level, in a check on a small phone. The buttons must
 * never cover an answer, and only a question with a diagram may be so long that the learner has to scroll. In
 * landscape, the whole question and the start of its answers must be in view.
 */
import type { Page } from '@playwright/test';
import { refersToOtherOptions } from '#study/assessment/last-options.ts';
import type { Item } from '#content/questions/item.ts';
import { drillFamilies } from '#study/drills/catalog.ts';
import { linearizableReads } from '#study/drills/families/linearizable-reads.ts';
import { sampleDrill } from '#tests/study/drills/sample-drill.ts';
import { type DrillLevel, drillLevels } from '#study/assessment/drill-metadata.ts';
import type { DrillFamily } from '#study/drills/family.ts';
import { sampleCases } from '#tests/support/sweep.ts';
import { isPinned } from '#tests/support/pinned-course.ts';
import { expect } from '../e2e/support/app-test.ts';
import { answerItem } from '../e2e/support/check-taker.ts';
import { readCheckBank, readDeeperBank } from '../e2e/support/course.ts';
import { test } from '#tests/e2e/support/shared-tab-test.ts';
import { startSingleItemCheck } from '../e2e/support/one-question.ts';
import { tagWalkCases } from '../e2e/support/walk.ts';

const phone = { width: 360, height: 740 };
test.use({ viewport: phone, reducedMotion: 'reduce' });

const SEEDS = 200;

/** How much a drill shows before it is answered, in characters. */
const lengthOf = (item: Item): number =>
  JSON.stringify(item, (key, value: unknown) => (['id', 'why', 'solution', 'twin'].includes(key) ? undefined : value))
    .length;

const longestDrill = (family: DrillFamily, level: DrillLevel): Item =>
  Array.from({ length: SEEDS }, (_, seed) => sampleDrill(family, level, seed)).reduce((longest, drill) =>
    lengthOf(drill) > lengthOf(longest) ? drill : longest,
  );

/** The longest items are the likeliest not to fit, so a sample always has them. */
function sampleWithLongest(items: readonly Item[], size: number): readonly Item[] {
  const lengths = new Map(items.map((item) => [item, lengthOf(item)]));
  const byLength = items.toSorted((one, other) => lengths.get(other)! - lengths.get(one)!);
  return [...byLength.slice(0, size), ...sampleCases(byLength.slice(size), size)];
}

const measure = (page: Page) =>
  page.getByRole('article').evaluate((question) => {
    const foot = question.nextElementSibling;
    if (!foot?.firstElementChild) throw new Error('no buttons follow the question');
    return {
      coveredPx: question.getBoundingClientRect().bottom - foot.getBoundingClientRect().top,
      neededPx: Math.round(foot.firstElementChild.getBoundingClientRect().bottom + scrollY),
    };
  });

/** The outline of a row that can be tapped surrounds its table, so it has to fit the question and the cells their table. */
const isTooWide = (page: Page): Promise<boolean> =>
  page.getByRole('article').evaluate((question) => {
    const overflows = (box: Element): boolean => box.scrollWidth > box.clientWidth;
    const outlines = question.querySelectorAll<HTMLElement>('[data-of-row]');
    for (const { style } of outlines) style.display = 'none';
    const hasWideTable = [...question.querySelectorAll('table, tr')].some(overflows);
    for (const { style } of outlines) style.display = '';
    return hasWideTable || overflows(question);
  });

/** How much of the first answer control is in view, and how much of the question is not. */
const measureLandscape = (page: Page): Promise<{ readonly answerPx: number; readonly cutPx: number }> =>
  page.getByRole('article').evaluate((question) => {
    const controls = [...question.querySelectorAll('label, button, input[type=text], select')];
    const control = controls.find((each) => !each.closest('[data-diagram]')) ?? controls[0];
    return {
      answerPx: innerHeight - control!.getBoundingClientRect().top - scrollY,
      cutPx: question.querySelector('h1')!.getBoundingClientRect().bottom + scrollY - innerHeight,
    };
  });

async function expectToFitLandscape(page: Page): Promise<void> {
  await page.setViewportSize({ width: phone.height, height: phone.width });
  const { answerPx, cutPx } = await measureLandscape(page);
  expect.soft(cutPx, 'the question is cut off in landscape').toBeLessThanOrEqual(0);
  expect.soft(answerPx, 'no answer is in view in landscape').toBeGreaterThanOrEqual(44);
  await page.setViewportSize({ width: 568, height: 320 });
  await expect.poll(() => isTooWide(page), 'it is too wide for 568 px').toBe(false);
}

async function expectToFit(page: Page, module: string, item: Item): Promise<void> {
  await startSingleItemCheck(page, readCheckBank(module), item);
  const { coveredPx, neededPx } = await measure(page);
  expect.soft(coveredPx, 'the buttons cover a part of it').toBeLessThan(1);
  if (!('run' in item)) expect.soft(neededPx, 'it is too long').toBeLessThanOrEqual(phone.height);
  await page.setViewportSize({ ...phone, width: 320 });
  // A picture measures its room, and then draws itself again.
  await expect.poll(() => isTooWide(page), 'it is too wide for 320 px').toBe(false);
  await expectToFitLandscape(page);
}

const modules = ['5.1', '5.2', '5.3'];
const questions = modules.flatMap((module) =>
  sampleWithLongest(
    [...readCheckBank(module).items, ...readDeeperBank(module).items].filter(({ id }) => isPinned(id)),
    10,
  ).map((item) => ({ module, item })),
);
const drills = modules.flatMap((module) =>
  drillFamilies
    .filter(({ id }) => readCheckBank(module).drills.some((placed) => placed.id === id))
    .flatMap((family) => drillLevels.map((level) => ({ module, family, level }))),
);

// The longest questions of a module come first, so they are the ones that stand for their kinds.
for (const [{ module, item }, details] of tagWalkCases(questions, (each) => [`${each.module} ${each.item.kind}`])) {
  test(`the question ${item.id} fits a phone`, details, ({ page }) => expectToFit(page, module, item));
}

for (const [{ module, family, level }, details] of tagWalkCases(drills, (each) => [`${each.module} ${each.level}`])) {
  test(`the longest drill of ${family.id} at level ${level} fits a phone in check ${module}`, details, ({ page }) =>
    expectToFit(page, module, longestDrill(family, level)),
  );
}

const withTwoLastOptions = modules
  .flatMap((module) => readCheckBank(module).items.map((item) => ({ module, item })))
  .filter(({ item }) => item.kind === 'single' && item.options.filter(refersToOtherOptions).length === 2);

test('after a miss, the verdict, the right option and the chosen one are in view, even if they come last', async ({
  page,
}) => {
  const { module, item } = withTwoLastOptions[0]!;
  const chosen = item.kind === 'single' && item.options.findLast((each) => refersToOtherOptions(each) && !each.isRight);
  await startSingleItemCheck(page, readCheckBank(module), item);
  await page.locator(`main input[value="${chosen && chosen.id}"]`).check();
  await page.getByRole('button', { name: 'Sure', exact: true }).click();
  await expect(page.getByText('Not quite.')).toBeInViewport({ ratio: 1 });
  await expect(page.getByRole('link', { name: 'See the lesson' })).toBeInViewport({ ratio: 1 });
  const foot = await page.locator('[data-foot]').boundingBox();
  for (const hasText of [/^Correct: /, /^Wrong: /]) {
    const option = await page.getByRole('listitem').filter({ hasText }).boundingBox();
    expect(option!.y).toBeGreaterThan(0);
    expect(option!.y + option!.height).toBeLessThanOrEqual(foot!.y);
  }
});

test('after a miss, the solution’s picture stays above the question and in view', async ({ page }) => {
  const drill = sampleDrill(linearizableReads, 1, 0);
  await startSingleItemCheck(page, readCheckBank('5.1'), drill);
  await answerItem(page, drill, false, 'Sure');
  const picture = page.locator('[data-diagram]');
  await expect(picture).toContainText('acknowledged');
  await expect(picture).toBeInViewport({ ratio: 0.9 });
  await page.evaluate(() => scrollTo(0, 0));
  expect((await picture.boundingBox())!.y).toBeLessThan((await page.locator('main h1').boundingBox())!.y);
});
