/** Maps each kind of action to its widget. To add one, see docs/how-to/add-a-step-action.md. */
import type { ActionAnswer } from '#content/actions/actions.ts';
import type { ActionKind, StepAction, StepActionOf } from '#content/lessons/step.ts';
import { chooseWidget } from './choose-step.tsx';
import { dialWidget } from './dial-step.tsx';
import { moveWidget } from './move-step.tsx';
import { ownWordsWidget } from './own-words-step.tsx';
import { pointWidget } from './point-step.tsx';
import { predictWidget } from './predict-step.tsx';
import type { ActionWidget } from './widget.ts';

const widgets: { readonly [Kind in ActionKind]: ActionWidget<StepActionOf<Kind>, ActionAnswer<Kind>> } = {
  choose: chooseWidget,
  point: pointWidget,
  dial: dialWidget,
  predict: predictWidget,
  move: moveWidget,
  'own-words': ownWordsWidget,
};

export const getActionWidget = ({ kind }: StepAction) => widgets[kind] as ActionWidget<StepAction, unknown>;
