import manifest from '../../package.json' with { type: 'json' };
import { expect, test } from './support/app-test.ts';
import { openSettings } from './support/settings.ts';

test('Settings shows the number of the release, and the build beside it', async ({ page }) => {
  await openSettings(page);
  await page.getByText('Technical details').click();
  const fact = (name: string) => page.locator(`dt:text-is("${name}") + dd`);
  await expect(fact('Version')).toHaveText(manifest.version);
  await expect(fact('Version')).toBeVisible();
  await expect(fact('Build')).not.toBeEmpty();
});
