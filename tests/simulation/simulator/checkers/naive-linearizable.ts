import type { RecordedOperation } from '#simulation/simulator/checkers/history.ts';
import type { SequentialSpec } from '#simulation/simulator/checkers/specs.ts';

/** Tries every order of the operations, with and without those of unknown outcome. This is too slow for the app. */
export function naiveLinearizable<State, Op>(
  spec: SequentialSpec<State, Op>,
  operations: readonly RecordedOperation<Op>[],
): boolean {
  const isPossible = (left: readonly RecordedOperation<Op>[], state: State): boolean => {
    if (left.every(({ returnedAt }) => returnedAt === null)) return true;
    return left.some((candidate) => {
      if (left.some(({ returnedAt }) => returnedAt !== null && returnedAt < candidate.invokedAt)) return false;
      const next = spec.step(state, candidate.op);
      return (
        next !== undefined &&
        isPossible(
          left.filter((other) => other !== candidate),
          next,
        )
      );
    });
  };
  return isPossible(operations, spec.init);
}
