/** Keeps a model's settings consistent as they're changed one at a time, and validates settings from external input. */
import { failed, ok, type Result } from '#base/result.ts';
import type { DesignModel, DesignSetting, SettingValues } from './model.ts';

/**
 * Gives every applicable setting a value: the requested value if it's one of the choices, and otherwise the default.
 * With no `requestedValues`, this returns the product's defaults.
 */
export function completeSettings(model: DesignModel, requestedValues: SettingValues = {}): SettingValues {
  const settings: Record<string, string> = {};
  for (const { id, choices, initial } of model.settings) {
    const availableChoices = choices(settings);
    if (availableChoices.length === 0) continue;
    settings[id] =
      availableChoices.find(({ value }) => value === requestedValues[id])?.value ??
      initial(settings, requestedValues[id]);
  }
  return settings;
}

/**
 * Like `completeSettings`, but returns an error message if a requested value isn't available or the model rejects the
 * settings.
 */
export function validateDesignSettings(
  model: DesignModel,
  requestedValues: SettingValues,
): Result<SettingValues, string> {
  const settings = completeSettings(model, requestedValues);
  for (const [id, value] of Object.entries(requestedValues)) {
    const setting = model.settings.find((candidate) => candidate.id === id);
    if (setting === undefined) return failed(`This model has no setting “${id}”.`);
    if (settings[id] !== value) {
      return failed(`“${value}” isn’t available for “${setting.label}” in this configuration.`);
    }
  }
  const validationError = model.refusal?.(settings) ?? null;
  return validationError === null ? ok(settings) : failed(validationError);
}

/** Creates a setting with a fixed list of choices. A choice's label defaults to its value. */
export function fixedSetting(
  definition: Omit<DesignSetting, 'choices' | 'initial'>,
  defaultValue: string,
  choices: readonly (readonly [value: string, label?: string])[],
  isApplicable: (precedingSettings: SettingValues) => boolean = () => true,
): DesignSetting {
  const fixedChoices = choices.map(([value, label = value]) => ({ value, label }));
  return {
    ...definition,
    choices: (precedingSettings) => (isApplicable(precedingSettings) ? fixedChoices : []),
    initial: () => defaultValue,
  };
}
