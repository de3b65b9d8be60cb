import type { StepOption } from '#content/actions/action-rules.ts';
import type { PickedIds } from '#content/actions/options.ts';
import { RetryQuestion } from '#view/features/questions/retry-question.tsx';
import { Prose } from '#view/figures/prose.tsx';
import { ChoiceGroup } from '#view/ui/answers/option-list.tsx';
import { OtherOptions } from '#view/ui/answers/other-options.tsx';
import { createOptionPicker } from './option-picker.tsx';
import { buildStepFeedback } from './step-feedback.ts';
import { StepFrame, type StepFrameProps } from './step-frame.tsx';
import type { AnsweringProps } from './widget.ts';

interface StepWithOptionsProps extends Omit<StepFrameProps, 'answer' | 'layout'>, AnsweringProps<PickedIds> {
  readonly options: readonly StepOption[];
  /** Whether this is a multiple-select question. */
  readonly isSeveral?: boolean;
}

/**
 * A step with a list of options. In a single-choice question, each verdict appears inside the option that it's about.
 */
export function StepWithOptions({ options, isSeveral = false, ...props }: StepWithOptionsProps) {
  const { mistake, misses, draft = [] } = props;
  const { onTap, getVerdict, frameProps } = createOptionPicker(options, isSeveral, props);
  const missedOption = mistake && options.find(({ id }) => misses.at(-1)?.includes(id));
  // A stored wrong answer may refer to an option that has since been removed or made correct. In that case, the
  // verdicts go in the frame's own box.
  const hasInlineVerdicts = !isSeveral && (!mistake || (missedOption !== undefined && !missedOption.isRight));
  const controls =
    isSeveral && onTap ? (
      <ChoiceGroup
        type="checkbox"
        label="Your answer"
        options={options.map((option) => ({
          id: option.id,
          text: <Prose text={option.text} />,
          isRight: getVerdict(option),
        }))}
        chosen={draft}
        onChoose={onTap}
        hasDigitShortcuts
      />
    ) : (
      <RetryQuestion
        options={options}
        missedIds={misses.flat()}
        feedback={buildStepFeedback(props)}
        onTap={onTap}
        hasInlineVerdicts={hasInlineVerdicts}
        Others={OtherOptions}
      />
    );
  return (
    <StepFrame
      {...props}
      {...frameProps}
      layout="controls"
      hasInlineVerdicts={hasInlineVerdicts}
      hint={isSeveral ? 'Select all that apply.' : undefined}
      controls={controls}
    />
  );
}
