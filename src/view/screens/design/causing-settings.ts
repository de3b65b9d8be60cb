import type { Alternative } from '#design/alternatives.ts';
import type { DesignModel, Setting, SettingValues } from '#design/model.ts';
import { countOf } from '#design/risks.ts';
import { choiceLabel, settingLine } from './finding-words.ts';
import { alternativesUnder, type Risk } from './risk-alternatives.ts';
import type { DesignReport } from './use-design-report.ts';

export interface Cause {
  /** Each setting with the value that the learner has chosen, in the order of the form. */
  readonly lines: readonly string[];
  /** True if other values only leave fewer kinds of fault that do the harm. */
  readonly isPartial: boolean;
}

const needsMoreFaults = ({ gains: [gain] }: Alternative): boolean =>
  gain !== undefined && countOf(gain.after[gain.scope]) > countOf(gain.before[gain.scope]);

/** The settings that differ in the first listed alternative that does better. `null` while the search knows of none. */
export function causingSettings(
  model: DesignModel,
  settings: SettingValues,
  report: DesignReport,
  risk: Risk,
): Cause | null {
  const decisive = alternativesUnder(report, risk).find(needsMoreFaults);
  const better = decisive ?? alternativesUnder(report, { question: risk.question })[0];
  if (!better) return null;
  const differs = (setting: Setting): boolean =>
    choiceLabel(setting, better.settings) !== undefined && better.settings[setting.id] !== settings[setting.id];
  const lines = model.settings.filter(differs).flatMap((setting) => {
    const choice = choiceLabel(setting, settings);
    return choice === undefined || setting.operating ? [] : settingLine(setting, choice);
  });
  return lines.length > 0 ? { lines, isPartial: !decisive } : null;
}
