import type { ActionRules, StepOption } from './action-rules.ts';
import type { PictureChange } from '#content/figures/picture.ts';
import type { StepActionOf } from '#content/lessons/step.ts';
import { listOptionPictureChanges, createOptionMarking, type PickedIds, describeCorrectOptions } from './options.ts';

type DialAction = StepActionOf<'dial'>;

/** A dial can have more than one correct position. */
export const dialRules: ActionRules<DialAction, PickedIds> = {
  marking: createOptionMarking(dialPositionsToOptions),
  changes: (ask) => listOptionPictureChanges(dialPositionsToOptions(ask)),
  describe: (ask) => ({
    answer: describeCorrectOptions(dialPositionsToOptions(ask), 'or'),
    change: dialPositionsToOptions(ask).find(({ isRight }) => isRight)?.picture,
  }),
};

/**
 * Converts the dial's positions to options. A position without its own `why` gets `tooLow` if it comes before the first
 * correct position, and `tooHigh` otherwise.
 */
export function dialPositionsToOptions(ask: DialAction): readonly StepOption[] {
  const firstCorrectIndex = ask.positions.findIndex(({ isRight }) => isRight);
  return ask.positions.map((position, index) => ({
    ...position,
    text: position.label,
    why: position.why ?? (index < firstCorrectIndex ? ask.tooLow : ask.tooHigh),
    picture: buildPositionChange(ask, position),
  }));
}

/**
 * Returns the position's picture change. If the dial has `varies`, a path in the picture such as `timeout.value`, the
 * change also sets that path to the position's `value`.
 */
function buildPositionChange(
  { name, varies }: DialAction,
  { label, value, picture }: DialAction['positions'][number],
): PictureChange | undefined {
  if (varies === undefined) return picture;
  return { meaning: `${name}: ${label}.`, ...picture, set: { [varies]: value, ...picture?.set } };
}
