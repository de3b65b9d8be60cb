import type { VNode } from 'preact';
import { formatDate } from '#view/features/formatting/format-date.ts';
import type { DayOverview } from '#study/planner/day-overview.ts';
import type { Deadline } from '#study/planner/deadline.ts';
import { listStudiedDays } from '#study/planner/recent-days.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { Icon } from '#view/ui/styles/icon.tsx';
import styles from './returning.module.css';

interface DeadlinePrompt {
  readonly title: string;
  readonly note?: string;
  readonly action: string;
}

/** Links to the deadline's settings, but only on a day when the learner has something to decide. */
export function DeadlineCard({ day }: { readonly day: DayOverview }): VNode | null {
  const { deadline } = day.plan;
  const prompt = deadline ? findWeekdaysPrompt(deadline, day) : (findDateOffer(day) ?? findMissedDatePrompt(day));
  if (!prompt) return null;
  return (
    <a class={styles.deadline} href={href('/you/settings/#deadline')}>
      <Icon name="clock" />
      <b>{prompt.title} </b>
      <span>
        {prompt.note && `${prompt.note} `}
        <u>{prompt.action}</u>
      </span>
    </a>
  );
}

/** Asks for the weekdays on the day that the date is set. `readyByWeekdays` is 0 until the learner chooses. */
function findWeekdaysPrompt(
  deadline: Deadline,
  { rows: { settings }, today }: DayOverview,
): DeadlinePrompt | undefined {
  const isAsked = settings.readyBySetDay === today && deadline.day > today && settings.readyByWeekdays === 0;
  return isAsked ? { title: 'Which days will you study?', action: 'Choose your days' } : undefined;
}

/** Offers a deadline on the day that the learner finishes their first section, unless they've ever set one. */
function findDateOffer({ rows: { days, settings, isCoursePassed }, today }: DayOverview): DeadlinePrompt | undefined {
  const firstReadingDay = Math.min(...days.filter(({ sectionsRead }) => sectionsRead > 0).map(({ day }) => day));
  const isOffered = firstReadingDay === today && settings.readyBySetDay === undefined && !isCoursePassed;
  return isOffered ? { title: 'Need to be ready by a date?', action: 'Set a deadline' } : undefined;
}

/** Tells the learner that they didn't finish in time, on their first day of study after the deadline. */
function findMissedDatePrompt({ modules, rows, today }: DayOverview): DeadlinePrompt | undefined {
  const { readyBy, readyByModule } = rows.settings;
  const isFirstDayAfter =
    readyBy > 0 && readyBy < today && listStudiedDays(rows.days, today - 1).every(({ day }) => day <= readyBy);
  const module = modules.find(({ id }) => id === readyByModule);
  const isUnfinished =
    readyByModule === '' ? !rows.isCoursePassed : module?.checkItemCount && !rows.passed.has(module.id);
  if (!isFirstDayAfter || !isUnfinished) return undefined;
  const title = `Your deadline was ${formatDate(readyBy, today)}`;
  return { title, note: 'You can carry on without one.', action: 'Set a new date' };
}
