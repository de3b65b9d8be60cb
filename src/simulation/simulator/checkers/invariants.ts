/**
 * A property that must hold in every state. The functions below check a single state or run. To check all runs, search
 * for a state that violates an invariant.
 */

export interface Invariant<State> {
  /** The name used in the paper, such as "Election Safety", or else a short sentence. */
  readonly name: string;
  /** Returns a sentence explaining how the state violates the invariant, or `null` if the invariant holds. */
  readonly violation: (state: State) => string | null;
}

export interface BrokenInvariant {
  /** The invariant's name. */
  readonly invariant: string;
  /** The sentence that its `violation` function returned. */
  readonly why: string;
}

/** Returns the first invariant that the state violates, or `null` if they all hold. */
export function brokenInvariant<State>(invariants: readonly Invariant<State>[], state: State): BrokenInvariant | null {
  for (const { name, violation } of invariants) {
    const explanation = violation(state);
    if (explanation !== null) return { invariant: name, why: explanation };
  }
  return null;
}

/** Returns the first violation in a run. `step` is the index in `states` where it occurs. */
export function findFirstViolation<State>(
  invariants: readonly Invariant<State>[],
  states: Iterable<State>,
): (BrokenInvariant & { readonly step: number }) | null {
  let step = 0;
  for (const state of states) {
    const violation = brokenInvariant(invariants, state);
    if (violation) return { ...violation, step };
    step++;
  }
  return null;
}
