/** What checks, mixed questions and drills show around their questions. */
import type { ComponentProps } from 'preact';
import { ProgressDots } from '#view/ui/drawing/progress-dots.tsx';
import { Milestone } from '#view/ui/layout/milestone.tsx';
import styles from './item.module.css';

interface QuestionBeadsProps {
  readonly count: number;
  /** Whether each answer so far was right. */
  readonly answers: readonly boolean[];
  /** The index of the open question. */
  readonly at: number;
  readonly label: string;
}

export function QuestionBeads({ count, answers, at, label }: QuestionBeadsProps) {
  const beads = Array.from({ length: count }, (_, index) => ({
    isLit: answers[index] === true,
    isMissed: answers[index] === false,
  }));
  return <ProgressDots dots={beads} currentIndex={at} label={label} />;
}

/** The ring and the words before the first question or after the last. */
export const RoundHeader = (props: ComponentProps<typeof Milestone>) => (
  <div class={styles.head}>
    <Milestone {...props} />
  </div>
);
