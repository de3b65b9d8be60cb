/**
 * Opens the questions, and the longest drill of each family and level, in a check on a small phone. The buttons must
 * never cover an answer, and only a question with a diagram may be long enough to need scrolling. In landscape, the
 * whole question and the start of its answers must be in view.
 */
import type { Page } from '@playwright/test';
import type { Item } from '#content/questions/item.ts';
import { drillFamilies } from '#study/drills/catalog.ts';
import { sampleDrill } from '#tests/study/drills/sample-drill.ts';
import { type DrillLevel, drillLevels } from '#study/assessment/drill-metadata.ts';
import type { DrillFamily } from '#study/drills/family.ts';
import { sampleCases } from '#tests/support/sweep.ts';
import { isPinned } from '#tests/support/pinned-course.ts';
import { expect } from '#tests/e2e/support/app-test.ts';
import { readCheckBank, readDeeperBank } from '#tests/e2e/support/course.ts';
import { test } from '#tests/e2e/support/shared-tab-test.ts';
import { startSingleItemCheck } from '#tests/e2e/support/one-question.ts';
import { waitForLayout } from '#tests/e2e/support/frames.ts';

const phoneViewport = { width: 360, height: 740 };
test.use({ viewport: phoneViewport, reducedMotion: 'reduce' });

const SEED_COUNT = 200;

/** Estimates how much text an item shows before it's answered, in characters. */
const estimateLength = (item: Item): number =>
  JSON.stringify(item, (key, value: unknown) => (['id', 'why', 'solution', 'twin'].includes(key) ? undefined : value))
    .length;

const findLongestDrill = (family: DrillFamily, level: DrillLevel): Item =>
  Array.from({ length: SEED_COUNT }, (_, seed) => sampleDrill(family, level, seed)).reduce((longest, drill) =>
    estimateLength(drill) > estimateLength(longest) ? drill : longest,
  );

/** The longest items are the most likely not to fit, so the sample always includes them. */
function sampleWithLongest(items: readonly Item[], size: number): readonly Item[] {
  const lengths = new Map(items.map((item) => [item, estimateLength(item)]));
  const longestFirst = items.toSorted((a, b) => lengths.get(b)! - lengths.get(a)!);
  return [...longestFirst.slice(0, size), ...sampleCases(longestFirst.slice(size), size)];
}

/**
 * Measures how much of the question the buttons cover, and the viewport height needed to show both without scrolling.
 */
const measurePortrait = (page: Page) =>
  page.getByRole('article').evaluate((question) => {
    const footer = question.nextElementSibling;
    if (!footer?.firstElementChild) throw new Error('no buttons follow the question');
    return {
      coveredPx: question.getBoundingClientRect().bottom - footer.getBoundingClientRect().top,
      neededPx: Math.round(footer.firstElementChild.getBoundingClientRect().bottom + scrollY),
    };
  });

/**
 * Whether the question or one of its tables overflows. A tappable row's outline extends outside its table, so outlines
 * are hidden while the tables are measured. They still have to fit inside the question.
 */
const isTooWide = (page: Page): Promise<boolean> =>
  page.getByRole('article').evaluate((question) => {
    const isOverflowing = (element: Element): boolean => element.scrollWidth > element.clientWidth;
    const outlines = question.querySelectorAll<HTMLElement>('[data-of-row]');
    for (const { style } of outlines) style.display = 'none';
    const hasWideTable = [...question.querySelectorAll('table, tr')].some(isOverflowing);
    for (const { style } of outlines) style.display = '';
    return hasWideTable || isOverflowing(question);
  });

/**
 * Measures how much of the first answer control is in view (`answerPx`), and how much of the question is cut off
 * (`cutPx`).
 */
const measureLandscape = (page: Page): Promise<{ readonly answerPx: number; readonly cutPx: number }> =>
  page.getByRole('article').evaluate((question) => {
    const controls = [...question.querySelectorAll('label, button, input[type=text], select')];
    const control = controls.find((candidate) => !candidate.closest('[data-diagram]')) ?? controls[0];
    return {
      answerPx: innerHeight - control!.getBoundingClientRect().top - scrollY,
      cutPx: question.querySelector('h1')!.getBoundingClientRect().bottom + scrollY - innerHeight,
    };
  });

async function expectToFitLandscape(page: Page): Promise<void> {
  await page.setViewportSize({ width: phoneViewport.height, height: phoneViewport.width });
  await waitForLayout(page);
  const { answerPx, cutPx } = await measureLandscape(page);
  expect.soft(cutPx, 'the question is cut off in landscape').toBeLessThanOrEqual(0);
  expect.soft(answerPx, 'no answer is in view in landscape').toBeGreaterThanOrEqual(44);
  await page.setViewportSize({ width: 568, height: 320 });
  await expect.poll(() => isTooWide(page), 'it is too wide for 568 px').toBe(false);
}

async function expectToFit(page: Page, module: string, item: Item): Promise<void> {
  await startSingleItemCheck(page, readCheckBank(module), item);
  await waitForLayout(page);
  const { coveredPx, neededPx } = await measurePortrait(page);
  expect.soft(coveredPx, 'the buttons cover a part of it').toBeLessThan(1);
  if (!('run' in item)) expect.soft(neededPx, 'it is too long').toBeLessThanOrEqual(phoneViewport.height);
  await page.setViewportSize({ ...phoneViewport, width: 320 });
  // Poll, because a picture measures the available space and then re-renders.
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
    .filter(({ id }) => readCheckBank(module).drills.some((bankDrill) => bankDrill.id === id))
    .flatMap((family) => drillLevels.map((level) => ({ module, family, level }))),
);
for (const cases of [questions, drills]) expect(cases).not.toEqual([]);

for (const { module, item } of questions) {
  test(`the question ${item.id} fits a phone`, ({ page }) => expectToFit(page, module, item));
}

for (const { module, family, level } of drills) {
  test(`the longest drill of ${family.id} at level ${level} fits a phone in check ${module}`, ({ page }) =>
    expectToFit(page, module, findLongestDrill(family, level)));
}
