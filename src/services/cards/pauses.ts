import type { Pause } from '#card-files/limits.ts';

const SLICE_MS = 30;

/** Lets the page respond, and reports the progress, whenever work has gone on for longer than a moment. */
export function pauses(onProgress: (fraction: number) => void = () => {}): Pause {
  let since = performance.now();
  return async (fraction) => {
    if (performance.now() - since < SLICE_MS) return;
    onProgress(fraction);
    await new Promise((resolve) => setTimeout(resolve));
    since = performance.now();
  };
}
