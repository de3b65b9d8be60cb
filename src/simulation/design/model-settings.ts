/** Keeps the settings of a model consistent while they are changed one by one, and checks those that come from outside. */
import { failed, ok, type Result } from '#base/result.ts';
import type { DesignModel, DesignSetting, SettingValues } from './model.ts';

/**
 * Gives every setting that applies a value: the wanted one if it is on offer, and otherwise the default. Without
 * `wanted`, these are the product's defaults.
 */
export function completeSettings(model: DesignModel, wanted: SettingValues = {}): SettingValues {
  const settings: Record<string, string> = {};
  for (const { id, choices, initial } of model.settings) {
    const offered = choices(settings);
    if (offered.length === 0) continue;
    settings[id] = offered.find(({ value }) => value === wanted[id])?.value ?? initial(settings, wanted[id]);
  }
  return settings;
}

/** Like `completeSettings`, but says in a sentence why a wanted value cannot be had, or why the model refuses them. */
export function validateDesignSettings(model: DesignModel, wanted: SettingValues): Result<SettingValues, string> {
  const settings = completeSettings(model, wanted);
  for (const [id, value] of Object.entries(wanted)) {
    const setting = model.settings.find((one) => one.id === id);
    if (setting === undefined) return failed(`This model has no setting “${id}”.`);
    if (settings[id] !== value) {
      return failed(`“${value}” isn’t available for “${setting.label}” in this configuration.`);
    }
  }
  const refusal = model.refusal?.(settings) ?? null;
  return refusal === null ? ok(settings) : failed(refusal);
}

/** A setting whose choices are always the same. Each is a value, and its label if that differs. */
export function fixedSetting(
  head: Omit<DesignSetting, 'choices' | 'initial'>,
  initial: string,
  choices: readonly (readonly [value: string, label?: string])[],
  applies: (earlier: SettingValues) => boolean = () => true,
): DesignSetting {
  const offered = choices.map(([value, label = value]) => ({ value, label }));
  return { ...head, choices: (earlier) => (applies(earlier) ? offered : []), initial: () => initial };
}
