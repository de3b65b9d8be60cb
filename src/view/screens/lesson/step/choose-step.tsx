import type { Picked } from '#content/actions/options.ts';
import type { AskOf } from '#content/lessons/step.ts';
import { StepWithOptions } from './step-options.tsx';
import type { ActionWidget } from './widget.ts';

export const chooseWidget: ActionWidget<AskOf<'choose'>, Picked> = {
  View: (props) => <StepWithOptions {...props} options={props.ask.options} isSeveral={props.ask.isSeveral === true} />,
};
