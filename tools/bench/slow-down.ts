import type { Page } from '@playwright/test';

/** Slows the processor down as much as Lighthouse's mobile preset, until the page is closed. */
export async function slowDown(page: Page): Promise<void> {
  const devTools = await page.context().newCDPSession(page);
  await devTools.send('Emulation.setCPUThrottlingRate', { rate: 4 });
}
