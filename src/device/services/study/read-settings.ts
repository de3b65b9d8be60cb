import type { SettingsRow } from '#study/progress/projections/rows.ts';
import { defaultSettings } from '#study/progress/log/settings.ts';
import type { ProgressStore } from '#device/storage/progress-store.ts';

/** Returns the learner's settings, with defaults for any that were never changed or can't be read. */
export async function readSettings(progress: ProgressStore): Promise<SettingsRow> {
  const row = await progress.row('settings', 'all');
  return { ...defaultSettings, ...(row.ok ? row.value : undefined) };
}
