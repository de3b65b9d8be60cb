import styles from './progress-bar.module.css';

interface ProgressBarProps {
  /** From 0 to 1. */
  readonly value: number;
  /** The accessible name, such as "Read of 5.2". Omit it if the text next to the bar says the same thing. */
  readonly label?: string;
}

/** A thin progress bar. */
export function ProgressBar({ value, label }: ProgressBarProps) {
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
