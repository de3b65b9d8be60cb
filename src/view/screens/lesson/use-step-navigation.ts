import { useShortcuts } from '#view/ui/controls/shortcuts.ts';
import type { LessonModel } from './lesson-model.ts';
import { hasOpenQuestion, isInArticle } from './lesson-state.ts';
import type { StepNavigation } from './step/step-frame.tsx';

/** The ways out of a step, with their keys. A page that scrolls leaves Space and the arrow keys to the browser. */
export function useStepNavigation(model: LessonModel, turnPage: (move: () => void) => void): StepNavigation {
  const { at, isRead, onePageAt, repeated } = model.state.value;
  const step = model.step.value;
  const goOn = () => turnPage(model.forward);
  const goBack = () => turnPage(model.back);
  const onward = step && { ArrowRight: goOn, ...(!hasOpenQuestion(model.state.value, step) && { ' ': goOn }) };
  useShortcuts(onePageAt !== null || isInArticle(model.state.value) ? {} : { ...onward, ArrowLeft: goBack });
  const isAtStart = at === 0 && repeated.length === 0;
  return {
    onNext: goOn,
    onBack: isAtStart ? undefined : goBack,
    onSkipSection: isAtStart && !isRead ? () => turnPage(() => model.markKnown(true)) : undefined,
  };
}
