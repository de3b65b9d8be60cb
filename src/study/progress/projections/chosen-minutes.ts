import { defaultSettings } from '#study/progress/log/settings.ts';
import type { SettingsRow } from './rows.ts';

const NEW_CARDS_PER_MINUTE = 2 / 3;

/** Returns the settings after a choice of minutes. The new cards follow the minutes, unless the learner has set them. */
export function withChosenMinutes(settings: SettingsRow, minutesPerDay: number): SettingsRow {
  const newCardsPerDay = settings.hasSetNewCards
    ? settings.newCardsPerDay
    : Math.max(defaultSettings.newCardsPerDay, Math.round(NEW_CARDS_PER_MINUTE * minutesPerDay));
  return { ...settings, minutesPerDay, newCardsPerDay, hasChosenMinutes: true };
}
