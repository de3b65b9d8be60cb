import { useId, useState } from 'preact/hooks';
import { capitalise } from '#base/capitalise.ts';
import { formatList } from '#base/format-list.ts';
import { formatHour, hasReminderHour } from '#view/features/reminder/reminder-hour.ts';
import { saveReminder } from '#view/features/reminder/save-reminder.ts';
import { hasDeadlineRhythm } from '#view/features/reminder/reminder-days.ts';
import { weekdays, type Settings } from '#study/progress/log/settings.ts';
import { hasWeekday } from '#study/planner/days-off.ts';
import { toStudyDay } from '#study/scheduling/study-day.ts';
import { useServices } from '#device/services/services.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { announce } from '#view/ui/layout/live-region.tsx';
import { Disclosure } from '#view/ui/controls/disclosure.tsx';
import styles from './settings-screen.module.css';
import { formatReviewSchedule } from './weekly-setting.tsx';

const hourOptions = Array.from({ length: 24 }, (_, hour) => ({ hour, label: formatHour(hour) }));
const DEFAULT_REMINDER_HOUR = 19;

interface ReminderSettingProps {
  readonly settings: Settings;
  readonly onHourChange: (hour: number) => void;
}

/** Creates a reminder for the learner's own calendar, which doesn't need a server or a notification permission. */
export function ReminderSetting({ settings, onHourChange }: ReminderSettingProps) {
  const services = useServices();
  const id = useId();
  const hour = hasReminderHour(settings) ? settings.reminderHour : DEFAULT_REMINDER_HOUR;
  const [advice, setAdvice] = useState('');
  const followsDeadline = hasDeadlineRhythm(settings, toStudyDay(services.clock.now()));
  const save = async () => {
    const message = await saveReminder(services, hour, settings);
    setAdvice(message);
    announce(message);
  };
  return (
    <Disclosure summary={settings.reviewOn === 'everyDay' ? 'Daily reminder' : 'Weekly reminder'}>
      <p>
        Quorum doesn’t send notifications, but your calendar can remind you to review.
        {followsDeadline && ` ${describeDeadlineRhythm(settings)}`}
      </p>
      <div class={styles.reminder}>
        <label class={styles.label} for={id}>
          {followsDeadline ? 'Remind me' : formatReviewSchedule(settings.reviewOn)} at
        </label>
        <select
          id={id}
          class={styles.select}
          value={hour}
          onChange={(event) => onHourChange(Number(event.currentTarget.value))}
        >
          {hourOptions.map(({ hour: optionHour, label }) => (
            <option key={optionHour} value={optionHour}>
              {label}
            </option>
          ))}
        </select>
        <Button onClick={() => void save()}>Create calendar file</Button>
      </div>
      {advice && <p>{advice} If an older Quorum reminder is still there afterwards, delete it.</p>}
      <p class="quiet">Create the file again whenever you change your deadline or your days.</p>
    </Disclosure>
  );
}

function describeDeadlineRhythm({ readyByWeekdays, reviewOn }: Settings): string {
  const chosenWeekdays = weekdays.filter((_, index) => hasWeekday(readyByWeekdays, index));
  // Until the learner has chosen any weekdays, every day counts.
  const untilDeadline = [0, weekdays.length].includes(chosenWeekdays.length)
    ? 'every day'
    : formatWeekdays(chosenWeekdays);
  const afterwards = reviewOn === 'everyDay' ? 'every day' : formatWeekdays([reviewOn]);
  return `It reminds you ${untilDeadline} until your deadline, and ${afterwards} after that.`;
}

const formatWeekdays = (names: readonly string[]): string =>
  `on ${formatList(names.map((name) => `${capitalise(name)}s`))}`;
