/** Helpers for the files that aren't part of the first install, and the pages that need them. */
import { expect, type Page } from '@playwright/test';
import { buildAnkiPackage } from '#tests/optional/card-files/support/anki-packages.ts';
import { open } from './app-test.ts';
import { openArticle } from './article.ts';
import { buttonNamed } from './own-cards.ts';

/** Returns the paths of the files in the cache for optional content. */
export const listCachedOptionalFiles = (page: Page): Promise<readonly string[]> =>
  page.evaluate(async () => {
    const cache = await caches.open(`quorum-optional ${new URL('/', location.href).href}`);
    return (await cache.keys()).map(({ url }) => new URL(url).pathname.slice(1));
  });

/** Waits until the installed app has downloaded its optional files too. */
export async function waitForOptionalFiles(page: Page): Promise<void> {
  await open(page, 'you/settings/');
  // The last release has the longer wording.
  await expect(page.getByText(/^Ready for offline use$|This device is ready for offline use/)).toBeVisible();
}

/** Opens a deeper section and the design tool. Each needs both optional content and optional code. */
export async function expectOptionalPagesToOpen(page: Page): Promise<void> {
  await openArticle(page, 'learn/5.3/splitting-the-data/');
  // The section's figure is optional code. Its text alone can open from a file that the update didn't change.
  await expect(page.getByRole('button', { name: 'Add D' })).toBeVisible();
  await open(page, 'design/etcd/#v=1');
  await expect(buttonNamed(page, 'Add to a design review')).toBeVisible();
}

/** Chooses a package with one card on the open import screen, which then needs the on-demand parser. */
export async function chooseAnkiPackage(page: Page): Promise<void> {
  const buffer = buildAnkiPackage([{ fields: ['Lease?', 'A lock'], cards: [{ deck: 'Ops' }] }], 3, {});
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), buttonNamed(page, 'Choose a file').tap()]);
  await chooser.setFiles({ name: 'ops.apkg', mimeType: 'application/octet-stream', buffer });
}
