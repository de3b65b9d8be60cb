import styles from './progress-bar.module.css';

interface RailProps {
  /** From 0 to 1. */
  readonly value: number;
  /** What it measures: "Read of 5.2". Left out if the words beside the bar say the same. */
  readonly label?: string;
}

/** A thin progress bar. */
export function ProgressBar({ value, label }: RailProps) {
  return (
    <progress
      class={styles.rail}
      max={1}
      value={Math.min(1, Math.max(0, value))}
      aria-label={label}
      aria-hidden={label === undefined}
    />
  );
}
