/** The content checks, time estimates and samples for each action. To add one, see docs/how-to/add-a-step-action.md. */
import type { ActionAnswer } from '#content/actions/actions.ts';
import type { ActionKind, StepAction, StepActionOf } from '#content/lessons/step.ts';
import type { ActionAuthoring } from './action-authoring.ts';
import { chooseAuthoring } from './actions/choose.ts';
import { dialAuthoring } from './actions/dial.ts';
import { moveAuthoring } from './actions/move.ts';
import { ownWordsAuthoring } from './actions/own-words.ts';
import { pointAuthoring } from './actions/point.ts';
import { predictAuthoring } from './actions/predict.ts';

export const authoringByActionKind: {
  readonly [Kind in ActionKind]: ActionAuthoring<StepActionOf<Kind>, ActionAnswer<Kind>>;
} = {
  choose: chooseAuthoring,
  point: pointAuthoring,
  dial: dialAuthoring,
  predict: predictAuthoring,
  move: moveAuthoring,
  'own-words': ownWordsAuthoring,
};

export const getActionAuthoring = ({ kind }: StepAction) =>
  authoringByActionKind[kind] as ActionAuthoring<StepAction, unknown>;
