import type { Picked } from '#content/actions/options.ts';
import { targetsAsOptions } from '#content/actions/point.ts';
import type { AskOf, Target } from '#content/lessons/step.ts';
import { PictureView } from '#view/figures/pictures/picture-view.tsx';
import type { Look } from '#view/figures/pictures/targets.tsx';
import { type Picking, pickingOf } from './option-picker.tsx';
import { StepFrame } from './step-frame.tsx';
import type { ActionWidget, WidgetProps } from './widget.ts';

export const pointWidget: ActionWidget<AskOf<'point'>, Picked> = { View: PointStep };

/** The picture is the answer sheet. */
function PointStep(props: WidgetProps<AskOf<'point'>, Picked>) {
  const { ask, pictures, answer } = props;
  if (!pictures) return null;
  const picking = pickingOf(targetsAsOptions(ask), ask.isSeveral === true, props);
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
      {...picking.frame}
      layout="picture"
      picture={<PictureView picture={pictures.shown} states={pictures.states} targets={targets} />}
      hint={answer ? undefined : hint}
    />
  );
}

function lookOf(target: Target, { isRight, isMarked, onTap }: Picking): Look {
  if (isRight(target) !== undefined) return isRight(target) ? 'right' : 'wrong';
  if (!onTap) return 'unchosen';
  return isMarked(target.id) ? 'marked' : 'open';
}
