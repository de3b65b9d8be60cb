import { changesOf } from '#simulation/lab/comparison/lab-changes.ts';
import { compare, type Comparison } from '#simulation/lab/comparison/compare.ts';
import { comparedTotals } from '#simulation/lab/comparison/comparison-text.ts';
import { originalOf } from '#simulation/lab/comparison/original-run.ts';
import type { LabModel } from '#view/screens/lab/lab-model.ts';
import { progressOf } from '#tests/view/screens/lab/open-lab.ts';

/** Compares the run on the board with the change of this name. `joins` names a neighbour for each new node. */
export function again(model: LabModel, name: string, ...joins: readonly string[]): Comparison {
  const original = originalOf(progressOf(model));
  const change = changesOf(original).find((each) => each.name === name);
  if (change === undefined) throw new Error(`The lab does not offer “${name}”.`);
  return compare(
    original,
    change,
    joins.map((neighbour) => original.setUp.names.indexOf(neighbour)),
  );
}

/** The total of this name in the reader's run, and in the changed one. */
export function total(comparison: Comparison, name: string): readonly (string | undefined)[] {
  const found = comparedTotals(comparison).find((each) => each.name === name);
  return [found?.own, found?.changed];
}
