/** The hour that a review has offered for the reminder, or that the learner has chosen. Settings begin with it. */
import { keepText, keptText } from '#device/services/device/web-storage.ts';

export const hourWords = (hour: number): string => `${String(hour).padStart(2, '0')}:00`;

export const keepReminderHour = (hour: number): boolean => keepText('localStorage', 'reminderHour', String(hour));

export function keptReminderHour(): number | null {
  const kept = keptText('localStorage', 'reminderHour') ?? '';
  return /^(1?\d|2[0-3])$/.test(kept) ? Number(kept) : null;
}
