import type { PickedIds } from '#content/actions/options.ts';
import { targetsToOptions } from '#content/actions/point.ts';
import type { StepActionOf, PointTarget } from '#content/lessons/step.ts';
import { PictureView } from '#view/figures/pictures/picture-view.tsx';
import type { TargetAppearance } from '#view/figures/pictures/targets.tsx';
import { type OptionPicker, createOptionPicker } from './option-picker.tsx';
import { StepFrame } from './step-frame.tsx';
import type { ActionWidget, WidgetProps } from './widget.ts';

export const pointWidget: ActionWidget<StepActionOf<'point'>, PickedIds> = { View: PointStep };

/** A step that the learner answers by tapping parts of the diagram. */
function PointStep(props: WidgetProps<StepActionOf<'point'>, PickedIds>) {
  const { ask, pictures, answer } = props;
  if (!pictures) return null;
  const picker = createOptionPicker(targetsToOptions(ask), ask.isSeveral === true, props);
  const { onTap } = picker;
  const targets = ask.targets.map((target) => ({
    ...target,
    look: getTargetAppearance(target, picker),
    isPressed: picker.isMarked(target.id),
    onTap: onTap && (() => onTap(target.id)),
  }));
  const hint = ask.isSeveral ? 'Select all that apply in the diagram.' : 'Select it in the diagram.';
  return (
    <StepFrame
      {...props}
      {...picker.frameProps}
      layout="picture"
      picture={<PictureView picture={pictures.shown} states={pictures.states} targets={targets} />}
      hint={answer ? undefined : hint}
    />
  );
}

function getTargetAppearance(target: PointTarget, { isRight, isMarked, onTap }: OptionPicker): TargetAppearance {
  if (isRight(target) !== undefined) return isRight(target) ? 'right' : 'wrong';
  if (!onTap) return 'unchosen';
  return isMarked(target.id) ? 'marked' : 'open';
}
