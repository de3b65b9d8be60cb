/**
 * Single-decree Paxos (Lamport, Paxos Made Simple, 2001, §2). Every node is a proposer, an acceptor and a learner, and
 * is the first acceptor of its own proposals. The model leaves out multiple instances and leader election, although the
 * `leader` option can name a fixed leader.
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
   * Tries to get the node's value chosen. Runs when the node receives a value, and again after each timeout. If another
   * node is the leader, the value is forwarded. Otherwise, a ballot in progress resends its messages, and in any other
   * phase the node starts a higher ballot.
   */
  function propose(durable: PaxosDurable, volatile: PaxosVolatile, context: NodeContext): Reaction {
    const { wants, ballot } = durable;
    const { phase, proposal, chosen } = volatile;
    if (chosen !== null || wants === null) return { durable, volatile, effects: [] };
    const sendWithRetry = (effects: Reaction['effects']): Reaction => ({
      durable,
      volatile,
      effects: [retryTimer, ...effects],
    });
    if (leader !== undefined && leader !== context.self) {
      return sendWithRetry([send(leader, { kind: 'Propose', value: wants.value })]);
    }
    if (phase === 'preparing') return sendWithRetry(broadcast(context, { kind: 'Prepare', ballot }));
    if (phase === 'accepting' && proposal) {
      return sendWithRetry(broadcast(context, { kind: 'Accept', ballot, value: proposal.value }));
    }
    return prepare(durable, volatile, context);
  }

  /** Phase 1 (a): starts a ballot that's higher than any the node has seen. Its own acceptor promises immediately. */
  function prepare(durable: PaxosDurable, volatile: PaxosVolatile, context: NodeContext): Reaction {
    const ballot = nextBallot(durable, context);
    return withEffectsFirst(
      [retryTimer, ...broadcast(context, { kind: 'Prepare', ballot })],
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
   * Phase 2 (a): once a majority has promised, proposes the value of the highest-ballot proposal that they reported.
   * The proposer can only use its own value if they reported none.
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
    const highestProposal = accepted && accepted.ballot > (proposal?.ballot ?? 0) ? accepted : proposal;
    if (!isQuorum(answers, context)) {
      return { durable, volatile: { ...volatile, answers, proposal: highestProposal }, effects: [] };
    }
    const value = highestProposal && broken !== 'proposersIgnorePromisedValues' ? highestProposal.value : wants.value;
    const acceptingState: PaxosVolatile = { ...volatile, phase: 'accepting', answers: [], proposal: { ballot, value } };
    // The proposer's own acceptor goes first. It refuses if it has promised a higher ballot in the meantime.
    const durableAfterAccept = accept(durable, { ballot, value });
    return withEffectsFirst(
      broadcast(context, { kind: 'Accept', ballot, value }),
      durableAfterAccept
        ? receiveAccepted(durableAfterAccept, acceptingState, context.self, ballot, context)
        : { durable, volatile: acceptingState, effects: [] },
    );
  }

  /**
   * Phase 2 (b): returns the acceptor's state after accepting a proposal, or `null` if it has promised a higher ballot.
   */
  function accept(durable: PaxosDurable, { ballot, value }: Proposal): PaxosDurable | null {
    if (ballot < durable.promised && broken !== 'acceptorsIgnorePromises') return null;
    const accepted = { ballot, value };
    const votes = durable.votes.some((vote) => vote.ballot === ballot)
      ? durable.votes
      : [...durable.votes, accepted].sort((a, b) => a.ballot - b.ballot);
    return { ...durable, promised: Math.max(durable.promised, ballot), accepted, votes };
  }

  /**
   * Counts an acceptance. Once a majority has accepted in this ballot, the value is chosen and the node announces it.
   */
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
    return withEffectsFirst(broadcast(context, { kind: 'Chosen', value }), learn(durable, value));
  }

  function receive(
    durable: PaxosDurable,
    volatile: PaxosVolatile,
    from: NodeId,
    message: PaxosMessage,
    context: NodeContext,
  ): Reaction {
    const replyWith = (reply: PaxosMessage, nextDurable = durable): Reaction => ({
      durable: nextDurable,
      volatile,
      effects: [send(from, reply)],
    });
    const { promised } = durable;
    switch (message.kind) {
      case 'Prepare': {
        const { ballot } = message;
        if (ballot < promised) return replyWith({ kind: 'Reject', ballot, promised });
        return replyWith({ kind: 'Promise', ballot, accepted: durable.accepted }, { ...durable, promised: ballot });
      }
      case 'Promise':
        return receivePromise(durable, volatile, from, message, context);
      case 'Accept': {
        const { ballot } = message;
        const durableAfterAccept = accept(durable, message);
        return durableAfterAccept
          ? replyWith({ kind: 'Accepted', ballot }, durableAfterAccept)
          : replyWith({ kind: 'Reject', ballot, promised });
      }
      case 'Accepted':
        return receiveAccepted(durable, volatile, from, message.ballot, context);
      case 'Reject':
        if (message.ballot !== durable.ballot) return { durable, volatile, effects: [] };
        return {
          // Remember the higher ballot, so that the next retry starts above it.
          durable: { ...durable, ballot: message.promised },
          volatile: { ...volatile, phase: 'rejected', answers: [], proposal: null },
          effects: [],
        };
      case 'Propose':
        if (volatile.chosen !== null) return replyWith({ kind: 'Chosen', value: volatile.chosen });
        return propose(withProposedValue(durable, null, message.value), volatile, context);
      case 'Chosen':
        return learn(durable, message.value);
    }
  }

  const handleEvent: Paxos['step'] = (durable, volatile, event, context) => {
    if (event.kind === 'message') return receive(durable, volatile, event.from, event.message, context);
    if (event.kind === 'timer') return propose(durable, volatile, context);
    const { operation, request } = event;
    if (volatile.chosen !== null) return { durable, volatile, effects: [respond(operation, volatile.chosen)] };
    return propose(withProposedValue(durable, operation, request), volatile, context);
  };

  return {
    name: 'Paxos',
    newDisk: () => ({ promised: 0, accepted: null, votes: [], ballot: 0, begun: 0, wants: null }),
    boot: ({ wants }) => ({
      volatile: { phase: 'idle', answers: [], proposal: null, chosen: null },
      effects: wants ? [retryTimer] : [],
    }),
    step: broken === 'acceptorsForgetPromises' || !savesPromises ? withPromisesInMemory(handleEvent) : handleEvent,
    labels: paxosLabels(leader),
  };
}

/**
 * Returns the node's next ballot. Proposers never share a ballot: with three nodes, A uses 1, 4, 7 and B uses 2, 5, 8.
 */
function nextBallot({ promised, ballot }: PaxosDurable, { self, size }: NodeContext): number {
  let candidateBallot = Math.max(promised, ballot) + 1;
  while ((candidateBallot - 1) % size !== self) candidateBallot++;
  return candidateBallot;
}

/**
 * Records the value to propose. A proposer handles one value at a time, so it keeps an existing value if it has one.
 */
const withProposedValue = (durable: PaxosDurable, operation: OperationId | null, value: string): PaxosDurable => ({
  ...durable,
  wants: durable.wants ?? { operation, value },
});

/** Records the chosen value and stops proposing. The client gets the chosen value, even if it proposed another one. */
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

/**
 * Wraps a step function so that the acceptor's promise is kept in memory instead of on disk, and is lost in a crash.
 */
const withPromisesInMemory =
  (handleEvent: Paxos['step']): Paxos['step'] =>
  (durable, { promised = 0, ...volatile }, event, context) => {
    const reaction = handleEvent({ ...durable, promised }, volatile, event, context);
    return {
      durable: { ...reaction.durable, promised: 0 },
      volatile: { ...reaction.volatile, promised: reaction.durable.promised },
      effects: reaction.effects,
    };
  };

/** Prepends `effects` to the reaction's own effects. */
const withEffectsFirst = (effects: Reaction['effects'], reaction: Reaction): Reaction => ({
  ...reaction,
  effects: [...effects, ...reaction.effects],
});

const broadcast = ({ self, size }: NodeContext, message: PaxosMessage) =>
  otherNodes(self, size).map((to) => send(to, message));
