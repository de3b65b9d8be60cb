import type { Page } from '@playwright/test';

/**
 * Measures the processor time of all processes of Chromium together, because DevTools cannot slow down a worker or the
 * process that writes to the disk. Other programs on the machine hardly change this time.
 */
export async function measureCpuMs(page: Page, work: () => Promise<unknown>): Promise<number> {
  const devTools = await page.context().browser()?.newBrowserCDPSession();
  if (devTools === undefined) throw new Error('the page has no browser');
  const usedMs = async (): Promise<number> => {
    const { processInfo } = await devTools.send('SystemInfo.getProcessInfo');
    return processInfo.reduce((sum, { cpuTime }) => sum + cpuTime * 1000, 0);
  };
  const before = await usedMs();
  await work();
  return (await usedMs()) - before;
}
