/** Defers `run` until the page has loaded and the browser is idle. */
export function whenIdle(run: () => void): void {
  const schedule = () =>
    'requestIdleCallback' in window ? requestIdleCallback(run, { timeout: 5000 }) : setTimeout(run, 1000);
  if (document.readyState === 'complete') schedule();
  else addEventListener('load', schedule, { once: true });
}
