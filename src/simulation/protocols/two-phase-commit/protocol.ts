/**
 * A message-level model of two-phase commit (Gray 1978; as in Gray & Lamport 2006, §3). Node 0 is the coordinator, and
 * the other nodes are participants. The model doesn't include the transaction's actual work, or acknowledgements, which
 * would let the coordinator forget a transaction.
 */
import { otherNodes, addNodeSorted } from '#simulation/protocols/kit/families/node-lists.ts';
import { clearTimer, respond, send, setTimer } from '#simulation/simulator/effects.ts';
import type { NodeFact, NodeSummary } from '#simulation/simulator/node-summary.ts';
import type { NodeId, OperationId, Protocol } from '#simulation/simulator/protocol.ts';

type Outcome = 'commit' | 'abort';
export interface TwoPhaseCommitOptions {
  /** The participants that will vote no. */
  readonly unwilling?: readonly NodeId[];
  readonly broken?: TwoPhaseCommitBrokenRule | undefined;
}
export type TwoPhaseCommitBrokenRule = 'participantAbortsAlone';

export type TwoPhaseCommitMessage =
  | { readonly kind: 'Prepare' }
  | { readonly kind: 'Vote'; readonly yes: boolean }
  | { readonly kind: 'Decision'; readonly outcome: Outcome }
  /**
   * An in-doubt participant asks all the other nodes for the outcome (cooperative termination: Bernstein, Hadzilacos &
   * Goodman 1987, §7.4).
   */
  | { readonly kind: 'Inquire' };

export interface TwoPhaseCommitDurable {
  /** Coordinator only: the ID of the client's request, or `null` until it arrives. */
  readonly operation: OperationId | null;
  /** Participant only: whether it has voted yes. This is persisted before the vote is sent. */
  readonly isPrepared: boolean;
  readonly outcome: Outcome | null;
}
/**
 * Coordinator only: the participants that have voted yes, sorted. If a crash loses the votes, the vote timer aborts the
 * transaction.
 */
export interface TwoPhaseCommitVolatile {
  readonly votes: readonly NodeId[];
}
/**
 * `vote` makes the coordinator stop waiting for votes, and `inquiry` makes an in-doubt participant ask for the outcome.
 */
type TwoPhaseCommitTimer = 'vote' | 'inquiry';
export type TwoPhaseCommit = Protocol<
  TwoPhaseCommitDurable,
  TwoPhaseCommitVolatile,
  TwoPhaseCommitMessage,
  TwoPhaseCommitTimer,
  'commit',
  Outcome
>;
type Reaction = ReturnType<TwoPhaseCommit['step']>;

export const coordinatorNode: NodeId = 0;

const voteTimer = setTimer('vote', 60, 80);
const inquiryTimer = setTimer('inquiry', 80, 120);

/**
 * After a restart, a coordinator with an undecided request sets its vote timer, and an in-doubt participant sets its
 * inquiry timer.
 */
function getBootTimers({ operation, isPrepared, outcome }: Reaction['durable']): Reaction['effects'] {
  if (outcome !== null) return [];
  if (operation !== null) return [voteTimer];
  return isPrepared ? [inquiryTimer] : [];
}

export function twoPhaseCommit({ unwilling = [], broken }: TwoPhaseCommitOptions = {}): TwoPhaseCommit {
  return {
    name: 'Two-phase commit',
    newDisk: () => ({ operation: null, isPrepared: false, outcome: null }),
    boot: (durable) => ({ volatile: { votes: [] }, effects: getBootTimers(durable) }),
    step: (durable, volatile, event, { self, size }) => {
      const unchanged: Reaction = { durable, volatile, effects: [] };
      const broadcast = (message: TwoPhaseCommitMessage) => otherNodes(self, size).map((to) => send(to, message));

      /**
       * Records the final outcome. The coordinator broadcasts it to all participants and responds to its client, but a
       * participant only passes it on when asked.
       */
      const decide = (outcome: Outcome): Reaction => ({
        durable: { ...durable, outcome },
        volatile: { votes: [] },
        effects: [
          ...(self === coordinatorNode
            ? [clearTimer('vote'), ...broadcast({ kind: 'Decision', outcome })]
            : [clearTimer('inquiry')]),
          ...(durable.operation === null ? [] : [respond(durable.operation, outcome)]),
        ],
      });

      if (event.kind === 'request') {
        // There's only one transaction, so a client that repeats its request gets the existing outcome.
        if (durable.outcome !== null) return { ...unchanged, effects: [respond(event.operation, durable.outcome)] };
        const nextDurable = { ...durable, operation: event.operation };
        return { durable: nextDurable, volatile, effects: [...broadcast({ kind: 'Prepare' }), voteTimer] };
      }
      if (event.kind === 'timer') {
        if (event.timer === 'vote' || broken === 'participantAbortsAlone') return decide('abort');
        return { durable, volatile, effects: [...broadcast({ kind: 'Inquire' }), inquiryTimer] };
      }
      const { from, message } = event;
      switch (message.kind) {
        case 'Prepare': {
          if (durable.isPrepared || durable.outcome !== null) return unchanged;
          const yes = !unwilling.includes(self);
          const sendVote = send(from, { kind: 'Vote', yes });
          if (!yes) return { durable: { ...durable, outcome: 'abort' }, volatile, effects: [sendVote] };
          return { durable: { ...durable, isPrepared: true }, volatile, effects: [sendVote, inquiryTimer] };
        }
        case 'Vote': {
          if (durable.outcome !== null) return unchanged;
          if (!message.yes) return decide('abort');
          const votes = addNodeSorted(volatile.votes, from);
          return votes.length === size - 1 ? decide('commit') : { durable, volatile: { votes }, effects: [] };
        }
        case 'Decision':
          return durable.outcome === null ? decide(message.outcome) : unchanged;
        case 'Inquire': {
          if (durable.outcome !== null) {
            return { ...unchanged, effects: [send(from, { kind: 'Decision', outcome: durable.outcome })] };
          }
          // A participant that hasn't voted yet can abort, which unblocks the sender. One that has voted yes is in
          // doubt itself, so it can't help, and an undecided coordinator keeps waiting for votes.
          if (self === coordinatorNode || durable.isPrepared) return unchanged;
          return {
            durable: { ...durable, outcome: 'abort' },
            volatile,
            effects: [send(from, { kind: 'Decision', outcome: 'abort' })],
          };
        }
      }
    },
    labels: {
      message: (message) => {
        switch (message.kind) {
          case 'Vote':
            return message.yes ? 'Yes' : 'No';
          case 'Decision':
            return message.outcome === 'commit' ? 'Commit' : 'Abort';
          default:
            return message.kind;
        }
      },
      describeMessage: (message) => {
        switch (message.kind) {
          case 'Prepare':
            return { brief: 'prepare', noun: 'prepare request' };
          case 'Vote': {
            const vote = message.yes ? 'yes' : 'no';
            return { brief: vote, noun: `“${vote}” vote` };
          }
          case 'Decision':
            return { brief: message.outcome, noun: `${message.outcome} message` };
          case 'Inquire':
            return { brief: 'outcome?', noun: 'question about the outcome' };
        }
      },
      messageKind: (message) => {
        if (message.kind === 'Vote') return message.yes ? 'answer' : 'refusal';
        return message.kind === 'Decision' ? 'data' : 'question';
      },
      timer: (timer) => `${timer} timer`,
      timerSentence: (timer, node) => {
        if (timer === 'vote') return `${node} stops waiting for votes`;
        return `${node} ${broken ? 'stops waiting for the outcome' : 'asks the others for the outcome'}`;
      },
      request: () => 'commit',
      requestSentence: (_, node) => `${node} starts the commit`,
      response: (outcome) => (outcome === 'commit' ? 'committed' : 'aborted'),
      role: ({ operation, isPrepared, outcome }) => {
        if (outcome !== null) return outcome === 'commit' ? 'committed' : 'aborted';
        if (operation !== null) return 'collects votes';
        return isPrepared ? 'prepared' : null;
      },
      summary: summariseNode,
      nodeNoun: (self) => (self === coordinatorNode ? 'the coordinator' : undefined),
      node: (self) => (self === coordinatorNode ? 'Coordinator' : `P${self}`),
    },
  };
}

/**
 * A participant's yes vote and the outcome, once known, are on disk. The coordinator's tally of votes is only in
 * memory.
 */
function summariseNode(
  { operation, isPrepared, outcome }: TwoPhaseCommitDurable,
  volatile: TwoPhaseCommitVolatile | null,
  self: NodeId,
): NodeSummary {
  const facts: NodeFact[] = [];
  if (isPrepared) facts.push({ name: 'voted', column: 'detail', value: 'yes', isOnDisk: true });
  if (outcome !== null) facts.push({ name: 'outcome', column: 'state', value: outcome, isOnDisk: true });
  else if (operation !== null) {
    facts.push({ name: 'outcome', column: 'state', value: 'undecided', isOnDisk: true });
    if (volatile) facts.push({ name: 'yes votes', value: `${volatile.votes.length}` });
  }
  return { isInCharge: volatile !== null && self === coordinatorNode, facts };
}
