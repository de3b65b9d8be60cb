import { useId } from 'preact/hooks';
import { formatCount } from '#base/plural.ts';
import { ProgressDots, type ProgressDot } from '#view/ui/drawing/progress-dots.tsx';
import type { LessonModel } from './lesson-model.ts';
import { listMissedSteps } from './lesson-navigation.ts';
import styles from './lesson-screen.module.css';
import { hasLessonEnded, isExtraStep } from './lesson-state.ts';

/** A progress dot that the learner can press to jump to a step or to the wrap-up. */
interface StepDot extends ProgressDot {
  readonly name: string;
  readonly isCurrent: boolean;
  readonly navigate: () => void;
}

interface StepBarProps {
  readonly model: LessonModel;
  /** Clears the URL fragment and then calls `navigate`. */
  readonly turnPage: (navigate: () => void) => void;
}

/**
 * The lesson's progress bar. It shows a dot for each step in the current group (main or extra), and one for the
 * wrap-up. The other group collapses into one button of small dots. The learner sees extra steps as "optional" steps.
 */
export function StepBar({ model, turnPage: clearFragmentThen }: StepBarProps) {
  const state = model.state.value;
  const { section, at: position, repeated: retryIndexes } = state;
  const missedDescriptionId = useId();
  const isInExtraSteps = isExtraStep(section, position);
  // Once the learner is past the last step (so `position` isn't an index), and during a retry round, every step's dot
  // is lit.
  const lastLitIndex = typeof position === 'number' && retryIndexes.length === 0 ? position : section.steps.length;
  const missedIndexes = listMissedSteps(state);
  const stepDots = section.steps.map((_, index): StepDot => {
    const stepLabel = isExtraStep(section, index)
      ? `optional step ${index - section.mainSteps + 1}`
      : `step ${index + 1}`;
    return {
      name: `Go to ${stepLabel}`,
      isLit: index <= lastLitIndex,
      isHollow: missedIndexes.includes(index),
      isCurrent: index === position,
      navigate: () => model.goTo(index),
    };
  });
  const mainDots = stepDots.slice(0, section.mainSteps);
  const extraDots = stepDots.slice(section.mainSteps);
  const isPastSteps = typeof position !== 'number';
  const wrapUpDot: StepDot = {
    name: 'Go to wrap-up',
    isSquare: true,
    isLit: hasLessonEnded(state),
    isCurrent: isPastSteps,
    navigate: model.goToEnd,
  };
  const visibleDots = isInExtraSteps ? [wrapUpDot, ...extraDots] : [...mainDots, wrapUpDot];
  const currentIndex = visibleDots.findIndex((dot) => dot.isCurrent);
  // In the extra steps, the wrap-up's dot comes first, so `currentIndex` is already 1-based.
  const label = isInExtraSteps
    ? `Optional step ${currentIndex} of ${extraDots.length}`
    : `Step ${currentIndex + 1} of ${mainDots.length}`;
  const renderCollapsedDots = (group: 'main' | 'optional', count: number, navigate: () => void) => (
    <button
      type="button"
      class={styles.dots}
      title={`Go to ${group} steps`}
      aria-label={`Go to ${formatCount(count, `${group} step`)}`}
      onClick={() => clearFragmentThen(navigate)}
    >
      <span>
        {count} {group}
      </span>
      {Array.from({ length: count }, (_, index) => (
        <i key={index} />
      ))}
    </button>
  );
  return (
    <nav class={styles.bar} aria-label="Steps in this section" data-step-bar>
      {isInExtraSteps && renderCollapsedDots('main', mainDots.length, () => model.goTo(0))}
      <div class={styles.steps}>
        <ProgressDots dots={visibleDots} currentIndex={currentIndex} label={isPastSteps ? 'Wrap-up' : label} />
        <span hidden id={missedDescriptionId}>
          Missed on the first try
        </span>
        <div>
          {visibleDots.map((dot) => (
            <button
              key={dot.name}
              type="button"
              title={dot.name}
              aria-label={dot.name}
              // A hollow dot marks a missed step.
              aria-describedby={dot.isHollow ? missedDescriptionId : undefined}
              aria-current={dot.isCurrent ? 'step' : undefined}
              onClick={() => clearFragmentThen(dot.navigate)}
            />
          ))}
        </div>
      </div>
      {!isInExtraSteps &&
        extraDots.length > 0 &&
        renderCollapsedDots('optional', extraDots.length, model.goToExtraSteps)}
    </nav>
  );
}
