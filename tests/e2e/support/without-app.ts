import type { Page } from '@playwright/test';

/**
 * Keeps a page as the server sent it, by emptying the app's scripts. Failing their requests wouldn't do, because
 * `public/repair.js` then reloads the page two seconds later.
 */
export async function keepAppFromStarting(page: Page): Promise<void> {
  await page.route('**/assets/*.js', (route) => route.fulfill({ contentType: 'text/javascript', body: '' }));
}
