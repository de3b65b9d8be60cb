import type { PickedIds } from '#content/actions/options.ts';
import type { StepActionOf } from '#content/lessons/step.ts';
import { StepWithOptions } from './step-options.tsx';
import type { ActionWidget } from './widget.ts';

/** A step that the learner answers by choosing one or more options from a list. */
export const chooseWidget: ActionWidget<StepActionOf<'choose'>, PickedIds> = {
  View: (props) => <StepWithOptions {...props} options={props.ask.options} isSeveral={props.ask.isSeveral === true} />,
};
