/**
 * Checks what must hold in every state along a single run. To check all runs, search for a state in which some
 * invariant fails.
 */

export interface Invariant<State> {
  /** The name used in the paper, such as "Election Safety", or else a short sentence. */
  readonly name: string;
  /** Says in a sentence why the state breaks the invariant, or returns `null` if the invariant holds. */
  readonly violation: (state: State) => string | null;
}

export interface BrokenInvariant {
  readonly invariant: string;
  readonly why: string;
}

/** The first of the invariants that this one state breaks. */
export function brokenInvariant<State>(invariants: readonly Invariant<State>[], state: State): BrokenInvariant | null {
  for (const { name, violation } of invariants) {
    const why = violation(state);
    if (why !== null) return { invariant: name, why };
  }
  return null;
}

/** The first state of a run that breaks an invariant. `step` is its index in `states`. */
export function findFirstViolation<State>(
  invariants: readonly Invariant<State>[],
  states: Iterable<State>,
): (BrokenInvariant & { readonly step: number }) | null {
  let step = 0;
  for (const state of states) {
    const broken = brokenInvariant(invariants, state);
    if (broken) return { ...broken, step };
    step++;
  }
  return null;
}
