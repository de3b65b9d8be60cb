import type { Page } from '@playwright/test';

/** Returns the paths of the files in the cache for optional content. */
export const listCachedOptionalFiles = (page: Page): Promise<readonly string[]> =>
  page.evaluate(async () => {
    const cache = await caches.open(`quorum-optional ${new URL('/', location.href).href}`);
    return (await cache.keys()).map(({ url }) => new URL(url).pathname.slice(1));
  });
