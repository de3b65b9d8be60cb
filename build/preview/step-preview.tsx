import type { ComponentChild } from 'preact';
import { useMemo } from 'preact/hooks';
import { getActionAuthoring } from '#authoring/actions.ts';
import { findPictureProblems } from '#authoring/pictures/picture-problems.ts';
import { getActionRules } from '#content/actions/actions.ts';
import type { ModuleContent } from '#content/compiled.ts';
import type { Lesson, LessonStep } from '#content/lessons/lesson.ts';
import { hasStepVerdict } from '#content/lessons/step-answers.ts';
import { ReferencesProvider } from '#view/features/reading/references-provider.tsx';
import { createLessonModel } from '#view/screens/lesson/lesson-model.ts';
import type { StepAnswer } from '#view/screens/lesson/lesson-state.ts';
import type { StepNavigation } from '#view/screens/lesson/step/step-frame.tsx';
import { StepView } from '#view/screens/lesson/step/step-view.tsx';
import type { Services } from '#device/services/services.ts';

interface StepPreviewProps {
  readonly services: Services;
  readonly content: ModuleContent;
  readonly section: Lesson;
  readonly step: LessonStep;
  /** The answer to show the step with. If it's omitted, the author can answer. */
  readonly answer?: StepAnswer | undefined;
}

const noNavigation: StepNavigation = { onNext: () => {}, onBack: undefined, onSkipSection: undefined };

/** Shows a step as it would appear in its section. */
function StepPreview({ services, content, section, step, answer }: StepPreviewProps) {
  const model = useMemo(() => {
    const lessonModel = createLessonModel(services, content, section);
    // Only load the model for a written answer, which needs it. Loading restores the visit saved by any other preview
    // of this step.
    if (!hasStepVerdict(step)) void lessonModel.load('');
    if (answer && step.ask) {
      // The last argument says whether the learner gets another try.
      lessonModel.answerStep(step, answer, !getActionRules(step.ask).marking?.hasOneTry?.(step.ask));
    }
    return lessonModel;
  }, []);
  return (
    <ReferencesProvider sources={[]} meanings={content.meanings}>
      <div class="stack loose" data-hue={content.module.hue}>
        <StepView step={step} model={model} navigation={noNavigation} />
      </div>
    </ReferencesProvider>
  );
}

/**
 * Renders any problems with the step's diagram, followed by the step itself: unanswered, answered correctly, and with
 * each wrong answer. Each entry is a heading and a view.
 */
export function renderStepStates(
  props: Omit<StepPreviewProps, 'answer'>,
): readonly (readonly [string, ComponentChild])[] {
  const { ask } = props.step;
  const { errors, shortRows, flaws, canBeDrawn } = findPictureProblems(props.section.steps, props.step);
  // If the diagram can't be drawn but has no errors of its own, the fault is in the diagram that it's based on.
  const inheritedProblems =
    canBeDrawn || errors.length > 0 ? [] : ['the picture that it is based on has to be mended first'];
  const problemItems = [...inheritedProblems, ...errors, ...shortRows, ...flaws].map((problem) => (
    <li key={problem}>{problem}</li>
  ));
  const problemStates =
    problemItems.length > 0 ? [['What is wrong with the picture', <ul role="alert">{problemItems}</ul>] as const] : [];
  if (!canBeDrawn) return problemStates;
  const marking = ask && getActionRules(ask).marking;
  if (!ask || !marking) return [...problemStates, ['Its screen', <StepPreview {...props} />]];
  const renderAnswered = (response: unknown, isRight: boolean) => (
    <StepPreview {...props} answer={{ choice: marking.toLog(response), isRight }} />
  );
  const wrongAnswers = getActionAuthoring(ask).wrongAnswers?.(ask) ?? [];
  return [
    ...problemStates,
    ['Not answered yet', <StepPreview {...props} />],
    ['Answered right', renderAnswered(marking.solution(ask), true)],
    ...wrongAnswers.map(
      (response) => [`Answered wrong: ${marking.toLog(response)}`, renderAnswered(response, false)] as const,
    ),
  ];
}
