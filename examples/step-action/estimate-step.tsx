import { useState } from 'preact/hooks';
import type { StepActionOf } from '#content/lessons/step.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { NumberField } from '#view/ui/controls/number-field.tsx';
import { parseNumberInput } from '#view/ui/controls/number-input.ts';
import { StepFrame } from './step-frame.tsx';
import type { ActionWidget, WidgetProps } from './widget.ts';

export const estimateWidget: ActionWidget<StepActionOf<'estimate'>, number> = { View: EstimateStep };

function EstimateStep(props: WidgetProps<StepActionOf<'estimate'>, number>) {
  const { ask, answer, draft, onDraft, onAnswer } = props;
  const { unit } = ask;
  const [inputText, setInputText] = useState(String(draft ?? ''));
  const estimate = parseNumberInput(inputText, { unit });
  const handleInput = (text: string): void => {
    setInputText(text);
    onDraft(parseNumberInput(text, { unit }));
  };
  const submit = (): void => {
    if (estimate !== undefined) onAnswer(estimate);
  };
  const field = (
    <NumberField label="Your estimate" unit={unit} value={inputText} onInput={handleInput} onSubmit={submit} />
  );
  const answerSummary = answer && answer.isRight !== null && <p>{`You estimated ${answer.given} ${unit}.`}</p>;
  return (
    <StepFrame
      {...props}
      layout="controls"
      controls={answer ? answerSummary : field}
      confirm={
        <Button variant="go" isDisabled={estimate === undefined} onClick={submit}>
          Submit
        </Button>
      }
    />
  );
}
