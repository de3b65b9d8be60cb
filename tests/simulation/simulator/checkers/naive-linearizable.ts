import type { RecordedOperation } from '#simulation/simulator/checkers/history.ts';
import type { SequentialSpec } from '#simulation/simulator/checkers/specs.ts';

/**
 * A brute-force reference checker. It tries every order of the operations, with and without those whose outcome is
 * unknown, so it's too slow for the app.
 */
export function naiveLinearizable<State, Op>(
  spec: SequentialSpec<State, Op>,
  operations: readonly RecordedOperation<Op>[],
): boolean {
  const canLinearize = (remaining: readonly RecordedOperation<Op>[], state: State): boolean => {
    if (remaining.every(({ returnedAt }) => returnedAt === null)) return true;
    return remaining.some((candidate) => {
      if (remaining.some(({ returnedAt }) => returnedAt !== null && returnedAt < candidate.invokedAt)) return false;
      const nextState = spec.step(state, candidate.op);
      return (
        nextState !== undefined &&
        canLinearize(
          remaining.filter((operation) => operation !== candidate),
          nextState,
        )
      );
    });
  };
  return canLinearize(operations, spec.init);
}
