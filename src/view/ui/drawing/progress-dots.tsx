import type { Hue } from '#view/ui/styles/hue.ts';
import styles from './progress-dots.module.css';

export interface ProgressDot {
  readonly isLit: boolean;
  /** Shows a red cross instead of the dot, for a wrong answer. */
  readonly isMissed?: boolean;
  /** Shows a ring instead of a lit dot, for a step that the learner can come back to. */
  readonly isHollow?: boolean;
  readonly isSquare?: boolean;
  readonly hue?: Hue | undefined;
}

interface ProgressDotsProps {
  readonly dots: readonly ProgressDot[];
  /** The index of the dot for the learner's current position. */
  readonly currentIndex?: number | undefined;
  /** The accessible name, such as "Step 2 of 7". Omit it if the adjacent text says the same thing. */
  readonly label?: string;
}

/** More dots than this would touch on a narrow phone, so they're merged into a bar. */
const MAX_SEPARATE_DOTS = 22;

/** Shows progress as a row of dots on a line. */
export function ProgressDots({ dots, currentIndex, label }: ProgressDotsProps) {
  const ariaProps = label === undefined ? { 'aria-hidden': true } : ({ role: 'img', 'aria-label': label } as const);
  return (
    <span class={dots.length > MAX_SEPARATE_DOTS ? styles.bar : styles.beads} {...ariaProps}>
      {dots.map(({ isLit, isMissed, isHollow, isSquare, hue }, index) => (
        <i
          key={index}
          data-hue={hue}
          data-lit={(isLit && !isHollow) || undefined}
          data-hollow={isHollow || undefined}
          data-square={isSquare || undefined}
          data-missed={isMissed || undefined}
          data-at={index === currentIndex || undefined}
        />
      ))}
    </span>
  );
}
