import { nullIfImportFailed } from '#device/services/null-if-import-failed.ts';

/**
 * Defers `task` until the page has loaded and the browser is idle. A task whose code can't be downloaded is dropped,
 * because the next visit runs it again.
 */
export function whenIdle(task: () => unknown): void {
  const run = () => void Promise.resolve(task()).catch(nullIfImportFailed);
  const schedule = () =>
    'requestIdleCallback' in window ? requestIdleCallback(run, { timeout: 5000 }) : setTimeout(run, 1000);
  if (document.readyState === 'complete') schedule();
  else addEventListener('load', schedule, { once: true });
}
