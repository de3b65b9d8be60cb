/** Receives a file that another app shares with the installed app. */
import { expect, waitForInstall, open, test } from '../support/app-test.ts';

test('a shared file is kept on the device until the page takes it, and can be taken only once', async ({
  page,
  site,
}) => {
  await open(page, '');
  await waitForInstall(page);
  // The security policy forbids pages to submit forms, so the test sends the same request as the system without
  // navigating.
  const opened = await page.evaluate(async () => {
    const manifest = await (await fetch('manifest.webmanifest')).json();
    const { action, method, params } = manifest.share_target;
    const form = new FormData();
    form.set(params.files[0].name, new File(['line 1\nline 2\n'], 'quorum für dich.txt', { type: 'text/plain' }));
    return (await fetch(action, { method, body: form })).url;
  });
  expect(opened).toBe(`${site.url}you/settings/?received=1`);
  const take = () =>
    page.evaluate(async () => {
      const response = await fetch('received-file', { method: 'DELETE' });
      return [response.status, decodeURIComponent(response.headers.get('file-name') ?? ''), await response.text()];
    });
  expect(await take()).toEqual([200, 'quorum für dich.txt', 'line 1\nline 2\n']);
  expect(await take()).toEqual([404, '', '']);
});

test('the address that older versions gave to a shared file still leads to the backup', async ({ page, site }) => {
  await page.goto(`${site.url}you/?received=1#backup`);
  await expect(page).toHaveURL(`${site.url}you/settings/?received=1#backup`);
  await expect(page.getByText('Deadline', { exact: true })).toBeVisible();
  await expect(page.getByRole('heading', { name: 'Backup' })).toBeInViewport();
});
