/** A summary that is shared reaches somebody who has never opened the app. */
import type { Page } from '@playwright/test';
import { plainText } from '#content/markup.ts';
import { expect, open, test } from './support/app-test.ts';
import { moduleContent } from './support/course.ts';
import { atStep } from './support/learner.ts';
import { stored } from './support/stored.ts';

test.use({ viewport: { width: 360, height: 740 } });

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true });

test('a shared summary works as a first visit, stores nothing, and leads into the lesson', async ({
  page,
  browser,
}) => {
  const { id, takeaway = '' } = moduleContent('5.1').sections.find(({ summary }) => summary)!;
  await open(page, `learn/5.1/${id}/`);
  await button(page, /The whole idea$/).click();
  await button(page, 'Share').click();
  const link = (await page.getByRole('dialog').getByText(/^http/).textContent()) ?? '';
  const colleague = await browser.newPage();
  await open(colleague, link);
  await expect(colleague.getByRole('heading', { level: 1, name: plainText(takeaway) })).toBeFocused();
  expect((await stored(colleague)).events).toEqual([]);
  await button(colleague, 'Start the lesson').click();
  await atStep(colleague, 1);
  await expect(colleague.locator('[data-verdict]')).toHaveCount(0);
  await colleague.close();
});
