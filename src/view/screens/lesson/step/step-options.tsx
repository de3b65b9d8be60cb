import type { StepOption } from '#content/actions/action-rules.ts';
import type { PickedIds } from '#content/actions/options.ts';
import { Prose } from '#view/figures/prose.tsx';
import { ChoiceGroup } from '#view/ui/answers/option-list.tsx';
import { AnswerButtons } from '#view/ui/answers/answer-buttons.tsx';
import { OtherOptions } from '#view/ui/answers/other-options.tsx';
import { createOptionPicker } from './option-picker.tsx';
import { StepFrame, type StepFrameProps } from './step-frame.tsx';
import { AnswerVerdict, MissVerdict } from './verdicts.tsx';
import type { AnsweringProps } from './widget.ts';

interface StepWithOptionsProps extends Omit<StepFrameProps, 'answer' | 'layout'>, AnsweringProps<PickedIds> {
  readonly options: readonly StepOption[];
  readonly isSeveral?: boolean;
}

/** A step with a list of options. If one tap answers, each verdict opens inside the option that it is about. */
export function StepWithOptions({ options, isSeveral = false, ...props }: StepWithOptionsProps) {
  const { answer, mistake, misses, draft = [] } = props;
  const { onTap, isRight, frameProps } = createOptionPicker(options, isSeveral, props);
  const missed = mistake && options.find(({ id }) => misses.at(-1)?.includes(id));
  // A stored miss may name an option that an edit has removed or made right.
  const placesVerdicts = !isSeveral && (!mistake || (missed !== undefined && !missed.isRight));
  const reasonOf = (option: StepOption) => {
    if (option === missed) return <MissVerdict {...props} isInOption />;
    return answer && option.isRight && <AnswerVerdict {...props} isInOption />;
  };
  // Once the question is closed, only what the reader has to read now keeps its room.
  const folded = answer ? options.filter((option) => !option.isRight && !(placesVerdicts && option === missed)) : [];
  const tried = options
    .filter((option) => !folded.includes(option))
    .map((option) => ({
      id: option.id,
      text: <Prose text={option.text} />,
      isRight: isRight(option),
      why: placesVerdicts && reasonOf(option),
    }));
  return (
    <StepFrame
      {...props}
      {...frameProps}
      layout="controls"
      hasInlineVerdicts={placesVerdicts}
      hint={isSeveral ? 'Select all that apply.' : undefined}
      controls={
        <>
          {isSeveral && onTap ? (
            <ChoiceGroup
              type="checkbox"
              label="Your answer"
              options={tried}
              chosen={draft}
              onChoose={onTap}
              hasDigitShortcuts
            />
          ) : (
            <AnswerButtons options={tried} onTap={onTap} />
          )}
          <OtherOptions
            options={folded.map(({ id, text, why }) => ({
              id,
              text: <Prose text={text} />,
              why: why && <Prose text={why} />,
            }))}
          />
        </>
      }
    />
  );
}
