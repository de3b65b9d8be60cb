/** What is known about the two set-ups of a comparison, whatever their two runs happen to show. */
import type { LabConfig } from '../lab-config.ts';
import type { RunComparison } from './compare.ts';

export interface ComparisonWarning {
  /** Such as "Unsafe". */
  readonly label: string;
  readonly text: string;
  readonly tone: 'bad' | 'plain';
  /** The set-up that a known run breaks. */
  readonly unsafe: LabConfig | null;
}

export function getComparisonWarning({ original, setUp, own, changed }: RunComparison): ComparisonWarning | null {
  const before = getUnsafeReason(original.setUp);
  const after = getUnsafeReason(setUp);
  if (after !== null) {
    const luck = changed.violation === null ? ' The changed run below just doesn’t happen to trigger it.' : '';
    return { label: before === null ? 'Unsafe' : 'Still unsafe', text: after + luck, tone: 'bad', unsafe: setUp };
  }
  if (before !== null) {
    const luck = own.violation === null ? ' Your run just doesn’t happen to trigger it.' : '';
    return { label: 'Unsafe without this change', text: before + luck, tone: 'plain', unsafe: original.setUp };
  }
  if (setUp.assessment?.kind !== 'stalls') return null;
  const label = original.setUp.assessment?.kind === 'stalls' ? 'Can still stall' : 'Can stall';
  return { label, text: setUp.assessment.text, tone: 'bad', unsafe: null };
}

/** Why a set-up is known to be unsafe, or `null` if it is not. Every rule that can be broken has a run that shows the harm. */
export function getUnsafeReason({ settings, assessment }: LabConfig): string | null {
  if (settings.broken !== undefined) {
    return 'With the rule broken, the lab can find a run that goes wrong in the example cluster.';
  }
  return assessment?.kind === 'unsafe' ? assessment.text : null;
}
