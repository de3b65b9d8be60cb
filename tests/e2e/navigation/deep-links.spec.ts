/** A link into the installed app opens without a network. */
import { findStepById } from '#content/lessons/step-answers.ts';
import { serve } from '#build/hosting/serve.mjs';
import { expect, waitForInstall, open, test } from '../support/app-test.ts';
import { thisVersion } from '../support/builds.ts';
import { readModuleContent } from '../support/course.ts';

const sectionPath = 'learn/5.1/two-machines-is-enough';

test('a link opens its page with or without a trailing slash, query or hash, and an unknown URL the app’s error page', async ({
  page,
}) => {
  const host = await serve({ root: thisVersion.outDir, noStore: true });
  try {
    await open(page, host.url);
    await waitForInstall(page);
  } finally {
    await host.close();
  }
  for (const suffix of ['/', '', '/?from=mail', '?from=mail', '/#main', '#main']) {
    await open(page, host.url + sectionPath + suffix);
    await expect(page.getByRole('heading', { level: 1, name: 'The second machine' })).toBeVisible();
  }

  const { id } = findStepById(readModuleContent('5.1').sections[0]?.steps, 'two-is-enough')!;
  await open(page, `${host.url}${sectionPath}/#two-is-enough`);
  await expect(page.locator(`#${id}`)).toBeFocused();
  await expect(page.locator(`#${id}`)).toBeInViewport();

  for (const path of ['lern', 'no/such/page/', 'old.html']) {
    await open(page, host.url + path);
    await expect(page.getByRole('heading', { name: 'Page not found' })).toBeVisible();
  }
  await page.getByRole('link', { name: 'Go to Today' }).click();
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Today');
});
