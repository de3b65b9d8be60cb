/** Opens every design model with its defaults on a small phone. */
import { expect, open, test } from '../support/app-test.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' }, viewport: { width: 360, height: 740 } });

for (const model of ['postgresql', 'redis', 'etcd', 'kafka', 'cassandra', 'lock', 'retry', 'outbox']) {
  test(`the verdict on the defaults of ${model} starts on screen, and late results don’t move it`, async ({ page }) => {
    // Record every vertical position that the first risk row ever has.
    await page.addInitScript(() => {
      const tops = new Set<number>();
      Object.assign(globalThis, { tops });
      new MutationObserver(() => {
        const row = document.querySelector('[id^=risk-]');
        if (row) tops.add(row.getBoundingClientRect().top);
      }).observe(document, { childList: true, subtree: true, characterData: true });
    });
    await open(page, `design/${model}/#v=1`);
    await expect(page.locator('#compare')).toBeVisible();
    await expect(page.getByText('Comparing other configurations…')).toHaveCount(0);
    expect(await page.evaluate(() => Reflect.get(globalThis, 'tops').size)).toBe(1);
    const footerBox = await page.locator('[data-foot]').boundingBox();
    const rowBox = await page.locator('[id^=risk-]').first().boundingBox();
    expect((rowBox?.y ?? Infinity) + (rowBox?.height ?? 0)).toBeLessThanOrEqual(footerBox?.y ?? 0);
  });
}
