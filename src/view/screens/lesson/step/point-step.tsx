import type { PickedIds } from '#content/actions/options.ts';
import { targetsToOptions } from '#content/actions/point.ts';
import type { StepActionOf, PointTarget } from '#content/lessons/step.ts';
import { PictureView } from '#view/figures/pictures/picture-view.tsx';
import type { TargetAppearance } from '#view/figures/pictures/targets.tsx';
import { type OptionPicker, createOptionPicker } from './option-picker.tsx';
import { StepFrame } from './step-frame.tsx';
import type { ActionWidget, WidgetProps } from './widget.ts';

export const pointWidget: ActionWidget<StepActionOf<'point'>, PickedIds> = { View: PointStep };

/** The picture is the answer sheet. */
function PointStep(props: WidgetProps<StepActionOf<'point'>, PickedIds>) {
  const { ask, pictures, answer } = props;
  if (!pictures) return null;
  const picking = createOptionPicker(targetsToOptions(ask), ask.isSeveral === true, props);
  const { onTap } = picking;
  const targets = ask.targets.map((target) => ({
    ...target,
    look: lookOf(target, picking),
    isPressed: picking.isMarked(target.id),
    onTap: onTap && (() => onTap(target.id)),
  }));
  const hint = ask.isSeveral ? 'Select all that apply in the diagram.' : 'Select it in the diagram.';
  return (
    <StepFrame
      {...props}
      {...picking.frameProps}
      layout="picture"
      picture={<PictureView picture={pictures.shown} states={pictures.states} targets={targets} />}
      hint={answer ? undefined : hint}
    />
  );
}

function lookOf(target: PointTarget, { isRight, isMarked, onTap }: OptionPicker): TargetAppearance {
  if (isRight(target) !== undefined) return isRight(target) ? 'right' : 'wrong';
  if (!onTap) return 'unchosen';
  return isMarked(target.id) ? 'marked' : 'open';
}
