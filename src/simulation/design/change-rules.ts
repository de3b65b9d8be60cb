/** Applies a written change to the settings of a set-up. */
import { matchesCondition, type SettingCondition } from './condition.ts';
import type { DesignModel, DesignSetting, SettingValues } from './model.ts';
import { completeSettings } from './model-settings.ts';

/** The part of a written change that the search needs. */
export interface ChangeRule {
  readonly id: string;
  readonly against: readonly string[];
  readonly cases: readonly { readonly when: SettingCondition; readonly set: SettingValues }[];
}

/** `null` if the change does not apply to these settings, or if `changedSettings` refuses it. */
export function applyChangeRule(
  model: DesignModel,
  before: SettingValues,
  { cases }: ChangeRule,
): SettingValues | null {
  const wanted = cases.find(({ when }) => matchesCondition(when, before))?.set;
  return wanted === undefined ? null : applySettingChanges(model, before, wanted);
}

/**
 * `null` if nothing would change, if the model does not accept the result, or if `wanted` answers how the team operates.
 * A course for an earlier release has such changes, and following them has lost data on real servers.
 */
export function applySettingChanges(
  model: DesignModel,
  before: SettingValues,
  wanted: SettingValues,
): SettingValues | null {
  if (findOperatingSettings(model, wanted).length > 0) return null;
  const after = completeSettings(model, { ...unarrangedAnswers(model), ...before, ...wanted });
  const isOffered = Object.entries(wanted).every(([id, value]) => after[id] === value);
  const isNew = Object.entries(wanted).some(([id, value]) => before[id] !== value);
  return isOffered && isNew && !model.refusal?.(after) ? after : null;
}

export const findOperatingSettings = (model: DesignModel, settings: SettingValues): readonly DesignSetting[] =>
  model.settings.filter(({ id, operating }) => operating !== undefined && Object.hasOwn(settings, id));

const unarrangedAnswers = (model: DesignModel): SettingValues =>
  Object.fromEntries(model.settings.flatMap(({ id, operating }) => (operating ? [[id, operating.unarranged]] : [])));
