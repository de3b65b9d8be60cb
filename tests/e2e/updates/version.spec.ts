import manifest from '../../../package.json' with { type: 'json' };
import { expect, open, test } from '../support/app-test.ts';

test('Settings shows the version number and the build ID', async ({ page }) => {
  await open(page, 'you/settings/');
  await page.getByText('Technical details').click();
  const detailValue = (name: string) => page.locator(`dt:text-is("${name}") + dd`);
  await expect(detailValue('Version')).toHaveText(manifest.version);
  await expect(detailValue('Version')).toBeVisible();
  await expect(detailValue('Build')).not.toBeEmpty();
});
