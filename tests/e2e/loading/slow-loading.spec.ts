/** A screen shows nothing half-finished while its data or code is still loading. */
import { expect, open, test } from '../support/app-test.ts';
import { enableMarkdown, fillNewCard, buttonNamed, saveCard } from '../support/own-cards.ts';
import { seedStudiedWeeks } from '../support/studied-weeks.ts';

test.use({ viewport: { width: 360, height: 740 }, serviceWorkers: 'block' });

/**
 * Runs in the page, and records every position at which each control is visible. Defines `window.movedControls()`,
 * which lists the controls that had more than one position.
 */
function watchControls(): void {
  const topsByControl = new Map<Element, Set<number>>();
  const recordPositions = (): void => {
    for (const control of document.querySelectorAll('main section :is(button, summary)')) {
      if (control.checkVisibility()) {
        topsByControl.set(
          control,
          (topsByControl.get(control) ?? new Set<number>()).add(
            Math.round(control.getBoundingClientRect().top + scrollY),
          ),
        );
      }
    }
  };
  new MutationObserver(recordPositions).observe(document.body, { childList: true, subtree: true });
  Reflect.set(window, 'movedControls', () =>
    [...topsByControl].flatMap(([control, { size }]) => (size > 1 ? control.textContent : [])),
  );
}

test('no control in Settings moves while the page loads', async ({ page, site }) => {
  await seedStudiedWeeks(page, site.url);
  await open(page, 'you/');
  const link = page.getByRole('main').getByRole('link', { name: 'Settings' });
  await page.evaluate(watchControls);
  await link.tap();
  await expect(page.getByLabel('New cards per day')).toBeVisible();
  await expect(page.getByText(/ready for offline use/i)).toBeVisible();
  expect(await page.evaluate('movedControls()')).toEqual([]);
});

for (const path of ['cards/cram/?from=mine', 'review/']) {
  test(`${path} only presents a formatted card once its text is rendered`, async ({ page }) => {
    await fillNewCard(page, 'What is a **lease**?', 'A lock that expires');
    await enableMarkdown(page);
    await saveCard(page);
    await page.addInitScript(() =>
      new MutationObserver(() => {
        const text = document.querySelector('main')?.textContent ?? '';
        if (text.includes('Show answer') && !text.includes('What is a lease?')) Reflect.set(window, 'wasBlank', true);
      }).observe(document, { childList: true, subtree: true }),
    );
    await open(page, path);
    await expect(buttonNamed(page, 'Show answer')).toBeVisible();
    await expect(page.locator('main strong')).toHaveText('lease');
    expect(await page.evaluate('window.wasBlank')).toBeUndefined();
  });
}
