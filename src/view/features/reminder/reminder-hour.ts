/** The reminder hour that was offered after a review or chosen by the learner. It's the default in Settings. */
import { writeWebStorage, readWebStorage } from '#device/services/browser/web-storage.ts';

export const formatHour = (hour: number): string => `${String(hour).padStart(2, '0')}:00`;

export const saveReminderHour = (hour: number): boolean =>
  writeWebStorage('localStorage', 'reminderHour', String(hour));

/** Returns the saved hour, from 0 to 23, or `null` if there isn't a valid one. */
export function readReminderHour(): number | null {
  const savedHour = readWebStorage('localStorage', 'reminderHour') ?? '';
  return /^(1?\d|2[0-3])$/.test(savedHour) ? Number(savedHour) : null;
}
