import type { Page } from '@playwright/test';

/** Collects everything that goes wrong on a page from now on. The list grows while the page is open. */
export async function collectPageErrors(page: Page, site: string): Promise<readonly string[]> {
  const trouble: string[] = [];
  page.on('console', (message) => {
    if (message.type() === 'error' || message.type() === 'warning') trouble.push(`console: ${message.text()}`);
  });
  page.on('pageerror', (error) => trouble.push(`error: ${error.message}`));
  page.on('request', (request) => {
    if (!request.url().startsWith(site)) trouble.push(`asks elsewhere: ${request.url()}`);
  });
  await page.exposeFunction('reportViolation', (words: string) => trouble.push(words));
  await page.addInitScript(() => {
    document.addEventListener('securitypolicyviolation', ({ violatedDirective, blockedURI, sample }) => {
      Reflect.get(window, 'reportViolation')(`policy: ${violatedDirective} ${blockedURI} ${sample}`);
    });
  });
  return trouble;
}
