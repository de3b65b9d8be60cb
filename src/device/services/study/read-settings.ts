import type { SettingsRow } from '#study/progress/projections/rows.ts';
import { defaultSettings } from '#study/progress/log/settings.ts';
import type { ProgressStore } from './progress-service.ts';

/** The learner's settings, with the default for each one that was never changed or cannot be read. */
export async function readSettings(progress: ProgressStore): Promise<SettingsRow> {
  const row = await progress.row('settings', 'all');
  return { ...defaultSettings, ...(row.ok ? row.value : undefined) };
}
