import { pluralise } from '#base/plural.ts';
import type { ProgressTotals } from '#study/progress/course/totals.ts';
import styles from './totals-row.module.css';

/** What the learner has done so far. A count appears once it is more than zero, but not alone, where it looks stray. */
export function TotalsRow({ totals: { sections, puzzles, outages } }: { readonly totals: ProgressTotals }) {
  const counts = Object.entries({ section: sections, puzzle: puzzles, outage: outages });
  const shown = counts.filter(([, count]) => count > 0);
  if (shown.length < 2) return null;
  return (
    <ul class={styles.totals} aria-label="Done so far">
      {shown.map(([noun, count]) => (
        <li key={noun}>
          <b>{count}</b> {pluralise(count, noun)}
        </li>
      ))}
    </ul>
  );
}
