import type { PickedIds } from '#content/actions/options.ts';
import { targetsToOptions } from '#content/actions/point.ts';
import type { StepActionOf, PointTarget } from '#content/lessons/step.ts';
import { PictureView } from '#view/figures/pictures/picture-view.tsx';
import type { TargetAppearance } from '#view/figures/pictures/targets.tsx';
import { type OptionPicker, createOptionPicker } from './option-picker.tsx';
import { StepFrame } from './step-frame.tsx';
import type { ActionWidget, WidgetProps } from './widget.ts';

export const pointWidget: ActionWidget<StepActionOf<'point'>, PickedIds> = { View: PointStep };

/**
 * A step that the learner answers by tapping parts of the diagram (its targets). `ask` is the step's question, and
 * `isSeveral` makes it multiple-select.
 */
function PointStep(props: WidgetProps<StepActionOf<'point'>, PickedIds>) {
  const { ask, pictures, answer } = props;
  // `pictures` is only missing if the step has no diagram, which leaves nothing to tap.
  if (!pictures) return null;
  const picker = createOptionPicker(targetsToOptions(ask), ask.isSeveral === true, props);
  const { onTap } = picker;
  const targets = ask.targets.map((target) => ({
    ...target,
    look: getTargetAppearance(target, picker),
    isPressed: picker.isSelected(target.id),
    onTap: onTap && (() => onTap(target.id)),
  }));
  const hint = ask.isSeveral ? 'Select all that apply in the diagram.' : 'Select it in the diagram.';
  return (
    <StepFrame
      {...props}
      {...picker.frameProps}
      layout="picture"
      picture={<PictureView picture={pictures.current} states={pictures.states} targets={targets} />}
      hint={answer ? undefined : hint}
    />
  );
}

/**
 * Returns `right` or `wrong` if the target has a verdict. Any other target is `unchosen` once the question is closed.
 * Until then, it's `marked` if it's selected, and `open` if it isn't.
 */
function getTargetAppearance(target: PointTarget, { getVerdict, isSelected, onTap }: OptionPicker): TargetAppearance {
  if (getVerdict(target) !== undefined) return getVerdict(target) ? 'right' : 'wrong';
  if (!onTap) return 'unchosen';
  return isSelected(target.id) ? 'marked' : 'open';
}
