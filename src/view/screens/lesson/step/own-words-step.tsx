import type { StepActionOf } from '#content/lessons/step.ts';
import { Deferred, preloadComponent } from '#view/ui/layout/deferred.tsx';
import { StepFrame } from './step-frame.tsx';
import type { ActionWidget, WidgetProps } from './widget.ts';

const loadQuestion = async () => (await import('../own-words.tsx')).OwnWordsQuestion;

export const ownWordsWidget: ActionWidget<StepActionOf<'own-words'>, never> = {
  View: OwnWordsStep,
  prepare: () => preloadComponent(loadQuestion),
};

/** A step that the learner answers in their own words. `OwnWordsQuestion` renders the question and saves the answer. */
function OwnWordsStep(props: WidgetProps<StepActionOf<'own-words'>, never>) {
  const { step, ask, model } = props;
  const block = { ...ask, id: step.id };
  // Wait for the log, because only then do we know whether the question has been answered before.
  const question = model.state.value.isLoaded && <Deferred load={loadQuestion} props={{ block, model }} />;
  const isUnfinished = model.state.value.records[step.id]?.answer === undefined;
  return <StepFrame {...props} layout="form" controls={question} isUnfinished={isUnfinished} />;
}
