import { CHECK_ITEMS } from '#study/assessment/check-size.ts';
import type { ModuleState } from '#study/progress/course/module-state.ts';
import { Ring } from '#view/ui/drawing/progress-ring.tsx';

/** A node for each question of the best check, lit if it was right. A pass adds the seal, which makes it the module's emblem. */
export function CheckRing({ state }: { readonly state: ModuleState | undefined }) {
  const { right, of } = state?.best ?? { right: 0, of: CHECK_ITEMS };
  const nodes = Array.from({ length: of }, (_, index) => ({ isLit: index < right }));
  return (
    <Ring nodes={nodes} centre={state?.isPassed ? { seal: true } : { count: state?.best ? String(right) : '?' }} />
  );
}

export function checkWords(state: ModuleState | undefined): string {
  if (!state?.best) return `${CHECK_ITEMS} questions`;
  return `${state.isPassed ? 'passed' : 'best so far'}, ${state.best.right} of ${state.best.of}`;
}
