import type { VNode } from 'preact';
import { capitalise } from '#base/capitalise.ts';
import { formatCardsLeft, formatStepsLeft } from '#view/features/day/deadline-text.ts';
import { formatDate } from '#view/features/formatting/format-date.ts';
import type { DayOverview } from '#study/planner/day-overview.ts';
import { hasWeekday } from '#study/planner/deadline-pace.ts';
import type { Deadline } from '#study/planner/deadline.ts';
import { hasMissedChosenDays } from '#study/planner/missed-days.ts';
import { countNewDeadlineCards } from '#study/planner/new-cards.ts';
import { weekdays } from '#study/progress/log/settings.ts';
import { href } from '#device/services/device/navigation-service.ts';
import { Icon } from '#view/ui/styles/icon.tsx';
import styles from './returning.module.css';

/**
 * Shows the deadline and what's left to do. It uses dates and weekday names instead of "today", because a study day
 * lasts past midnight.
 */
export function DeadlineCard({ deadline, day }: { readonly deadline: Deadline; readonly day: DayOverview }): VNode {
  const { module, steps } = deadline;
  const newCardCount = day.collection && countNewDeadlineCards(day.collection);
  const isFinished = steps.length === 0 && newCardCount === 0;
  return (
    <a class={styles.deadline} href={href('/you/settings/#deadline')} data-hue={module?.hue}>
      <Icon name="clock" />
      <b>{`${module ? `Module ${module.id}` : 'Course'} deadline: ${formatDate(deadline.day, day.today)} `}</b>
      <span>{formatStepsLeft(deadline)} </span>
      {newCardCount !== null && <span>{formatCardsLeft(newCardCount)} </span>}
      {!isFinished && deadline.day > day.today && <StudyDays deadline={deadline} day={day} />}
    </a>
  );
}

/**
 * Prompts the learner if they haven't chosen their study days or keep missing them. Otherwise, describes the chosen
 * days.
 */
function StudyDays({ deadline, day }: { readonly deadline: Deadline; readonly day: DayOverview }): VNode {
  const prompt = findStudyDaysPrompt(day);
  if (!prompt) return <span>{formatStudyDays(deadline, day)}</span>;
  return (
    <span class={styles.question}>
      {prompt.reason} <u>{prompt.action}</u>
    </span>
  );
}

function findStudyDaysPrompt({
  rows,
  today,
}: DayOverview): { readonly reason: string; readonly action: string } | undefined {
  // `readyByWeekdays` is a bitmask of the chosen weekdays, and is 0 until the learner chooses.
  if (rows.settings.readyByWeekdays === 0) return { reason: 'Which days will you study?', action: 'Choose your days' };
  if (hasMissedChosenDays(rows, today)) return { reason: 'Do your study days still fit?', action: 'Check your days' };
  return undefined;
}

function formatStudyDays({ nextDay }: Deadline, { rows: { settings } }: DayOverview): string {
  if (nextDay === null) return 'You have no study days left after this one.';
  const chosenWeekdays = weekdays.filter((_, index) => hasWeekday(settings.readyByWeekdays, index));
  if (chosenWeekdays.length === weekdays.length) return 'Your days: every day.';
  return `Your days: ${chosenWeekdays.map((name) => capitalise(name.slice(0, 3))).join(', ')}.`;
}
