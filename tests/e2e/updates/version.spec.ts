import manifest from '../../../package.json' with { type: 'json' };
import { expect, open, test } from '../support/app-test.ts';

test('Settings shows the number of the release, and the build beside it', async ({ page }) => {
  await open(page, 'you/settings/');
  await page.getByText('Technical details').click();
  const fact = (name: string) => page.locator(`dt:text-is("${name}") + dd`);
  await expect(fact('Version')).toHaveText(manifest.version);
  await expect(fact('Version')).toBeVisible();
  await expect(fact('Build')).not.toBeEmpty();
});
