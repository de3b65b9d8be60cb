import type { Page } from '@playwright/test';

/**
 * Returns a live list of the page's problems from now on: console errors and warnings, uncaught errors, requests that
 * leave the site, and Content Security Policy violations.
 */
export async function collectPageErrors(page: Page, siteUrl: string): Promise<readonly string[]> {
  const errors: string[] = [];
  page.on('console', (message) => {
    if (message.type() === 'error' || message.type() === 'warning') errors.push(`console: ${message.text()}`);
  });
  page.on('pageerror', (error) => errors.push(`error: ${error.message}`));
  page.on('request', (request) => {
    if (!request.url().startsWith(siteUrl)) errors.push(`asks elsewhere: ${request.url()}`);
  });
  await page.exposeFunction('reportViolation', (description: string) => errors.push(description));
  await page.addInitScript(() => {
    document.addEventListener('securitypolicyviolation', ({ violatedDirective, blockedURI, sample }) => {
      Reflect.get(window, 'reportViolation')(`policy: ${violatedDirective} ${blockedURI} ${sample}`);
    });
  });
  return errors;
}
