/** Checks what is in view on a small phone after a wrong answer. */
import { refersToOtherOptions } from '#study/assessment/last-options.ts';
import { linearizableReads } from '#study/drills/families/linearizable-reads.ts';
import { sampleDrill } from '#tests/study/drills/sample-drill.ts';
import { expect } from '#tests/e2e/support/app-test.ts';
import { answerItem } from '#tests/e2e/support/check-taker.ts';
import { readCheckBank } from '#tests/e2e/support/course.ts';
import { test } from '#tests/e2e/support/shared-tab-test.ts';
import { startSingleItemCheck } from '#tests/e2e/support/one-question.ts';

const phoneViewport = { width: 360, height: 740 };
test.use({ viewport: phoneViewport, reducedMotion: 'reduce' });

const modules = ['5.1', '5.2', '5.3'];
/** Questions with two options that refer to the other options, and so are listed last. */
const questionsWithTwoLastOptions = modules
  .flatMap((module) => readCheckBank(module).items.map((item) => ({ module, item })))
  .filter(({ item }) => item.kind === 'single' && item.options.filter(refersToOtherOptions).length === 2);

test('after a miss, the verdict, the correct option and the chosen one are in view, even if they come last', async ({
  page,
}) => {
  const { module, item } = questionsWithTwoLastOptions[0]!;
  const wrongOption =
    item.kind === 'single' && item.options.findLast((option) => refersToOtherOptions(option) && !option.isRight);
  await startSingleItemCheck(page, readCheckBank(module), item);
  await page.locator(`main input[value="${wrongOption && wrongOption.id}"]`).check();
  await page.getByRole('button', { name: 'Sure', exact: true }).click();
  await expect(page.getByText('Not quite.')).toBeInViewport({ ratio: 1 });
  await expect(page.getByRole('link', { name: 'See the section' })).toBeInViewport({ ratio: 1 });
  const footer = await page.locator('[data-foot]').boundingBox();
  for (const hasText of [/^Correct: /, /^Wrong: /]) {
    const option = await page.getByRole('listitem').filter({ hasText }).boundingBox();
    expect(option!.y).toBeGreaterThan(0);
    expect(option!.y + option!.height).toBeLessThanOrEqual(footer!.y);
  }
});

test('a picture is below the facts that explain it, and after a miss, the solution’s picture is in view', async ({
  page,
}) => {
  const drill = sampleDrill(linearizableReads, 1, 0);
  await startSingleItemCheck(page, readCheckBank('5.1'), drill);
  const picture = page.locator('[data-diagram]');
  expect((await picture.boundingBox())!.y).toBeGreaterThan((await page.locator('main h1').boundingBox())!.y);
  await answerItem(page, drill, false, 'Sure');
  await expect(picture).toContainText('acknowledged');
  await expect(picture).toBeInViewport({ ratio: 0.9 });
});
