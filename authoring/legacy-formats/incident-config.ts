/**
 * Converts the facts in an incident report to a design configuration, and tests changes against the faults that
 * occurred.
 */
import { failed, ok, type Result } from '#base/result.ts';
import { countFaultsNeeded, type DesignAnswer } from '#simulation/design/answers.ts';
import { MAX_SEARCH_FAULTS } from '#simulation/design/faults.ts';
import type { DesignModel, SettingValues, DesignConfig } from '#simulation/design/model.ts';
import { validateDesignSettings } from '#simulation/design/model-settings.ts';

export interface IncidentFacts {
  /** The ID of the model's question about the harm that occurred, such as `lostWrite`. */
  readonly question: string;
  /** One entry for each fault that occurred. */
  readonly faults: readonly string[];
  /** The settings that follow from the report. */
  readonly reported: SettingValues;
  /** The settings that the author has assumed. All others have their defaults. */
  readonly assumed: SettingValues;
}

/**
 * Returns the incident's configuration with `change` applied and all other kinds of fault ruled out, or an error
 * message.
 */
export function buildIncidentConfig(
  model: DesignModel,
  { question, faults, reported, assumed }: IncidentFacts,
  change: SettingValues = {},
): Result<DesignConfig, string> {
  const unknownFault = faults.find((fault) => !model.faults.some((kind) => kind === fault));
  if (unknownFault !== undefined) return failed(`This model has no fault “${unknownFault}”.`);
  if (faults.includes('lostZone') || faults.length > MAX_SEARCH_FAULTS) {
    return failed(`An incident can have up to ${MAX_SEARCH_FAULTS} faults, none of which is a lost zone.`);
  }
  const settings = validateDesignSettings(model, { ...assumed, ...reported, ...change });
  if (!settings.ok) return settings;
  if (!Object.hasOwn(model.searches(settings.value), question)) {
    return failed(`This set-up has no question “${question}”.`);
  }
  const ruledOut = model.faults.filter((kind) => !faults.includes(kind));
  return ok({ model: model.id, settings: settings.value, ruledOut });
}

/** Returns whether causing the harm takes more faults than occurred in the incident. */
export const withstandsIncident = (answer: DesignAnswer, { faults }: IncidentFacts): boolean =>
  countFaultsNeeded(answer, 'servers') > faults.length;
