/**
 * Single-decree Paxos (Lamport, Paxos Made Simple, 2001, §2). Every node is proposer, acceptor and learner at once, and
 * is the first acceptor of its own proposals. The model leaves out multiple instances and the election of a leader, but
 * `leader` can name one.
 */
import { otherNodes, addNodeSorted } from '#simulation/protocols/kit/families/node-lists.ts';
import { clearTimer, respond, send, setTimer } from '#simulation/simulator/effects.ts';
import type { NodeContext, NodeId, OperationId } from '#simulation/simulator/protocol.ts';
import { paxosLabels } from './labels.ts';
import type { Paxos, PaxosDurable, PaxosMessage, PaxosVolatile, Proposal } from './messages.ts';

export interface PaxosOptions {
  /**
   * The distinguished proposer (§2.4), to which the other nodes forward their clients' values. If absent, every node
   * proposes.
   */
  readonly leader?: NodeId | undefined;
  /** If false, acceptors forget their promises in a crash, as with `acceptorsForgetPromises`. */
  readonly savesPromises?: boolean;
  readonly broken?: PaxosBrokenRule | undefined;
}
export type PaxosBrokenRule =
  | 'acceptorsForgetPromises'
  | 'acceptorsIgnorePromises'
  | 'quorumOfOne'
  | 'proposersIgnorePromisedValues';

type Reaction = ReturnType<Paxos['step']>;

const retryTimer = setTimer('retry', 40, 160);

export function paxos({ leader, savesPromises = true, broken }: PaxosOptions = {}): Paxos {
  const isQuorum = (nodes: readonly NodeId[], { size }: NodeContext): boolean =>
    broken === 'quorumOfOne' ? nodes.length >= 1 : 2 * nodes.length > size;

  /**
   * Works towards the value that the node wants, now and after each timeout. An open ballot repeats its messages, but a
   * ballot that was rejected, or lost in a crash, is followed by a higher one.
   */
  function propose(durable: PaxosDurable, volatile: PaxosVolatile, context: NodeContext): Reaction {
    const { wants, ballot } = durable;
    const { phase, proposal, chosen } = volatile;
    if (chosen !== null || wants === null) return { durable, volatile, effects: [] };
    const repeat = (effects: Reaction['effects']): Reaction => ({
      durable,
      volatile,
      effects: [retryTimer, ...effects],
    });
    if (leader !== undefined && leader !== context.self) {
      return repeat([send(leader, { kind: 'Propose', value: wants.value })]);
    }
    if (phase === 'preparing') return repeat(toOthers(context, { kind: 'Prepare', ballot }));
    if (phase === 'accepting' && proposal) {
      return repeat(toOthers(context, { kind: 'Accept', ballot, value: proposal.value }));
    }
    return prepare(durable, volatile, context);
  }

  /** Phase 1 (a): begin a ballot that is higher than any the node has heard of. Its own acceptor promises at once. */
  function prepare(durable: PaxosDurable, volatile: PaxosVolatile, context: NodeContext): Reaction {
    const ballot = nextBallot(durable, context);
    return withEffectsFirst(
      [retryTimer, ...toOthers(context, { kind: 'Prepare', ballot })],
      receivePromise(
        { ...durable, promised: ballot, ballot, begun: durable.begun + 1 },
        { ...volatile, phase: 'preparing', answers: [], proposal: null },
        context.self,
        { ballot, accepted: durable.accepted },
        context,
      ),
    );
  }

  /**
   * Phase 2 (a): once a majority has promised, propose the value of the newest proposal that they reported. Only if
   * there is none may the proposer use its own value.
   */
  function receivePromise(
    durable: PaxosDurable,
    volatile: PaxosVolatile,
    from: NodeId,
    { ballot, accepted }: { readonly ballot: number; readonly accepted: Proposal | null },
    context: NodeContext,
  ): Reaction {
    const { wants } = durable;
    const { phase, proposal } = volatile;
    if (phase !== 'preparing' || ballot !== durable.ballot || wants === null) return { durable, volatile, effects: [] };
    const answers = addNodeSorted(volatile.answers, from);
    const newest = accepted && accepted.ballot > (proposal?.ballot ?? 0) ? accepted : proposal;
    if (!isQuorum(answers, context)) {
      return { durable, volatile: { ...volatile, answers, proposal: newest }, effects: [] };
    }
    const value = newest && broken !== 'proposersIgnorePromisedValues' ? newest.value : wants.value;
    const accepting: PaxosVolatile = { ...volatile, phase: 'accepting', answers: [], proposal: { ballot, value } };
    const own = accept(durable, { ballot, value });
    return withEffectsFirst(
      toOthers(context, { kind: 'Accept', ballot, value }),
      own
        ? receiveAccepted(own, accepting, context.self, ballot, context)
        : { durable, volatile: accepting, effects: [] },
    );
  }

  /** Phase 2 (b): an acceptor accepts a proposal. Returns `null` if it has promised a higher ballot. */
  function accept(durable: PaxosDurable, { ballot, value }: Proposal): PaxosDurable | null {
    if (ballot < durable.promised && broken !== 'acceptorsIgnorePromises') return null;
    const accepted = { ballot, value };
    const votes = durable.votes.some((vote) => vote.ballot === ballot)
      ? durable.votes
      : [...durable.votes, accepted].sort((one, other) => one.ballot - other.ballot);
    return { ...durable, promised: Math.max(durable.promised, ballot), accepted, votes };
  }

  /** A value is chosen once a majority has accepted it in the same ballot. */
  function receiveAccepted(
    durable: PaxosDurable,
    volatile: PaxosVolatile,
    from: NodeId,
    ballot: number,
    context: NodeContext,
  ): Reaction {
    const { phase, proposal } = volatile;
    if (phase !== 'accepting' || ballot !== durable.ballot || proposal === null) {
      return { durable, volatile, effects: [] };
    }
    const answers = addNodeSorted(volatile.answers, from);
    if (!isQuorum(answers, context)) return { durable, volatile: { ...volatile, answers }, effects: [] };
    const { value } = proposal;
    return withEffectsFirst(toOthers(context, { kind: 'Chosen', value }), learn(durable, value));
  }

  function receive(
    durable: PaxosDurable,
    volatile: PaxosVolatile,
    from: NodeId,
    message: PaxosMessage,
    context: NodeContext,
  ): Reaction {
    const answer = (reply: PaxosMessage, disk = durable): Reaction => ({
      durable: disk,
      volatile,
      effects: [send(from, reply)],
    });
    const { promised } = durable;
    switch (message.kind) {
      case 'Prepare': {
        const { ballot } = message;
        if (ballot < promised) return answer({ kind: 'Reject', ballot, promised });
        return answer({ kind: 'Promise', ballot, accepted: durable.accepted }, { ...durable, promised: ballot });
      }
      case 'Promise':
        return receivePromise(durable, volatile, from, message, context);
      case 'Accept': {
        const { ballot } = message;
        const accepted = accept(durable, message);
        return accepted ? answer({ kind: 'Accepted', ballot }, accepted) : answer({ kind: 'Reject', ballot, promised });
      }
      case 'Accepted':
        return receiveAccepted(durable, volatile, from, message.ballot, context);
      case 'Reject':
        if (message.ballot !== durable.ballot) return { durable, volatile, effects: [] };
        return {
          durable: { ...durable, ballot: message.promised },
          volatile: { ...volatile, phase: 'rejected', answers: [], proposal: null },
          effects: [],
        };
      case 'Propose':
        if (volatile.chosen !== null) return answer({ kind: 'Chosen', value: volatile.chosen });
        return propose(withWish(durable, null, message.value), volatile, context);
      case 'Chosen':
        return learn(durable, message.value);
    }
  }

  const react: Paxos['step'] = (durable, volatile, event, context) => {
    if (event.kind === 'message') return receive(durable, volatile, event.from, event.message, context);
    if (event.kind === 'timer') return propose(durable, volatile, context);
    const { operation, request } = event;
    if (volatile.chosen !== null) return { durable, volatile, effects: [respond(operation, volatile.chosen)] };
    return propose(withWish(durable, operation, request), volatile, context);
  };

  return {
    name: 'Paxos',
    newDisk: () => ({ promised: 0, accepted: null, votes: [], ballot: 0, begun: 0, wants: null }),
    boot: ({ wants }) => ({
      volatile: { phase: 'idle', answers: [], proposal: null, chosen: null },
      effects: wants ? [retryTimer] : [],
    }),
    step: broken === 'acceptorsForgetPromises' || !savesPromises ? withPromisesInMemory(react) : react,
    labels: paxosLabels(leader),
  };
}

/** Two proposers never use the same ballot: with three nodes, A uses 1, 4, 7 and B uses 2, 5, 8. */
function nextBallot({ promised, ballot }: PaxosDurable, { self, size }: NodeContext): number {
  let next = Math.max(promised, ballot) + 1;
  while ((next - 1) % size !== self) next++;
  return next;
}

/** A proposer wants one value at a time, and the first one counts. */
const withWish = (durable: PaxosDurable, operation: OperationId | null, value: string): PaxosDurable => ({
  ...durable,
  wants: durable.wants ?? { operation, value },
});

/** The proposer's work is done, and its client gets the chosen value, even if it had asked for another one. */
function learn(durable: PaxosDurable, value: string): Reaction {
  const { wants } = durable;
  return {
    durable: { ...durable, wants: null },
    volatile: { phase: 'idle', answers: [], proposal: null, chosen: value },
    effects: [
      ...(wants ? [clearTimer('retry')] : []),
      ...(wants && wants.operation !== null ? [respond(wants.operation, value)] : []),
    ],
  };
}

/** Moves the acceptor's promise from the disk to the memory, where a crash deletes it. */
const withPromisesInMemory =
  (react: Paxos['step']): Paxos['step'] =>
  (durable, { promised = 0, ...volatile }, event, context) => {
    const after = react({ ...durable, promised }, volatile, event, context);
    return {
      durable: { ...after.durable, promised: 0 },
      volatile: { ...after.volatile, promised: after.durable.promised },
      effects: after.effects,
    };
  };

/** The same step, with further effects before its own. */
const withEffectsFirst = (effects: Reaction['effects'], step: Reaction): Reaction => ({
  ...step,
  effects: [...effects, ...step.effects],
});

const toOthers = ({ self, size }: NodeContext, message: PaxosMessage) =>
  otherNodes(self, size).map((to) => send(to, message));
