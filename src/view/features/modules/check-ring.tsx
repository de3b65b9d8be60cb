import { ITEMS_PER_CHECK } from '#study/assessment/check-size.ts';
import type { ModuleState } from '#study/progress/course/module-state.ts';
import { ProgressRing } from '#view/ui/drawing/progress-ring.tsx';

/**
 * A ring with one node for each question in the best check attempt, and as many lit as there were correct answers.
 * Passing adds a seal, which turns the ring into the module's badge.
 */
export function CheckRing({ state }: { readonly state: ModuleState | undefined }) {
  const { right: correctCount, of: questionCount } = state?.best ?? { right: 0, of: ITEMS_PER_CHECK };
  const nodes = Array.from({ length: questionCount }, (_, index) => ({ isLit: index < correctCount }));
  return (
    <ProgressRing
      nodes={nodes}
      centre={state?.isPassed ? { seal: true } : { count: state?.best ? String(correctCount) : '?' }}
    />
  );
}

/** For example, "passed, 9 of 10". Until an attempt has been finished, it's the number of questions. */
export function formatCheckStatus(state: ModuleState | undefined): string {
  if (!state?.best) return `${ITEMS_PER_CHECK} questions`;
  return `${state.isPassed ? 'passed' : 'best so far'}, ${state.best.right} of ${state.best.of}`;
}
