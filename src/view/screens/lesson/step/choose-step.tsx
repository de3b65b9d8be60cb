import type { PickedIds } from '#content/actions/options.ts';
import type { StepActionOf } from '#content/lessons/step.ts';
import { StepWithOptions } from './step-options.tsx';
import type { ActionWidget } from './widget.ts';

export const chooseWidget: ActionWidget<StepActionOf<'choose'>, PickedIds> = {
  View: (props) => <StepWithOptions {...props} options={props.ask.options} isSeveral={props.ask.isSeveral === true} />,
};
