/** The ending of a section, and its shared summary as seen by someone who has never opened the app. */
import { markupToPlainText } from '#content/text/markup.ts';
import { expect, open, test } from '../support/app-test.ts';
import { readModuleContent } from '../support/course.ts';
import { waitForStep } from '../support/learner.ts';
import { buttonNamed } from '../support/own-cards.ts';
import { dumpDatabase } from '#tests/e2e/support/database.ts';

test.use({ viewport: { width: 360, height: 740 } });

test('a shared summary is prerendered, stores nothing, and links to the lesson', async ({ page, browser }) => {
  const { id, takeaway = '' } = readModuleContent('5.1').sections.find(({ summary }) => summary)!;
  await open(page, `learn/5.1/${id}/`);
  await buttonNamed(page, 'Skip section').click();
  await buttonNamed(page, 'Share').click();
  const link = (await page.getByRole('dialog').getByText(/^http/).textContent()) ?? '';
  const colleague = await browser.newPage();
  const html = await (await colleague.request.get(link)).text();
  const prerenderedTexts = await colleague.evaluate((source) => {
    const { head, body } = new DOMParser().parseFromString(source, 'text/html');
    return [head.querySelector('[name=description]')?.getAttribute('content'), body.querySelector('h1')?.textContent];
  }, html);
  expect(prerenderedTexts).toEqual([markupToPlainText(takeaway), markupToPlainText(takeaway)]);
  // Earlier releases shared this form of the URL.
  await open(colleague, link.replace('summary/', '#summary'));
  await expect(colleague).toHaveURL(link);
  await expect(colleague.getByRole('heading', { level: 1, name: markupToPlainText(takeaway) })).toBeVisible();
  expect((await dumpDatabase(colleague)).events).toEqual([]);
  await colleague.getByRole('link', { name: 'Open the lesson' }).click();
  await waitForStep(colleague, 1);
  await expect(colleague.locator('[data-verdict]')).toHaveCount(0);
  await colleague.close();
});
