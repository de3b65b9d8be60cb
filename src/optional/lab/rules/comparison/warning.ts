/**
 * Warns about known problems with a comparison's two configurations, whether or not the two runs happen to show them.
 */
import type { LabConfig } from '../lab-config.ts';
import type { RunComparison } from './compare.ts';

export interface ComparisonWarning {
  /** Such as "Unsafe". */
  readonly label: string;
  readonly text: string;
  readonly tone: 'bad' | 'plain';
  /** The configuration that is known to be unsafe, if either is. */
  readonly unsafeConfig: LabConfig | null;
}

/**
 * Warns if the changed configuration is unsafe, or else if the original is, or else if the changed one can stall.
 * Otherwise, returns `null`.
 */
export function getComparisonWarning({ original, setUp, own, changed }: RunComparison): ComparisonWarning | null {
  const originalReason = getUnsafeReason(original.setUp);
  const changedReason = getUnsafeReason(setUp);
  if (changedReason !== null) {
    const luckNote = changed.violation === null ? ' The changed run below just doesn’t happen to trigger it.' : '';
    return {
      label: originalReason === null ? 'Unsafe' : 'Still unsafe',
      text: changedReason + luckNote,
      tone: 'bad',
      unsafeConfig: setUp,
    };
  }
  if (originalReason !== null) {
    const luckNote = own.violation === null ? ' Your run just doesn’t happen to trigger it.' : '';
    return {
      label: 'Unsafe without this change',
      text: originalReason + luckNote,
      tone: 'plain',
      unsafeConfig: original.setUp,
    };
  }
  if (setUp.assessment?.kind !== 'stalls') return null;
  const label = original.setUp.assessment?.kind === 'stalls' ? 'Can still stall' : 'Can stall';
  return { label, text: setUp.assessment.text, tone: 'bad', unsafeConfig: null };
}

/**
 * Returns why a configuration is known to be unsafe, or `null` if it isn't. Breaking a rule always counts as unsafe,
 * because every breakable rule has a run that demonstrates the problem.
 */
export function getUnsafeReason({ settings, assessment }: LabConfig): string | null {
  if (settings.broken !== undefined) {
    return 'With the rule broken, the lab can find a run that goes wrong in the example cluster.';
  }
  return assessment?.kind === 'unsafe' ? assessment.text : null;
}
