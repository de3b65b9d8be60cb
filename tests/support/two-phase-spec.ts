/**
 * Two-phase commit as specified by Gray and Lamport (Consensus on Transaction Commit, 2006; module TwoPhase): resource
 * managers, a transaction manager, and messages that are never removed. It is written by hand, with numbers as states,
 * and lets us compare our search with published counts of states.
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

/** What a step does, and to which resource manager, or -1 for none. */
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
 * Supports at most 8 resource managers. The bits of a state, starting with the lowest, are: two per manager for
 * `rmState`, one per manager for `tmPrepared`, one per manager for its Prepared message, then one each for the Commit
 * message, the Abort message, and whether the transaction manager is done. They all fit into a double.
 */
export function createTwoPhaseSpec(managers: number): System<State, TwoPhaseStep> {
  const rmState = (state: State, rm: number) => Math.floor(state / 4 ** rm) % 4;
  const bit = (index: number) => 2 ** (2 * managers + index);
  const has = (state: State, index: number) => Math.floor(state / bit(index)) % 2 === 1;
  const tmPrepared = (rm: number) => rm;
  const sentPrepared = (rm: number) => managers + rm;
  const commit = 2 * managers;
  const abort = 2 * managers + 1;
  const all = Array.from({ length: managers }, (_, rm) => rm);
  const withRm = (state: State, rm: number, to: number) => state + (to - rmState(state, rm)) * 4 ** rm;
  const withBit = (state: State, index: number) => (has(state, index) ? state : state + bit(index));
  const isDone = (state: State) => has(state, commit) || has(state, abort);

  return {
    init: () => 0,
    key: String,
    toJson: (state) => state,
    moves: (state) => {
      const steps: TwoPhaseStep[] = [];
      if (!isDone(state)) {
        if (all.every((rm) => has(state, tmPrepared(rm)))) steps.push({ action: 'TMCommit', rm: -1 });
        steps.push({ action: 'TMAbort', rm: -1 });
      }
      for (const rm of all) {
        const own = rmState(state, rm);
        if (!isDone(state) && has(state, sentPrepared(rm))) steps.push({ action: 'TMRcvPrepared', rm });
        if (own === WORKING) steps.push({ action: 'RMPrepare', rm }, { action: 'RMChooseToAbort', rm });
        if (has(state, commit)) steps.push({ action: 'RMRcvCommitMsg', rm });
        if (has(state, abort)) steps.push({ action: 'RMRcvAbortMsg', rm });
      }
      return steps;
    },
    apply: (state, { action, rm }) => {
      switch (action) {
        case 'TMRcvPrepared':
          return withBit(state, tmPrepared(rm));
        case 'TMCommit':
          return withBit(state, commit);
        case 'TMAbort':
          return withBit(state, abort);
        case 'RMPrepare':
          return withBit(withRm(state, rm, PREPARED), sentPrepared(rm));
        case 'RMChooseToAbort':
          return withRm(state, rm, ABORTED);
        case 'RMRcvCommitMsg':
          return withRm(state, rm, COMMITTED);
        case 'RMRcvAbortMsg':
          return withRm(state, rm, ABORTED);
      }
    },
  };
}
