import type { ActionRules, StepOption } from './action-rules.ts';
import type { PictureChange } from '#content/figures/picture.ts';
import type { StepActionOf } from '#content/lessons/step.ts';
import { listOptionPictureChanges, createOptionMarking, type PickedIds, describeCorrectOptions } from './options.ts';

type Dial = StepActionOf<'dial'>;

/** A dial may be right in several places. */
export const dialRules: ActionRules<Dial, PickedIds> = {
  marking: createOptionMarking(dialPositionsToOptions),
  changes: (ask) => listOptionPictureChanges(dialPositionsToOptions(ask)),
  describe: (ask) => ({
    answer: describeCorrectOptions(dialPositionsToOptions(ask), 'or'),
    change: dialPositionsToOptions(ask).find(({ isRight }) => isRight)?.picture,
  }),
};

/** A wrong position without a reason of its own has that of its side. */
export function dialPositionsToOptions(ask: Dial): readonly StepOption[] {
  const firstRight = ask.positions.findIndex(({ isRight }) => isRight);
  return ask.positions.map((position, index) => ({
    ...position,
    text: position.label,
    why: position.why ?? (index < firstRight ? ask.tooLow : ask.tooHigh),
    picture: changeAt(ask, position),
  }));
}

function changeAt(
  { name, varies }: Dial,
  { label, value, picture }: Dial['positions'][number],
): PictureChange | undefined {
  if (varies === undefined) return picture;
  return { meaning: `${name}: ${label}.`, ...picture, set: { [varies]: value, ...picture?.set } };
}
