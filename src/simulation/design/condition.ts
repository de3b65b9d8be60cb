import type { SettingValues } from './model.ts';

/** The values that each named setting may have. An empty text stands for a setting that does not apply. */
export type SettingCondition = Readonly<Record<string, readonly string[]>>;

export const matchesCondition = (condition: SettingCondition, settings: SettingValues): boolean =>
  Object.entries(condition).every(([id, values]) => values.includes(settings[id] ?? ''));
