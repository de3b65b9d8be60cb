import { ITEMS_PER_CHECK } from '#study/assessment/check-size.ts';
import type { ModuleState } from '#study/progress/course/module-state.ts';
import { ProgressRing } from '#view/ui/drawing/progress-ring.tsx';

/** A node for each question of the best check, lit if it was right. A pass adds the seal, which makes it the module's emblem. */
export function CheckRing({ state }: { readonly state: ModuleState | undefined }) {
  const { right, of } = state?.best ?? { right: 0, of: ITEMS_PER_CHECK };
  const nodes = Array.from({ length: of }, (_, index) => ({ isLit: index < right }));
  return (
    <ProgressRing
      nodes={nodes}
      centre={state?.isPassed ? { seal: true } : { count: state?.best ? String(right) : '?' }}
    />
  );
}

export function formatCheckStatus(state: ModuleState | undefined): string {
  if (!state?.best) return `${ITEMS_PER_CHECK} questions`;
  return `${state.isPassed ? 'passed' : 'best so far'}, ${state.best.right} of ${state.best.of}`;
}
