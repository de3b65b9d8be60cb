import { listLabChanges } from '#simulation/lab/comparison/lab-changes.ts';
import { compareRuns, type RunComparison } from '#simulation/lab/comparison/compare.ts';
import { listComparisonTotals } from '#simulation/lab/comparison/comparison-text.ts';
import { captureOriginalRun } from '#simulation/lab/comparison/original-run.ts';
import type { LabModel } from '#view/screens/lab/lab-model.ts';
import { getRunProgress } from '#tests/view/screens/lab/open-lab.ts';

/** Compares the run on the board with the change of this name. `joins` names a neighbour for each new node. */
export function rerunWithChange(model: LabModel, name: string, ...joins: readonly string[]): RunComparison {
  const original = captureOriginalRun(getRunProgress(model));
  const change = listLabChanges(original).find((each) => each.name === name);
  if (change === undefined) throw new Error(`The lab does not offer “${name}”.`);
  return compareRuns(
    original,
    change,
    joins.map((neighbour) => original.setUp.names.indexOf(neighbour)),
  );
}

/** The total of this name in the reader's run, and in the changed one. */
export function findComparedTotal(comparison: RunComparison, name: string): readonly (string | undefined)[] {
  const found = listComparisonTotals(comparison).find((each) => each.name === name);
  return [found?.own, found?.changed];
}
