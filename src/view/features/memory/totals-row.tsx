import { pluralise } from '#base/plural.ts';
import type { ProgressTotals } from '#study/progress/course/totals.ts';
import styles from './totals-row.module.css';

/**
 * Shows the learner's non-zero totals. It renders nothing unless there are at least two, because a single total would
 * look out of place.
 */
export function TotalsRow({ totals: { sections, puzzles, outages } }: { readonly totals: ProgressTotals }) {
  // These keys are displayed as the nouns.
  const counts = Object.entries({ section: sections, puzzle: puzzles, outage: outages });
  const nonZeroCounts = counts.filter(([, count]) => count > 0);
  if (nonZeroCounts.length < 2) return null;
  return (
    <ul class={styles.totals} aria-label="Done so far">
      {nonZeroCounts.map(([noun, count]) => (
        <li key={noun}>
          <b>{count}</b> {pluralise(count, noun)}
        </li>
      ))}
    </ul>
  );
}
