/** Before the app starts, a page only has its inline styles, and it must already look right. */
import { expect, open, test } from '../support/app-test.ts';
import { captureElementStyles } from '#tests/e2e/support/element-styles.ts';
import { keepAppFromStarting } from '../support/without-app.ts';
import { routeGroups } from '../support/routes.ts';
import { firstQuestionOption } from '../support/first-question.ts';

test.use({ serviceWorkers: 'block' });

for (const [{ name, paths }, details] of routeGroups) {
  test(`none of ${name} changes when the complete stylesheet is loaded`, details, async ({ page }) => {
    await keepAppFromStarting(page);
    for (const path of paths) {
      await page.goto(path);
      await expect(page.locator('html')).toHaveAttribute('data-keeps-taps');
      const link = page.locator('link[href*="/style-"]');
      await link.evaluate((element: HTMLLinkElement) => void (element.rel ||= 'stylesheet'));
      await expect.poll(() => link.evaluate((element) => (element as HTMLLinkElement).sheet !== null)).toBe(true);
      const fullStyles = await captureElementStyles(page);
      await link.evaluate((element) => element.remove());
      expect.soft(await captureElementStyles(page), path).toEqual(fullStyles);
    }
  });
}

test('the link to the first lesson stays in place while the opening run plays', async ({ page }) => {
  await open(page, '');
  await firstQuestionOption(page, true).click();
  const lessonLink = page.getByRole('link', { name: 'Start the first section' });
  const tops = await lessonLink.evaluate(async (link) => {
    const seenTops = new Set<number>();
    while (!document.querySelector('main')?.textContent?.includes('You were charged')) {
      seenTops.add(Math.round(link.getBoundingClientRect().top));
      await new Promise((resolve) => requestAnimationFrame(resolve));
    }
    return [...seenTops.add(Math.round(link.getBoundingClientRect().top))];
  });
  expect(tops).toHaveLength(1);
  await expect(lessonLink).toBeInViewport({ ratio: 1 });
});
