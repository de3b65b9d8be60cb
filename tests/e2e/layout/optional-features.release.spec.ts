/** The layout of the lab, design reviews and the design tool. */
import { expect, open, test } from '../support/app-test.ts';
import { expectToStayInView, PORTRAIT_VIEWPORT, prepareForResizing, settle } from '../support/resizing.ts';
import { LAPTOP_VIEWPORT } from '../support/wide-layout.ts';

test.use({ viewport: PORTRAIT_VIEWPORT, serviceWorkers: 'block', reducedMotion: 'reduce' });

test('on a phone in portrait, the lab keeps its buttons in view below a broken rule', async ({ page }) => {
  await open(page, 'lab/#protocol=quorum-register&without=versionIsNotAsked&seed=1&rounds=3&time=500');
  await expect(page.getByText('What the clients saw')).toBeVisible();
  await expect(page.getByRole('button', { name: 'Next step', exact: true })).toBeInViewport({ ratio: 1 });
});

test('a term that expands to its definition is printed as a plain word', async ({ page }) => {
  await open(page, 'questions/review/#kubernetes-controller');
  await page.emulateMedia({ media: 'print' });
  await expect(page.getByRole('button', { name: 'Raft' }).first()).toBeVisible();
  await expect(page.getByRole('button', { name: 'New design review' })).toBeHidden();
});

test('disclosures stay open, and the reading position is kept when a column stops scrolling independently', async ({
  page,
}) => {
  await open(page, 'design/postgresql/');
  await prepareForResizing(page);
  for (const name of ['Show the answers', 'Change settings']) await page.getByRole('button', { name }).press('Enter');
  for (const title of [/^Rules and sources/, /^Faults: /]) await page.getByText(title).click();
  await page.setViewportSize({ width: 1000, height: 600 });
  const openDisclosures = page.locator('details[open] > summary');
  await expect(page.getByRole('button', { name: 'Show the answers' })).toHaveCount(0);
  await expect(openDisclosures).toHaveText([/Aimed at/, /^Faults/, /^Rules/]);
  await settle(page);
  const setting = page.getByRole('combobox').nth(2);
  await setting.evaluate((element) => {
    let column: Element = element;
    while (getComputedStyle(column).overflowY !== 'auto') column = column.parentElement!;
    column.scrollBy(0, element.getBoundingClientRect().top - 100);
  });
  await expectToStayInView(setting, [PORTRAIT_VIEWPORT, LAPTOP_VIEWPORT]);
  await expect(openDisclosures).toHaveCount(3);
});
