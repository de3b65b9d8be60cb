import { useId } from 'preact/hooks';
import { ProgressDots, type ProgressDot } from '#view/ui/drawing/progress-dots.tsx';
import type { LessonModel } from './lesson-model.ts';
import { listMissedSteps } from './lesson-navigation.ts';
import styles from './lesson-screen.module.css';
import { hasLessonEnded, isExtraStep } from './lesson-state.ts';

interface Stop extends ProgressDot {
  readonly name: string;
  readonly isOpen: boolean;
  readonly go: () => void;
}

interface StepBarProps {
  readonly model: LessonModel;
  /** Makes a move on the reader's behalf. */
  readonly turnPage: (move: () => void) => void;
}

/** The main steps with the ending, or the ending with the extra steps. The other steps stand beside them as dots. */
export function StepBar({ model, turnPage }: StepBarProps) {
  const state = model.state.value;
  const { section, at, repeated } = state;
  const missedId = useId();
  const isInExtra = isExtraStep(section, at);
  const lastLit = typeof at === 'number' && repeated.length === 0 ? at : section.steps.length;
  const missed = listMissedSteps(state);
  const stops = section.steps.map((_, index): Stop => {
    const number = isExtraStep(section, index) ? `optional step ${index - section.mainSteps + 1}` : `step ${index + 1}`;
    return {
      name: `Go to ${number}`,
      isLit: index <= lastLit,
      isHollow: missed.includes(index),
      isOpen: index === at,
      go: () => model.goTo(index),
    };
  });
  const main = stops.slice(0, section.mainSteps);
  const extra = stops.slice(section.mainSteps);
  const isOpen = typeof at !== 'number';
  const end: Stop = { name: 'Go to wrap-up', isSquare: true, isLit: hasLessonEnded(state), isOpen, go: model.goToEnd };
  const row = isInExtra ? [end, ...extra] : [...main, end];
  const open = row.findIndex((stop) => stop.isOpen);
  const label = isInExtra ? `Optional step ${open} of ${extra.length}` : `Step ${open + 1} of ${main.length}`;
  const dots = (name: string, count: number, go: () => void) => (
    <button type="button" class={styles.dots} title={name} aria-label={name} onClick={() => turnPage(go)}>
      {Array.from({ length: count }, (_, index) => (
        <i key={index} />
      ))}
    </button>
  );
  return (
    <nav class={styles.bar} aria-label="Steps in this section" data-step-bar>
      {isInExtra && dots('Go to main steps', main.length, () => model.goTo(0))}
      <div class={styles.steps}>
        <ProgressDots dots={row} currentIndex={open} label={isOpen ? 'Wrap-up' : label} />
        <span hidden id={missedId}>
          Missed on the first try
        </span>
        <div>
          {row.map((stop) => (
            <button
              key={stop.name}
              type="button"
              title={stop.name}
              aria-label={stop.name}
              aria-describedby={stop.isHollow ? missedId : undefined}
              aria-current={stop.isOpen ? 'step' : undefined}
              onClick={() => turnPage(stop.go)}
            />
          ))}
        </div>
      </div>
      {!isInExtra && extra.length > 0 && dots('Go to optional steps', extra.length, model.playExtra)}
    </nav>
  );
}
