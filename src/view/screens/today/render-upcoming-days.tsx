/**
 * Renders the Today screen as it will look on each of the coming days, assuming that the log doesn't change. The HTML
 * is cached, so that `public/boot.js` can show it before the app has started.
 */
import { render, type VNode } from 'preact';
import { DAY_MS, type Instant, type StudyDay } from '#study/scheduling/study-day.ts';
import { nullIfUnavailable } from '#device/services/content/null-if-unavailable.ts';
import type { RememberedDay } from '#device/services/browser/remembered-days.ts';
import { ServicesContext, type Services } from '#device/services/services.ts';
import { preloadSyncNotice } from './preload-sync-notice.ts';
import { DayView } from './returning.tsx';
import { readToday } from '#device/services/study/read-day.ts';
import { StudyWeek } from './study-week.tsx';

/** Today and the week after it. */
const DAYS_TO_RENDER = 8;

/**
 * Yields each day's HTML, starting with today. Yields nothing if the log or the course can't be read, if the learner
 * hasn't started studying, or if they have edit conflicts to resolve.
 */
export async function* renderUpcomingDays(
  services: Services,
  now: Instant,
): AsyncIterable<readonly [StudyDay, RememberedDay]> {
  const { content } = services;
  const courseFiles = await Promise.all([content.track(), content.deck(), content.puzzles()]).catch(nullIfUnavailable);
  const result = courseFiles && (await readToday(services, courseFiles[0]));
  if (!result?.ok) return;
  await preloadSyncNotice(services);
  for (let daysAhead = 0; daysAhead < DAYS_TO_RENDER; daysAhead++) {
    const day = result.value.getDayOverview({ ...now, at: now.at + daysAhead * DAY_MS });
    // The notice about edit conflicts has a button, which wouldn't work until the app has started.
    if (!day || day.writingConflictCount > 0) return;
    yield [
      day.today,
      { week: renderToHtml(<StudyWeek day={day} />, services), steps: renderToHtml(<DayView day={day} />, services) },
    ];
  }
}

/** Returns the HTML of the view's first render. The view is unmounted before its effects run, so it loads nothing. */
function renderToHtml(view: VNode, services: Services): string {
  const container = document.createElement('div');
  render(<ServicesContext.Provider value={services}>{view}</ServicesContext.Provider>, container);
  const html = container.innerHTML;
  render(null, container);
  return html;
}
