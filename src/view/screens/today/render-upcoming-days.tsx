/** Draws Today as it will look on the coming days if the log stays as it is. */
import { render, type VNode } from 'preact';
import { DAY_MS, type Instant, type StudyDay } from '#study/scheduling/study-day.ts';
import { nullIfUnavailable } from '#device/services/content/null-if-unavailable.ts';
import type { RememberedDay } from '#device/services/device/remembered-days.ts';
import { ServicesContext, type Services } from '#device/services/services.ts';
import { DayView } from './returning.tsx';
import { readToday } from '#device/services/study/read-day.ts';
import { StudyWeek } from './study-week.tsx';

/** Today and the week after it. */
const DAYS = 8;

/** Yields nothing if the log or the course cannot be read, or if nobody has begun the course. */
export async function* renderUpcomingDays(
  services: Services,
  now: Instant,
): AsyncIterable<readonly [StudyDay, RememberedDay]> {
  const { content } = services;
  const course = await Promise.all([content.track(), content.deck(), content.puzzles()]).catch(nullIfUnavailable);
  const read = course && (await readToday(services, course[0].modules));
  if (!read?.ok) return;
  for (let ahead = 0; ahead < DAYS; ahead++) {
    const day = read.value.dayAt({ ...now, at: now.at + ahead * DAY_MS });
    // The notice about open choices has a button, which could not work before the app has started.
    if (!day || day.openChoices > 0) return;
    yield [
      day.today,
      { week: htmlOf(<StudyWeek day={day} />, services), steps: htmlOf(<DayView day={day} />, services) },
    ];
  }
}

/** The HTML of the first render. The view is removed before its effects run, so it loads nothing. */
function htmlOf(view: VNode, services: Services): string {
  const holder = document.createElement('div');
  render(<ServicesContext.Provider value={services}>{view}</ServicesContext.Provider>, holder);
  const html = holder.innerHTML;
  render(null, holder);
  return html;
}
