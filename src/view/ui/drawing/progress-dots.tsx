import type { Hue } from '#view/ui/styles/hue.ts';
import styles from './progress-dots.module.css';

export interface ProgressDot {
  readonly isLit: boolean;
  /** A red cross in place of the bead, for a wrong answer. */
  readonly isMissed?: boolean;
  /** A ring in place of a lit bead, for a step that the learner can come back to. */
  readonly isHollow?: boolean;
  readonly isSquare?: boolean;
  readonly hue?: Hue | undefined;
}

interface BeadsProps {
  readonly dots: readonly ProgressDot[];
  /** The index of the bead that the learner is at. */
  readonly currentIndex?: number | undefined;
  /** What the row shows, such as "Step 2 of 7". Left out if the words beside it say the same. */
  readonly label?: string;
}

/** With more beads than this, they would touch on a narrow phone, so they melt into a bar. */
const MOST_APART = 22;

/** Progress as a row of nodes on a wire. */
export function ProgressDots({ dots, currentIndex, label }: BeadsProps) {
  const spoken = label === undefined ? { 'aria-hidden': true } : ({ role: 'img', 'aria-label': label } as const);
  return (
    <span class={dots.length > MOST_APART ? styles.bar : styles.beads} {...spoken}>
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
