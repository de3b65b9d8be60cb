import { useId, useState } from 'preact/hooks';
import { saveReminder } from '#features/reminder/save-reminder.ts';
import { useServices } from '#services/services.ts';
import { Button } from '#ui/controls/button.tsx';
import { announce } from '#ui/layout/live-region.tsx';
import { Sheet } from '#ui/layout/sheet.tsx';
import { Part } from '#features/page/you-page.tsx';
import styles from './settings-screen.module.css';

const hours = Array.from({ length: 24 }, (_, hour) => ({ hour, words: `${String(hour).padStart(2, '0')}:00` }));
const EVENING = 19;

interface ReminderPartProps {
  /** How long a review may take. */
  readonly minutes: number;
}

/** Offers a daily reminder for the learner's own calendar, which needs neither a server nor a permission. */
export function ReminderPart({ minutes }: ReminderPartProps) {
  const services = useServices();
  const id = useId();
  const [hour, setHour] = useState(EVENING);
  const [isSaved, setSaved] = useState(false);
  const save = async () => {
    await saveReminder(services, hour, minutes);
    setSaved(true);
    announce('Saved. Open the file to add it to your calendar.');
  };
  return (
    <Part title="Reminders">
      <Sheet>
        <p>Quorum does not send notifications, but your calendar can remind you to review.</p>
        <div class={styles.reminder}>
          <label class={styles.label} for={id}>
            Every day at
          </label>
          <select
            id={id}
            class={styles.select}
            value={hour}
            onChange={(event) => setHour(Number(event.currentTarget.value))}
          >
            {hours.map(({ hour: each, words }) => (
              <option key={each} value={each}>
                {words}
              </option>
            ))}
          </select>
          <Button onClick={() => void save()}>Make a calendar file</Button>
        </div>
        {isSaved && (
          <p>
            Saved as <code>quorum-reminder.ics</code>. Open it to add the reminder to your calendar, where you can
            delete it at any time.
          </p>
        )}
        <p class="quiet">
          If you install the app, its icon can show how many cards are in today’s review. The number updates when you
          open Today.
        </p>
      </Sheet>
    </Part>
  );
}
