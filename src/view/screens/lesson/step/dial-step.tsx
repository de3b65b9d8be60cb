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

/**
 * The first submitted answer is a blind prediction. After that, the diagram and the readings show the result of each
 * dial position.
 */
function DialStep(props: WidgetProps<StepActionOf<'dial'>, PickedIds>) {
  const { step, ask, pictures, answer, misses, draft, onDraft, onAnswer } = props;
  const { name, readings = [] } = ask;
  const options = dialPositionsToOptions(ask);
  const findOption = (pickedIds: PickedIds | undefined) => options.find(({ id }) => pickedIds?.includes(id));
  const correctOptions = options.filter(({ isRight }) => isRight);
  const solution = correctOptions.find(({ id }) => answer?.given.includes(id)) ?? correctOptions[0];
  const chosenOption = findOption(draft) ?? (answer ? solution : (findOption(misses.at(-1)) ?? options[0]));
  if (!chosenOption || !pictures) return null;

  const { isRight: getVerdict } = createOptionPicker(options, false, props);
  const areResultsVisible = answer !== undefined || misses.length > 0;
  /** Returns a `[value, name]` pair for each reading at a dial position. */
  const getReadingsAt = (positionIndex: number) =>
    readings.map((reading, readingIndex) => [
      areResultsVisible ? ask.positions[positionIndex]?.values?.[readingIndex] : '?',
      reading,
    ]);
  const positions = options.map(({ id, text, isRight, picture }, index) => ({
    id,
    label: text,
    spoken: areResultsVisible
      ? [...getReadingsAt(index).map((pair) => pair.join(' ')), picture?.meaning].filter(Boolean).join(', ')
      : '',
    isRight: getVerdict({ id, isRight }),
  }));
  const dialledPicture = applyPictureChange(pictures.opening, areResultsVisible ? chosenOption.picture : undefined);
  const displayedPicture =
    answer && chosenOption.isRight ? applyPictureChange(dialledPicture, step.after) : dialledPicture;
  const missedOption = findOption(misses.at(-1));
  return (
    <StepFrame
      {...props}
      layout="controls"
      lead={missedOption && `You chose ${missedOption.text}.`}
      picture={
        <>
          <PictureView picture={displayedPicture} states={pictures.states} />
          {readings.length > 0 && (
            <p class={styles.readings}>
              {getReadingsAt(options.indexOf(chosenOption)).map(([value, reading]) => (
                <span key={reading}>
                  <b>{value}</b> {reading}{' '}
                </span>
              ))}
            </p>
          )}
        </>
      }
      controls={<Dial {...{ name, positions }} chosen={chosenOption.id} onTurn={(id) => onDraft([id])} />}
      confirm={
        <Button variant="go" onClick={() => onAnswer([chosenOption.id])}>
          Submit
        </Button>
      }
    />
  );
}
