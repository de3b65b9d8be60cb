/** Turns what the report of an incident says into a set-up, and judges changes against the faults that struck. */
import { failed, ok, type Result } from '#base/result.ts';
import { countFaultsNeeded, type DesignAnswer } from '#simulation/design/answers.ts';
import { MAX_SEARCH_FAULTS } from '#simulation/design/faults.ts';
import type { DesignModel, SettingValues, DesignConfig } from '#simulation/design/model.ts';
import { validateDesignSettings } from '#simulation/design/model-settings.ts';

export interface IncidentFacts {
  readonly question: string;
  /** One entry for each fault that struck. */
  readonly faults: readonly string[];
  readonly reported: SettingValues;
  readonly assumed: SettingValues;
}

/** The set-up, with a change if there is one, in which only the incident's kinds of fault strike. Or why there is none. */
export function buildIncidentConfig(
  model: DesignModel,
  { question, faults, reported, assumed }: IncidentFacts,
  change: SettingValues = {},
): Result<DesignConfig, string> {
  const unknown = faults.find((fault) => !model.faults.some((kind) => kind === fault));
  if (unknown !== undefined) return failed(`This model has no fault “${unknown}”.`);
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

/** Whether the harm takes more faults than struck in the incident. */
export const withstandsIncident = (answer: DesignAnswer, { faults }: IncidentFacts): boolean =>
  countFaultsNeeded(answer, 'servers') > faults.length;
