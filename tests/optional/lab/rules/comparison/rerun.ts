import { listLabChanges } from '#optional/lab/rules/comparison/lab-changes.ts';
import { compareRuns, type RunComparison } from '#optional/lab/rules/comparison/compare.ts';
import { listComparisonTotals } from '#optional/lab/rules/comparison/comparison-text.ts';
import { captureOriginalRun } from '#optional/lab/rules/comparison/original-run.ts';
import type { LabModel } from '#optional/lab/screens/lab-model.ts';
import { getRunProgress } from '#tests/optional/lab/screens/open-lab.ts';

/**
 * Reruns the lab's current run with the named change. For each node that the change adds, `joins` names an existing
 * node whose side of any partition it joins.
 */
export function rerunWithChange(model: LabModel, name: string, ...joins: readonly string[]): RunComparison {
  const original = captureOriginalRun(getRunProgress(model));
  const change = listLabChanges(original).find((candidate) => candidate.name === name);
  if (change === undefined) throw new Error(`The lab does not offer “${name}”.`);
  return compareRuns(
    original,
    change,
    joins.map((neighbour) => original.setUp.names.indexOf(neighbour)),
  );
}

/** Returns the named total for the learner's run and for the changed run, in that order. */
export function findComparedTotal(comparison: RunComparison, name: string): readonly (string | undefined)[] {
  const total = listComparisonTotals(comparison).find((candidate) => candidate.name === name);
  return [total?.own, total?.changed];
}
