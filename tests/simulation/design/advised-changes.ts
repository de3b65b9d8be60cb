import { findAlternatives } from '#simulation/design/alternatives.ts';
import { computeDesignAnswers } from '#simulation/design/answers.ts';
import type { DesignModel, SettingValues } from '#simulation/design/model.ts';
import { completeSettings } from '#simulation/design/model-settings.ts';
import { readDesignText } from './configs.ts';

/** The ids of the changes that a set-up is compared with, in the order of the list. Settings that are not named have their defaults. */
export function listAdvisedChangeIds(model: DesignModel, wanted: SettingValues): string[] {
  const setUp = { model: model.id, settings: completeSettings(model, wanted), ruledOut: [] };
  const { answers } = computeDesignAnswers(model, setUp);
  return findAlternatives(model, setUp, answers, readDesignText(model).advice ?? []).map(({ changes }) =>
    changes.join(),
  );
}

/** Every value that any advice of the model sets, such as `acks=all`. */
export const listAllAdvisedValues = (model: DesignModel): string[] =>
  (readDesignText(model).advice ?? []).flatMap(({ cases }) =>
    cases.flatMap(({ set }) => Object.entries(set).map((pair) => pair.join('='))),
  );
