import { alternativesFor } from '#simulation/design/alternatives.ts';
import { answersFor } from '#simulation/design/answers.ts';
import type { DesignModel, SettingValues } from '#simulation/design/model.ts';
import { completeSettings } from '#simulation/design/model-settings.ts';
import { proseOf } from './configs.ts';

/** The ids of the changes that a set-up is compared with, in the order of the list. Settings that are not named have their defaults. */
export function adviceFor(model: DesignModel, wanted: SettingValues): string[] {
  const setUp = { model: model.id, settings: completeSettings(model, wanted), ruledOut: [] };
  const { answers } = answersFor(model, setUp);
  return alternativesFor(model, setUp, answers, proseOf(model).advice ?? []).map(({ changes }) => changes.join());
}

/** Every value that any advice of the model sets, such as `acks=all`. */
export const changesOf = (model: DesignModel): string[] =>
  (proseOf(model).advice ?? []).flatMap(({ cases }) =>
    cases.flatMap(({ set }) => Object.entries(set).map((pair) => pair.join('='))),
  );
