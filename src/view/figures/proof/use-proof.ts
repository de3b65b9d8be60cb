import { useEffect, useRef, useState } from 'preact/hooks';
import type { SearchOptions } from '#device/services/simulation/search-service.ts';
import type { SearchProgress } from '#simulation/simulator/search.ts';
import { announce } from '#view/ui/layout/live-region.tsx';

interface SolverFailure {
  readonly kind: 'failed';
  readonly why: string;
}

/** `states` and `stateCount` both count the states searched, as of the last progress report. */
type ProofState<Outcome> =
  | { readonly kind: 'idle' }
  | { readonly kind: 'running'; readonly states: number; readonly depth: number }
  | { readonly kind: 'ended'; readonly outcome: Outcome | SolverFailure; readonly stateCount: number };

/**
 * Runs a search that the learner can start and stop. Its start and end are announced to screen readers, but its
 * progress isn't.
 */
export function useProof<Outcome>(
  search: (options: SearchOptions) => Promise<Outcome>,
  describeOutcome: (outcome: Outcome | SolverFailure, stateCount: number) => string,
) {
  const [proof, setProof] = useState<ProofState<Outcome>>({ kind: 'idle' });
  const controllerRef = useRef<AbortController | null>(null);
  useEffect(
    () => () => {
      controllerRef.current?.abort();
      controllerRef.current = null;
    },
    [],
  );

  const start = async () => {
    const controller = new AbortController();
    controllerRef.current = controller;
    let stateCount = 0;
    setProof({ kind: 'running', states: 0, depth: 0 });
    announce('Searching every order.');
    const onProgress = ({ states, depth }: SearchProgress) => {
      stateCount = states;
      if (controllerRef.current === controller) setProof({ kind: 'running', states, depth });
    };
    const outcome = await search({ signal: controller.signal, onProgress }).catch(toSolverFailure);
    // The component has unmounted or a newer search has started, so the result is no longer needed.
    if (controllerRef.current !== controller) return;
    setProof({ kind: 'ended', outcome, stateCount });
    announce(describeOutcome(outcome, stateCount));
  };
  return { proof, start, stop: () => controllerRef.current?.abort() };
}

export const toSolverFailure = (error: unknown): SolverFailure => ({
  kind: 'failed',
  why: `The solver failed: ${String(error)}`,
});
