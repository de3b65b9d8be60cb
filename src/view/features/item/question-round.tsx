/** The progress dots and header that checks, mixed questions and drills show around their questions. */
import type { ComponentProps } from 'preact';
import { ProgressDots } from '#view/ui/drawing/progress-dots.tsx';
import { Milestone } from '#view/ui/layout/milestone.tsx';
import styles from './item.module.css';

interface QuestionBeadsProps {
  readonly count: number;
  /** Whether each answer so far was correct. */
  readonly answers: readonly boolean[];
  /** The index of the current question. */
  readonly at: number;
  readonly label: string;
}

/** A row of progress dots, one for each question. */
export function QuestionBeads({ count, answers, at, label }: QuestionBeadsProps) {
  const dots = Array.from({ length: count }, (_, index) => ({
    isLit: answers[index] === true,
    isMissed: answers[index] === false,
  }));
  return <ProgressDots dots={dots} currentIndex={at} label={label} />;
}

/** The progress ring and text that appear before the first question or after the last. */
export const RoundHeader = (props: ComponentProps<typeof Milestone>) => (
  <div class={styles.head}>
    <Milestone {...props} />
  </div>
);
