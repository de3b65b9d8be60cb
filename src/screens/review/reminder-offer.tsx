import { useEffect, useState } from 'preact/hooks';
import { hourWords, keepReminderHour } from '#features/reminder/reminder-hour.ts';
import { saveReminder } from '#features/reminder/save-reminder.ts';
import { dismiss } from '#services/device/dismissals.ts';
import { useServices } from '#services/services.ts';
import { readSettings } from '#services/study/settings.ts';
import { Button } from '#ui/controls/button.tsx';
import { announce } from '#ui/layout/live-region.tsx';
import { Notice } from '#ui/layout/notice.tsx';

const SAVED = 'Open the saved file to add the reminder to your calendar. You can pick another time in Settings.';

/** Offers a daily reminder at the hour of this review. `onAnswered` has to move the focus, because the button disappears. */
export function ReminderOffer({ onAnswered }: { readonly onAnswered: () => void }) {
  const services = useServices();
  const [answer, setAnswer] = useState<'saved' | 'dismissed' | null>(null);
  const { at, offset } = services.clock.now();
  const hour = new Date(at + offset * 60_000).getUTCHours();
  // The offer is made once, even if it is ignored.
  useEffect(() => {
    dismiss('reminderDismissed');
    keepReminderHour(hour);
  }, []);
  const save = async () => {
    await saveReminder(services, hour, (await readSettings(services.progress)).reviewMinutesPerDay);
    setAnswer('saved');
    onAnswered();
    announce(SAVED);
  };
  const close = () => {
    setAnswer('dismissed');
    onAnswered();
  };
  if (answer === 'dismissed') return null;
  if (answer === 'saved') return <Notice tone="good">{SAVED}</Notice>;
  return (
    <Notice onDismiss={close} actions={<Button onClick={() => void save()}>Add to my calendar</Button>}>
      Want a daily reminder at {hourWords(hour)}? You can also add one later, in Settings.
    </Notice>
  );
}
