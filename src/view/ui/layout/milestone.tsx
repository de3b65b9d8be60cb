import type { ComponentChildren, Ref } from 'preact';
import { useId } from 'preact/hooks';
import { ProgressRing, type ProgressRingProps } from '#view/ui/drawing/progress-ring.tsx';
import styles from './milestone.module.css';

interface MilestoneProps {
  /** Screen readers skip the ring, so the title and the sentence must say what it shows. */
  readonly ring: ProgressRingProps;
  /** A short line above the title. */
  readonly kicker?: string | undefined;
  readonly title: ComponentChildren;
  readonly heading?: 'h1' | 'h2';
  readonly headingRef?: Ref<HTMLHeadingElement>;
  /** A sentence about what has changed as a result of the learner's work. */
  readonly children: ComponentChildren;
}

/** Marks the end of a session, such as a review or a check, with a ring that lights up and a sentence. */
export function Milestone({ ring, kicker, title, heading: Heading = 'h2', headingRef, children }: MilestoneProps) {
  const sentenceId = useId();
  return (
    <div class={styles.milestone}>
      <ProgressRing {...ring} isLighting />
      {kicker && <p class="kicker">{kicker}</p>}
      <Heading ref={headingRef ?? null} tabIndex={-1} aria-describedby={sentenceId}>
        {title}
      </Heading>
      <p class="read" id={sentenceId}>
        {children}
      </p>
    </div>
  );
}
