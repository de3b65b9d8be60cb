import type { Settings } from '#study/progress/log/settings.ts';

export const formatHour = (hour: number): string => `${String(hour).padStart(2, '0')}:00`;

export const hasReminderHour = ({ reminderHour }: Settings): boolean => reminderHour >= 0;
