/** An engineer who believes that retries are safe gets a list of open risks for their design document. */
import { readFile } from 'node:fs/promises';
import { expect, open } from '../support/app-test.ts';
import { test } from '../support/shared-tab-test.ts';
import { readConceptPages } from '../support/course.ts';
import { expectFocusOn } from '#tests/e2e/support/announcements.ts';

test.use({ viewport: { width: 360, height: 740 } });

test('the six questions and their reasons fit on the first screen of a phone', async ({ page }) => {
  await open(page, 'questions/');
  const sixthQuestion = page.locator('#table summary').nth(5);
  const questionBox = await sixthQuestion.boundingBox();
  const tabBarBox = await page.getByRole('navigation', { name: 'Main' }).boundingBox();
  await expect(page.locator('#table h2')).toHaveCount(readConceptPages().questions.length);
  expect((questionBox?.y ?? Infinity) + (questionBox?.height ?? 0)).toBeLessThanOrEqual(tabBarBox?.y ?? 0);
  await sixthQuestion.tap();
  await expect(page.getByRole('heading', { name: 'For example' })).toBeInViewport();
});

test('a review lists each risk once, links it to its options, and can be exported and printed', async ({ page }) => {
  await open(page, 'questions/review/');
  await page.getByLabel('Which system?').fill('Checkout');
  await page.getByRole('textbox', { name: /^1\./ }).fill('We retry three times, so it is safe.');
  await page.getByRole('link', { name: 'Add a configuration' }).tap();
  await page.locator('main a[href*="design/retry/"]').first().tap();
  await page.getByRole('button', { name: 'Show the answers' }).tap();
  await page.getByRole('button', { name: 'Add to a design review' }).tap();
  await page.getByRole('dialog').getByRole('button', { name: 'Checkout' }).tap();
  await expectFocusOn(page, 'The configuration is in the design review');
  await page.getByRole('link', { name: 'Open the design review' }).tap();

  const risks = page.getByRole('region', { name: 'Risks' });
  const worstRisk = page.locator('#risk-1');
  const headline = (await worstRisk.locator('[id$=caveat]').innerText()).split('. ')[0]!;
  await expect(page.getByText(headline)).toHaveCount(1);
  await worstRisk.locator('summary').tap();
  await worstRisk.getByRole('link', { name: 'Option A: An idempotency key' }).tap();
  await expect(page.locator('#option-A')).toBeFocused();
  await expect(page.locator('#option-A h4').first()).toBeInViewport();

  // Turn off scroll anchoring, because Safari doesn't have it and the trap has to stay in place there too.
  await page.evaluate(() => document.documentElement.style.setProperty('overflow-anchor', 'none'));
  await page.getByText('Answered · 3 traps to check', { exact: true }).tap();
  const trapRadio = page.getByLabel('It applies to us').first();
  await trapRadio.evaluate((radio) => radio.scrollIntoView({ block: 'center' }));
  const boxBefore = await trapRadio.boundingBox();
  await trapRadio.tap();
  await expect(risks).toContainText('3 open risks');
  expect(Math.abs((await trapRadio.boundingBox())!.y - boxBefore!.y)).toBeLessThan(2);

  await worstRisk.getByLabel('Accept').tap();
  await worstRisk.getByRole('link', { name: 'Watch it happen' }).tap();
  await expect(page).toHaveURL(/design\/retry\/run\/\?question=doneTwice/);
  await expect(risks).toBeHidden();
  await page.goBack();
  await expect(risks).toContainText('2 open risks, 1 accepted');

  const exportButton = page.getByRole('button', { name: 'Export as Markdown' });
  await expect(exportButton).toBeInViewport();
  const [download] = await Promise.all([page.waitForEvent('download'), exportButton.tap()]);
  const markdown = await readFile(await download.path(), 'utf8');
  expect(markdown).toMatch(/question=doneTwice.*\| A \| Accepted \|\n\| 2 \| Trap that applies/);
  expect(markdown.split(headline)).toHaveLength(2);

  await page.emulateMedia({ media: 'print' });
  const answer = page.locator('[data-printed-answer]').first();
  expect(await answer.evaluate((field) => getComputedStyle(field, '::after').content)).toContain(
    'We retry three times',
  );
});
