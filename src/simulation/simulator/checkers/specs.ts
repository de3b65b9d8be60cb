/**
 * Sequential specifications: how an object behaves if it handles one operation at a time. Values are compared with
 * `===`.
 */

/** The sequential specification of an object (Herlihy & Wing 1990, §2.2), as a record of pure functions. */
export interface SequentialSpec<State, Op> {
  readonly init: State;
  /**
   * Returns the state after `op`, or `undefined` if `op` couldn't have returned its recorded result in this state. An
   * operation with no result is possible in every state.
   */
  readonly step: (state: State, op: Op) => State | undefined;
  /**
   * Whether `op`, given its recorded result, leaves every state unchanged. This is only used to speed up the checker.
   */
  readonly isReadOnly?: (op: Op) => boolean;
}

type Value = string | number | boolean;

export type RegisterOp =
  | { readonly kind: 'read'; readonly value?: Value | null }
  | { readonly kind: 'write'; readonly value: Value | null }
  /** Compare-and-swap. `succeeded` is true if the register held `from` and was set to `to`. */
  | { readonly kind: 'cas'; readonly from: Value | null; readonly to: Value | null; readonly succeeded?: boolean };

/** A register that starts out empty. */
export const register: SequentialSpec<Value | null, RegisterOp> = {
  init: null,
  step: (state, op) => {
    if (op.kind === 'write') return op.value;
    if (op.kind === 'read') return op.value === undefined || op.value === state ? state : undefined;
    const isMatch = state === op.from;
    if (op.succeeded !== undefined && op.succeeded !== isMatch) return undefined;
    return isMatch ? op.to : state;
  },
  isReadOnly: (op) => op.kind === 'read' || (op.kind === 'cas' && op.succeeded === false),
};
