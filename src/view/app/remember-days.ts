/** Decides when the coming days are remembered for the first paint of Today. */
import { renderUpcomingDays } from '#view/screens/today/render-upcoming-days.tsx';
import { readFirstPaint } from '#device/services/device/first-paint.ts';
import {
  hasRememberedDays,
  clearRememberedDays,
  saveRememberedDays,
  type RememberedDay,
} from '#device/services/device/remembered-days.ts';
import { whenIdle } from '#device/services/device/when-idle.ts';
import type { Services } from '#device/services/services.ts';
import { startScript } from '#device/services/updates/chunk-reload.ts';
import { hasAnyProgress } from './returning-learner.ts';

/** The log has to rest this long, so that a series of changes costs the work only once. */
const PAUSE_MS = 1_000;

/**
 * Remembers the days now and after each change of the log. While `isHeld` says that the learner is in the middle of
 * something, that waits until they have finished or leave the app.
 */
export function startRememberingDays(services: Services, isHeld: () => boolean): void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  /** Counts the changes and the runs, so that a run notices when it is outdated. */
  let latest = 0;

  const remember = async (): Promise<void> => {
    const own = ++latest;
    // `followReturning` may still be reading the log.
    if (!readFirstPaint().isReturning && !(await hasAnyProgress(services.progress))) return;
    const now = services.clock.now();
    const days: Record<number, RememberedDay> = {};
    for await (const [day, html] of renderUpcomingDays(services, now)) {
      days[day] = html;
      // A hidden page has no taps to answer, and may be ended at any moment.
      if (!document.hidden) await new Promise((resolve) => setTimeout(resolve));
      if (own !== latest) return;
    }
    if (own !== latest) return;
    if (Object.keys(days).length === 0) clearRememberedDays();
    else saveRememberedDays({ app: startScript(), offset: now.offset, days });
  };
  const rememberIfFree = (): void => (isHeld() && !document.hidden ? rememberSoon() : void remember());
  const rememberSoon = (): void => {
    clearTimeout(timer);
    timer = setTimeout(() => whenIdle(rememberIfFree), PAUSE_MS);
  };

  services.progress.subscribe(() => {
    latest++;
    rememberSoon();
  });
  // A page is also hidden when the learner navigates away, and must not begin a transaction then. The timer only fires
  // in a page that is still running.
  document.addEventListener('visibilitychange', () => {
    if (document.hidden && !hasRememberedDays()) setTimeout(() => void remember());
  });
  rememberIfFree();
}
