import type { Page } from '@playwright/test';

/**
 * Delays the requests that match `pattern` until the returned function is called. The route stays in place afterwards,
 * because Chromium can lose a request that starts while a page's last route is being removed
 * (https://github.com/microsoft/playwright/issues/41802). For the same reason, don't give a route `times`.
 */
export async function holdRequests(page: Page, pattern: Parameters<Page['route']>[0]): Promise<() => void> {
  let release = (): void => {};
  const gate = new Promise<void>((resolve) => (release = resolve));
  await page.route(pattern, (route) => gate.then(() => route.continue()));
  return release;
}
