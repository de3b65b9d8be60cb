/** The progress dots and header that checks, mixed questions and drills show around their questions. */
import type { ComponentProps } from 'preact';
import { ProgressDots } from '#view/ui/drawing/progress-dots.tsx';
import { Milestone } from '#view/ui/layout/milestone.tsx';
import styles from './item.module.css';

interface QuestionProgressDotsProps {
  readonly count: number;
  /** Whether each answer so far was correct. */
  readonly answers: readonly boolean[];
  readonly currentIndex: number;
  readonly label: string;
}

export function QuestionProgressDots({ count, answers, currentIndex, label }: QuestionProgressDotsProps) {
  const dots = Array.from({ length: count }, (_, index) => ({
    isLit: answers[index] === true,
    isMissed: answers[index] === false,
  }));
  return <ProgressDots dots={dots} currentIndex={currentIndex} label={label} />;
}

/** The progress ring and text that appear before the first question or after the last. */
export const RoundHeader = (props: ComponentProps<typeof Milestone>) => (
  <div class={styles.head}>
    <Milestone {...props} />
  </div>
);
