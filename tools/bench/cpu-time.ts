import type { Page } from '@playwright/test';
import { CPU_SLOWDOWN_FACTOR } from './throttle.ts';

/**
 * Returns the CPU time in ms that all of Chromium's processes use during `work`, scaled to a phone's speed. We use CPU
 * time because DevTools can't throttle a worker or the process that writes to disk, and because other programs on the
 * machine barely affect it.
 */
export async function measurePhoneCpuMs(page: Page, work: () => Promise<unknown>): Promise<number> {
  const devTools = await page.context().browser()?.newBrowserCDPSession();
  if (devTools === undefined) throw new Error('the page has no browser');
  const readTotalCpuMs = async (): Promise<number> => {
    const { processInfo } = await devTools.send('SystemInfo.getProcessInfo');
    return processInfo.reduce((sum, { cpuTime }) => sum + cpuTime * 1000, 0);
  };
  const startMs = await readTotalCpuMs();
  await work();
  return CPU_SLOWDOWN_FACTOR * ((await readTotalCpuMs()) - startMs);
}
