import type { Page } from '@playwright/test';

/** How many times slower than this machine we assume a phone to be. */
export const CPU_SLOWDOWN_FACTOR = 4;

export const phonePageOptions = { viewport: { width: 360, height: 740 } } as const;

/**
 * Throttles the page's main thread until the page is closed or the returned function is called. Throttling keeps a core
 * busy even while the page is idle, so only throttle one page at a time.
 */
export async function throttleCpu(page: Page): Promise<() => Promise<unknown>> {
  const devTools = await page.context().newCDPSession(page);
  await devTools.send('Emulation.setCPUThrottlingRate', { rate: CPU_SLOWDOWN_FACTOR });
  return () => devTools.send('Emulation.setCPUThrottlingRate', { rate: 1 });
}

/** Gives the page a slow 4G network: 150 ms of latency per request, and 1.6 Mbit/s shared by all downloads. */
export async function throttleNetwork(page: Page): Promise<void> {
  const devTools = await page.context().newCDPSession(page);
  await devTools.send('Network.enable');
  await devTools.send('Network.emulateNetworkConditions', {
    offline: false,
    latency: 150,
    downloadThroughput: 1_600_000 / 8,
    uploadThroughput: 750_000 / 8,
  });
}
