/** Checks every page of the course on the narrowest screen. The short tests look only at typical screens. */
import { expect, open, test } from '../e2e/support/app-test.ts';
import { conceptPages, moduleContent } from '../e2e/support/course.ts';
import { answerAnyhow, atStep, turnPage } from '../e2e/support/learner.ts';
import { overflow } from '../e2e/support/overflow.ts';

test.describe('on a screen of 320 px, nothing scrolls sideways', () => {
  test.use({ viewport: { width: 320, height: 568 } });

  for (const module of ['5.1', '5.2', '5.3'])
    test(`in any section of ${module}, at any step, before and after its answer`, async ({ page }) => {
      for (const { id } of moduleContent(module).sections) {
        await open(page, `learn/${module}/${id}/`);
        await expect(page.locator('main h1')).toBeFocused();
        const steps = await atStep(page, 1);
        for (let step = 1; step < steps; step++) {
          await atStep(page, step);
          expect.soft(await overflow(page), `${id}, step ${step}`).toEqual([]);
          await answerAnyhow(page);
          expect.soft(await overflow(page), `${id}, step ${step}, answered`).toEqual([]);
          const show = page.getByRole('button', { name: 'Show answer', exact: true });
          if (await show.isVisible()) {
            await show.click();
            expect.soft(await overflow(page), `${id}, step ${step}, with its answer shown`).toEqual([]);
          }
          if (step < steps - 1) await turnPage(page);
        }
      }
    });

  test('on the page of any concept', async ({ page }) => {
    for (const { id, name } of conceptPages().concepts) {
      await open(page, `concepts/${id}/`);
      await expect(page.getByRole('heading', { level: 1, name, exact: true })).toBeVisible();
      expect.soft(await overflow(page), id).toEqual([]);
    }
  });
});
