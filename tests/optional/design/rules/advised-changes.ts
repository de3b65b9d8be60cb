import { findAlternatives } from '#optional/design/rules/alternatives.ts';
import { computeDesignAnswers } from '#optional/design/rules/answers.ts';
import type { DesignModel, SettingValues } from '#optional/design/rules/model.ts';
import { completeSettings } from '#optional/design/rules/model-settings.ts';
import { readDesignText } from './configs.ts';

/**
 * Returns the IDs of the changes that a configuration is compared with, in the order of the model's advice. Omitted
 * settings get their defaults.
 */
export function listAdvisedChangeIds(model: DesignModel, overrides: SettingValues): string[] {
  const config = { model: model.id, settings: completeSettings(model, overrides), ruledOut: [] };
  const { answers } = computeDesignAnswers(model, config);
  return findAlternatives(model, config, answers, readDesignText(model).advice ?? []).map(({ changes }) =>
    changes.join(),
  );
}

/** Lists every setting value that any of the model's advice sets, such as `acks=all`. */
export const listAllAdvisedValues = (model: DesignModel): string[] =>
  (readDesignText(model).advice ?? []).flatMap(({ cases }) =>
    cases.flatMap(({ set }) => Object.entries(set).map((entry) => entry.join('='))),
  );
