import { useShortcuts } from '#view/ui/controls/shortcuts.ts';
import type { LessonModel } from './lesson-model.ts';
import { hasOpenQuestion, isInArticle } from './lesson-state.ts';
import type { StepNavigation } from './step/step-frame.tsx';

/**
 * Returns a step's navigation handlers, and registers their keyboard shortcuts. `turnPage` wraps every navigation, so
 * that the caller can clear the URL's fragment first. Articles and the one-page view get no shortcuts, because the
 * browser needs Space and the arrow keys for scrolling.
 */
export function useStepNavigation(model: LessonModel, turnPage: (navigate: () => void) => void): StepNavigation {
  const { at: position, isRead, onePageAt, repeated: retryStepIndexes } = model.state.value;
  const step = model.step.value;
  const goForward = () => turnPage(model.forward);
  const goBack = () => turnPage(model.back);
  // The right arrow can skip an open question, but Space can't.
  const forwardShortcuts = step && {
    ArrowRight: goForward,
    ...(!hasOpenQuestion(model.state.value, step) && { ' ': goForward }),
  };
  useShortcuts(onePageAt !== null || isInArticle(model.state.value) ? {} : { ...forwardShortcuts, ArrowLeft: goBack });
  const isAtStart = position === 0 && retryStepIndexes.length === 0;
  return {
    onNext: goForward,
    onBack: isAtStart ? undefined : goBack,
    onSkipSection: isAtStart && !isRead ? () => turnPage(() => model.markKnown(true)) : undefined,
  };
}
