import { dialPositionsToOptions } from '#content/actions/dial.ts';
import type { PickedIds } from '#content/actions/options.ts';
import { applyPictureChange } from '#content/figures/picture-changes.ts';
import type { StepActionOf } from '#content/lessons/step.ts';
import { PictureView } from '#view/figures/pictures/picture-view.tsx';
import { Button } from '#view/ui/controls/button.tsx';
import styles from './dial.module.css';
import { Dial } from './dial.tsx';
import { createOptionPicker } from './option-picker.tsx';
import { StepFrame } from './step-frame.tsx';
import type { ActionWidget, WidgetProps } from './widget.ts';

export const dialWidget: ActionWidget<StepActionOf<'dial'>, PickedIds> = { View: DialStep };

/** The dial is a prediction until its first check. From then on, the picture and the readings show what each position leads to. */
function DialStep(props: WidgetProps<StepActionOf<'dial'>, PickedIds>) {
  const { step, ask, pictures, answer, misses, draft, onDraft, onAnswer } = props;
  const { name, readings = [] } = ask;
  const options = dialPositionsToOptions(ask);
  const optionOf = (picked: PickedIds | undefined) => options.find(({ id }) => picked?.includes(id));
  const right = options.filter(({ isRight }) => isRight);
  const solution = right.find(({ id }) => answer?.given.includes(id)) ?? right[0];
  const chosen = optionOf(draft) ?? (answer ? solution : (optionOf(misses.at(-1)) ?? options[0]));
  if (!chosen || !pictures) return null;

  const { isRight: judged } = createOptionPicker(options, false, props);
  const isChecked = answer !== undefined || misses.length > 0;
  const figuresAt = (index: number) =>
    readings.map((reading, at) => [isChecked ? ask.positions[index]?.values?.[at] : '?', reading]);
  const positions = options.map(({ id, text, isRight, picture }, index) => ({
    id,
    label: text,
    spoken: isChecked
      ? [...figuresAt(index).map((figure) => figure.join(' ')), picture?.meaning].filter(Boolean).join(', ')
      : '',
    isRight: judged({ id, isRight }),
  }));
  const dialled = applyPictureChange(pictures.opening, isChecked ? chosen.picture : undefined);
  const shown = answer && chosen.isRight ? applyPictureChange(dialled, step.after) : dialled;
  const missed = optionOf(misses.at(-1));
  return (
    <StepFrame
      {...props}
      layout="controls"
      lead={missed && `You chose ${missed.text}.`}
      picture={
        <>
          <PictureView picture={shown} states={pictures.states} />
          {readings.length > 0 && (
            <p class={styles.readings}>
              {figuresAt(options.indexOf(chosen)).map(([value, reading]) => (
                <span key={reading}>
                  <b>{value}</b> {reading}{' '}
                </span>
              ))}
            </p>
          )}
        </>
      }
      controls={<Dial {...{ name, positions }} chosen={chosen.id} onTurn={(id) => onDraft([id])} />}
      confirm={
        <Button variant="go" onClick={() => onAnswer([chosen.id])}>
          Submit
        </Button>
      }
    />
  );
}
