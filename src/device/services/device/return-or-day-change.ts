import { dayStartMs, toStudyDay } from '#study/scheduling/study-day.ts';
import { systemClock } from './clock.ts';

/** Timers stand still while a device sleeps, and the clock or the time zone can be changed, so one timer is not enough. */
const LONGEST_WAIT_MS = 30_000;

/**
 * Calls `listener` when what a screen shows may have become outdated without any change of the log: when the learner
 * returns to the app, and when the study day changes. Returns a function that stops this.
 */
export function onReturnOrDayChange(listener: () => void): () => void {
  if (typeof document === 'undefined') return () => {};
  let day = toStudyDay(systemClock.now());
  let timer: ReturnType<typeof setTimeout> | undefined;

  const look = (hasReturned: boolean) => {
    const now = systemClock.now();
    const dayBefore = day;
    day = toStudyDay(now);
    clearTimeout(timer);
    timer = setTimeout(lookAtDay, Math.min(dayStartMs(day + 1, now.offset) - now.at, LONGEST_WAIT_MS));
    if (hasReturned || day !== dayBefore) listener();
  };
  const lookAtDay = () => look(false);
  const lookOnReturn = () => look(document.visibilityState === 'visible');

  lookAtDay();
  document.addEventListener('visibilitychange', lookOnReturn);
  window.addEventListener('focus', lookAtDay);
  return () => {
    clearTimeout(timer);
    document.removeEventListener('visibilitychange', lookOnReturn);
    window.removeEventListener('focus', lookAtDay);
  };
}
