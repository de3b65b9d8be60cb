/** The hour that a review has offered for the reminder, or that the learner has chosen. Settings begin with it. */
import { writeWebStorage, readWebStorage } from '#device/services/device/web-storage.ts';

export const formatHour = (hour: number): string => `${String(hour).padStart(2, '0')}:00`;

export const saveReminderHour = (hour: number): boolean =>
  writeWebStorage('localStorage', 'reminderHour', String(hour));

export function readReminderHour(): number | null {
  const kept = readWebStorage('localStorage', 'reminderHour') ?? '';
  return /^(1?\d|2[0-3])$/.test(kept) ? Number(kept) : null;
}
