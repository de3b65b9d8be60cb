import { whenIdle } from '#device/services/browser/when-idle.ts';

/** A burst of requests only runs the task once, this long after the last of them. */
const DEBOUNCE_MS = 1_000;

export interface SettledTask {
  readonly runUnlessBusy: () => void;
  /** Runs the task once the requests have stopped and the browser is idle. */
  readonly schedule: () => void;
}

/**
 * Wraps background work that mustn't slow down studying. While `isHeld` reports that the learner is in the middle of an
 * activity, the task waits until they finish or leave the app.
 */
export function createSettledTask(task: () => Promise<unknown>, isHeld: () => boolean): SettledTask {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const runUnlessBusy = (): void => (isHeld() && !document.hidden ? schedule() : void task());
  const schedule = (): void => {
    clearTimeout(timer);
    timer = setTimeout(() => whenIdle(runUnlessBusy), DEBOUNCE_MS);
  };
  return { runUnlessBusy, schedule };
}
