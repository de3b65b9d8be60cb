/**
 * Two-phase commit as specified by Gray and Lamport (Consensus on Transaction Commit, 2006; module TwoPhase): resource
 * managers (RMs), a transaction manager (TM), and messages that are never removed. It's written by hand, with each
 * state packed into a number, so that we can compare our search with published state counts.
 */
import type { System } from '#simulation/simulator/system.ts';

/**
 * Two bits for each resource manager (working, prepared, committed or aborted), followed by the bits of the transaction
 * manager and the messages.
 */
type State = number;

const WORKING = 0;
const PREPARED = 1;
const COMMITTED = 2;
const ABORTED = 3;

/** An action from the specification. `rm` is the resource manager that it involves, or -1 for none. */
export interface TwoPhaseStep {
  readonly action:
    | 'TMRcvPrepared'
    | 'TMCommit'
    | 'TMAbort'
    | 'RMPrepare'
    | 'RMChooseToAbort'
    | 'RMRcvCommitMsg'
    | 'RMRcvAbortMsg';
  readonly rm: number;
}

/**
 * Supports at most 8 resource managers. Starting from the lowest, the bits of a state are: two per manager for its
 * state (`rmState` in the specification), one per manager for `tmPrepared`, one per manager for its Prepared message,
 * and then one each for the Commit and Abort messages. The transaction manager is done once either of those is set. All
 * the bits fit in a double.
 */
export function createTwoPhaseSpec(managerCount: number): System<State, TwoPhaseStep> {
  const getRmState = (state: State, rm: number) => Math.floor(state / 4 ** rm) % 4;
  // Bit indexes start after the managers' states. A state can exceed 32 bits, so this uses arithmetic instead of
  // bitwise operators.
  const getBitValue = (index: number) => 2 ** (2 * managerCount + index);
  const hasBit = (state: State, index: number) => Math.floor(state / getBitValue(index)) % 2 === 1;
  const getTmPreparedBit = (rm: number) => rm;
  const getPreparedMessageBit = (rm: number) => managerCount + rm;
  const commitBit = 2 * managerCount;
  const abortBit = 2 * managerCount + 1;
  const managers = Array.from({ length: managerCount }, (_, rm) => rm);
  const withRmState = (state: State, rm: number, newRmState: number) =>
    state + (newRmState - getRmState(state, rm)) * 4 ** rm;
  const withBit = (state: State, index: number) => (hasBit(state, index) ? state : state + getBitValue(index));
  const isTmDone = (state: State) => hasBit(state, commitBit) || hasBit(state, abortBit);

  return {
    init: () => 0,
    key: String,
    toJson: (state) => state,
    moves: (state) => {
      const steps: TwoPhaseStep[] = [];
      if (!isTmDone(state)) {
        if (managers.every((rm) => hasBit(state, getTmPreparedBit(rm)))) steps.push({ action: 'TMCommit', rm: -1 });
        steps.push({ action: 'TMAbort', rm: -1 });
      }
      for (const rm of managers) {
        const rmState = getRmState(state, rm);
        if (!isTmDone(state) && hasBit(state, getPreparedMessageBit(rm))) steps.push({ action: 'TMRcvPrepared', rm });
        if (rmState === WORKING) steps.push({ action: 'RMPrepare', rm }, { action: 'RMChooseToAbort', rm });
        if (hasBit(state, commitBit)) steps.push({ action: 'RMRcvCommitMsg', rm });
        if (hasBit(state, abortBit)) steps.push({ action: 'RMRcvAbortMsg', rm });
      }
      return steps;
    },
    apply: (state, { action, rm }) => {
      switch (action) {
        case 'TMRcvPrepared':
          return withBit(state, getTmPreparedBit(rm));
        case 'TMCommit':
          return withBit(state, commitBit);
        case 'TMAbort':
          return withBit(state, abortBit);
        case 'RMPrepare':
          return withBit(withRmState(state, rm, PREPARED), getPreparedMessageBit(rm));
        case 'RMChooseToAbort':
          return withRmState(state, rm, ABORTED);
        case 'RMRcvCommitMsg':
          return withRmState(state, rm, COMMITTED);
        case 'RMRcvAbortMsg':
          return withRmState(state, rm, ABORTED);
      }
    },
  };
}
