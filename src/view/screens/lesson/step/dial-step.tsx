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
 * A step that the learner answers by setting a dial. Each position has its own diagram and readings (named values shown
 * below the diagram). These results stay hidden until an answer is submitted or revealed, so the first answer is a
 * prediction.
 */
function DialStep(props: WidgetProps<StepActionOf<'dial'>, PickedIds>) {
  const { step, ask, pictures, answer, misses, draft, onDraft, onAnswer } = props;
  const { name, readings = [] } = ask;
  const options = dialPositionsToOptions(ask);
  const findOption = (pickedIds: PickedIds | undefined) => options.find(({ id }) => pickedIds?.includes(id));
  const correctOptions = options.filter(({ isRight }) => isRight);
  // Several positions can be correct, so prefer the one that the learner gave.
  const solution = correctOptions.find(({ id }) => answer?.given.includes(id)) ?? correctOptions[0];
  // The dial points at the draft if there is one. Otherwise, it points at the solution once the question is closed, and
  // until then at the last miss or the first position.
  const chosenOption = findOption(draft) ?? (answer ? solution : (findOption(misses.at(-1)) ?? options[0]));
  if (!chosenOption || !pictures) return null;

  const { getVerdict } = createOptionPicker(options, false, props);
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
    screenReaderText: areResultsVisible
      ? [...getReadingsAt(index).map((pair) => pair.join(' ')), picture?.meaning].filter(Boolean).join(', ')
      : '',
    isRight: getVerdict({ id, isRight }),
  }));
  const dialledPicture = applyPictureChange(pictures.opening, areResultsVisible ? chosenOption.picture : undefined);
  // The step's `after` change illustrates the correct answer, so it only applies at a correct position.
  const displayedPicture =
    answer && chosenOption.isRight ? applyPictureChange(dialledPicture, step.after) : dialledPicture;
  const missedOption = findOption(misses.at(-1));
  return (
    <StepFrame
      {...props}
      layout="controls"
      feedbackLead={missedOption && `You chose ${missedOption.text}.`}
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
      controls={<Dial {...{ name, positions }} selectedId={chosenOption.id} onSelect={(id) => onDraft([id])} />}
      confirm={
        <Button variant="go" onClick={() => onAnswer([chosenOption.id])}>
          Submit
        </Button>
      }
    />
  );
}
