/** Applies a change from the course's `advice` to a configuration's settings. */
import { matchesCondition, type SettingCondition } from './condition.ts';
import type { DesignModel, DesignSetting, SettingValues } from './model.ts';
import { completeSettings } from './model-settings.ts';

/** The fields of an `advice` entry that the search needs. */
export interface ChangeRule {
  readonly id: string;
  /** The IDs of the questions that the change is meant to help with. */
  readonly against: readonly string[];
  /** The first case whose `when` matches the current settings supplies the new values. */
  readonly cases: readonly { readonly when: SettingCondition; readonly set: SettingValues }[];
}

/** Returns the new settings, or `null` if no case matches or `applySettingChanges` rejects the change. */
export function applyChangeRule(
  model: DesignModel,
  before: SettingValues,
  { cases }: ChangeRule,
): SettingValues | null {
  const changes = cases.find(({ when }) => matchesCondition(when, before))?.set;
  return changes === undefined ? null : applySettingChanges(model, before, changes);
}

/**
 * Returns the new settings, or `null` if nothing would change, a new value isn't among its setting's choices, or the
 * model rejects the result.
 *
 * It also returns `null` if `changes` includes a setting about how the team operates. A course written for an earlier
 * release can contain such changes, and following them has lost data on real servers.
 */
export function applySettingChanges(
  model: DesignModel,
  before: SettingValues,
  changes: SettingValues,
): SettingValues | null {
  if (findOperatingSettings(model, changes).length > 0) return null;
  const after = completeSettings(model, { ...getOperatingDefaults(model), ...before, ...changes });
  const areValuesAvailable = Object.entries(changes).every(([id, value]) => after[id] === value);
  const isChanged = Object.entries(changes).some(([id, value]) => before[id] !== value);
  return areValuesAvailable && isChanged && !model.refusal?.(after) ? after : null;
}

/** Returns those of the given settings that describe how a team operates (see `DesignSetting.operating`). */
export const findOperatingSettings = (model: DesignModel, settings: SettingValues): readonly DesignSetting[] =>
  model.settings.filter(({ id, operating }) => operating !== undefined && Object.hasOwn(settings, id));

/** Returns each operating setting's value for a team that hasn't made any arrangements. */
const getOperatingDefaults = (model: DesignModel): SettingValues =>
  Object.fromEntries(model.settings.flatMap(({ id, operating }) => (operating ? [[id, operating.unarranged]] : [])));
