import type { SettingValues } from './model.ts';

/** The allowed values for each setting, keyed by its ID. An empty string matches a setting that doesn't apply. */
export type SettingCondition = Readonly<Record<string, readonly string[]>>;

export const matchesCondition = (condition: SettingCondition, settings: SettingValues): boolean =>
  Object.entries(condition).every(([id, values]) => values.includes(settings[id] ?? ''));
