/** An engineer believes that retries are safe, and gets a list of open risks for the design document. */
import { readFile } from 'node:fs/promises';
import { expect, open, test } from '../support/app-test.ts';
import { readConceptPages } from '../support/course.ts';
import { expectFocusOn } from '#tests/e2e/support/announcements.ts';

test.use({ viewport: { width: 360, height: 740 } });

test('the six questions and their reasons fit on the first screen of a phone', async ({ page }) => {
  await open(page, 'questions/');
  const sixth = page.locator('#table summary').nth(5);
  const last = await sixth.boundingBox();
  const tabs = await page.getByRole('navigation', { name: 'Main' }).boundingBox();
  await expect(page.locator('#table h2')).toHaveCount(readConceptPages().questions.length);
  expect((last?.y ?? Infinity) + (last?.height ?? 0)).toBeLessThanOrEqual(tabs?.y ?? 0);
  await sixth.tap();
  await expect(page.getByRole('heading', { name: 'For example' })).toBeInViewport();
});

test('a review lists each risk once, links it to its options, and is exported and printed', async ({ page }) => {
  await open(page, 'questions/review/');
  await page.getByLabel('Which system?').fill('Checkout');
  await page.getByRole('textbox', { name: /^1\./ }).fill('We retry three times, so it is safe.');
  await page.getByRole('link', { name: 'Add a configuration' }).tap();
  await page.locator('main a[href*="design/retry/"]').first().tap();
  await page.getByRole('button', { name: 'Show the answers' }).tap();
  await page.getByRole('button', { name: 'Add to a review' }).tap();
  await page.getByRole('dialog').getByRole('button', { name: 'Checkout' }).tap();
  await expectFocusOn(page, 'The configuration is in the review');
  await page.getByRole('link', { name: 'Open the review' }).tap();

  const risks = page.getByRole('region', { name: 'Risks' });
  const worst = page.locator('#risk-1');
  const headline = (await worst.locator('[id$=caveat]').innerText()).split('. ')[0]!;
  await expect(page.getByText(headline)).toHaveCount(1);
  await worst.locator('summary').tap();
  await worst.getByRole('link', { name: 'Option A: An idempotency key' }).tap();
  await expect(page.locator('#option-A')).toBeFocused();
  await expect(page.locator('#option-A h4').first()).toBeInViewport();

  // Safari has no scroll anchoring to keep the trap in place.
  await page.evaluate(() => document.documentElement.style.setProperty('overflow-anchor', 'none'));
  await page.getByText('Answered · 3 traps to check', { exact: true }).tap();
  const trap = page.getByLabel('It applies to us').first();
  await trap.evaluate((radio) => radio.scrollIntoView({ block: 'center' }));
  const before = await trap.boundingBox();
  await trap.tap();
  await expect(risks).toContainText('3 open risks');
  expect(Math.abs((await trap.boundingBox())!.y - before!.y)).toBeLessThan(2);

  await worst.getByLabel('Accept').tap();
  await worst.getByRole('link', { name: 'Watch it happen' }).tap();
  await expect(page).toHaveURL(/design\/retry\/run\/\?question=doneTwice/);
  await expect(risks).toBeHidden();
  await page.goBack();
  await expect(risks).toContainText('2 open risks, 1 accepted');

  const exportButton = page.getByRole('button', { name: 'Export as Markdown' });
  await expect(exportButton).toBeInViewport();
  const [download] = await Promise.all([page.waitForEvent('download'), exportButton.tap()]);
  const text = await readFile(await download.path(), 'utf8');
  expect(text).toMatch(/question=doneTwice.*\| A \| Accepted \|\n\| 2 \| Trap that applies/);
  expect(text.split(headline)).toHaveLength(2);

  await page.emulateMedia({ media: 'print' });
  const answer = page.locator('[data-printed-answer]').first();
  expect(await answer.evaluate((field) => getComputedStyle(field, '::after').content)).toContain(
    'We retry three times',
  );
});
