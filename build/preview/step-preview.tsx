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
  /** Without it, the author can answer. */
  readonly answer?: StepAnswer | undefined;
}

const nowhere: StepNavigation = { onNext: () => {}, onBack: undefined, onSkipSection: undefined };

/** A step as its section shows it. */
function StepPreview({ services, content, section, step, answer }: StepPreviewProps) {
  const model = useMemo(() => {
    const created = createLessonModel(services, content, section);
    // Loading would restore the visit that another state of this step has kept. Only a written answer has to wait for it.
    if (!hasStepVerdict(step)) void created.load('');
    if (answer && step.ask) created.answerStep(step, answer, !getActionRules(step.ask).marking?.hasOneTry?.(step.ask));
    return created;
  }, []);
  return (
    <ReferencesProvider sources={[]} meanings={content.meanings}>
      <div class="stack loose" data-hue={content.module.hue}>
        <StepView step={step} model={model} exits={nowhere} />
      </div>
    </ReferencesProvider>
  );
}

/** What is wrong with the step's picture, and then the step as it opens, after its right answer and after each wrong one. */
export function renderStepStates(
  props: Omit<StepPreviewProps, 'answer'>,
): readonly (readonly [string, ComponentChild])[] {
  const { ask } = props.step;
  const { errors, shortRows, flaws, canBeDrawn } = findPictureProblems(props.section.steps, props.step);
  const inherited = canBeDrawn || errors.length > 0 ? [] : ['the picture that it is based on has to be mended first'];
  const faults = [...inherited, ...errors, ...shortRows, ...flaws].map((fault) => <li key={fault}>{fault}</li>);
  const warning =
    faults.length > 0 ? [['What is wrong with the picture', <ul role="alert">{faults}</ul>] as const] : [];
  if (!canBeDrawn) return warning;
  const marking = ask && getActionRules(ask).marking;
  if (!ask || !marking) return [...warning, ['Its screen', <StepPreview {...props} />]];
  const after = (given: unknown, isRight: boolean) => (
    <StepPreview {...props} answer={{ choice: marking.toLog(given), isRight }} />
  );
  const wrong = getActionAuthoring(ask).wrongAnswers?.(ask) ?? [];
  return [
    ...warning,
    ['Not answered yet', <StepPreview {...props} />],
    ['Answered right', after(marking.solution(ask), true)],
    ...wrong.map((given) => [`Answered wrong: ${marking.toLog(given)}`, after(given, false)] as const),
  ];
}
