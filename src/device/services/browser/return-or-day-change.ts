import { dayStartMs, toStudyDay } from '#study/scheduling/study-day.ts';
import { systemClock } from './clock.ts';

/** One long timer isn't enough, because timers pause while the device sleeps, and the clock or time zone can change. */
const MAX_POLL_INTERVAL_MS = 30_000;

/**
 * Calls `listener` when a screen may have become stale even though the log hasn't changed: when the learner returns to
 * the app, and when the study day changes. Returns an unsubscribe function.
 */
export function onReturnOrDayChange(listener: () => void): () => void {
  if (typeof document === 'undefined') return () => {};
  let day = toStudyDay(systemClock.now());
  let timer: ReturnType<typeof setTimeout> | undefined;

  /** Notifies the listener if needed, and sets a timer for the next check. */
  const checkAndReschedule = (hasReturned: boolean) => {
    const now = systemClock.now();
    const previousDay = day;
    day = toStudyDay(now);
    clearTimeout(timer);
    timer = setTimeout(checkForDayChange, Math.min(dayStartMs(day + 1, now.offset) - now.at, MAX_POLL_INTERVAL_MS));
    if (hasReturned || day !== previousDay) listener();
  };
  const checkForDayChange = () => checkAndReschedule(false);
  const handleVisibilityChange = () => checkAndReschedule(document.visibilityState === 'visible');

  checkForDayChange();
  document.addEventListener('visibilitychange', handleVisibilityChange);
  window.addEventListener('focus', checkForDayChange);
  return () => {
    clearTimeout(timer);
    document.removeEventListener('visibilitychange', handleVisibilityChange);
    window.removeEventListener('focus', checkForDayChange);
  };
}
