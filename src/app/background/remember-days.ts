/** Decides when to cache Today's HTML for the coming days, which `public/boot.js` shows in the first paint. */
import { renderUpcomingDays } from '#view/screens/today/render-upcoming-days.tsx';
import { readFirstPaint } from '#device/services/browser/first-paint.ts';
import {
  hasRememberedDays,
  clearRememberedDays,
  saveRememberedDays,
  type RememberedDay,
} from '#device/services/browser/remembered-days.ts';
import type { Services } from '#device/services/services.ts';
import { getStartScriptUrl } from '#device/services/updates/chunk-reload.ts';
import { hasAnyProgress } from '#app/services/returning-learner.ts';
import { createSettledTask } from './settled-task.ts';

/**
 * Caches the coming days now, and again after each change to the log. While `isHeld` reports that the learner is in the
 * middle of an activity, this waits until they finish or leave the app.
 */
export function startRememberingDays(services: Services, isHeld: () => boolean): void {
  /** Incremented by every log change and every run, so that a run can tell when it's out of date. */
  let latestGeneration = 0;

  const cacheDays = async (): Promise<void> => {
    const generation = ++latestGeneration;
    // Skip new visitors. Check the log as well as `isReturning`, because `trackReturningLearner` may not have set that
    // yet.
    if (!readFirstPaint().isReturning && !(await hasAnyProgress(services.progress))) return;
    const now = services.clock.now();
    const days: Record<number, RememberedDay> = {};
    for await (const [day, html] of renderUpcomingDays(services, now)) {
      days[day] = html;
      // Yield between days to stay responsive, unless the page is hidden: it then gets no input, and may be killed at
      // any moment.
      if (!document.hidden) await new Promise((resolve) => setTimeout(resolve));
      if (generation !== latestGeneration) return;
    }
    if (generation !== latestGeneration) return;
    if (Object.keys(days).length === 0) clearRememberedDays();
    else saveRememberedDays({ app: getStartScriptUrl(), offset: now.offset, days });
  };
  const { runUnlessBusy, schedule } = createSettledTask(cacheDays, isHeld);

  services.progress.subscribe(() => {
    latestGeneration++;
    schedule();
  });
  // If there's no cache when the learner leaves the app, build it now. A page is also hidden when it's about to be
  // unloaded, and mustn't start a transaction then. The timeout guards against that, because it only fires if the page
  // is still running.
  document.addEventListener('visibilitychange', () => {
    if (document.hidden && !hasRememberedDays()) setTimeout(() => void cacheDays());
  });
  runUnlessBusy();
}
