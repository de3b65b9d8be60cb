import { formatList } from '#base/format-list.ts';
import type { Paxos, PaxosMessage } from '#simulation/protocols/paxos/messages.ts';
import {
  describeIgnoredMessage,
  describeLateReply,
  markRecurring,
  markRoutine,
  type RunningNode,
  type NodeMove,
  type ProtocolNarration,
  type MoveNarration,
} from '#simulation/narration/move-narration.ts';

export const paxosNarration: ProtocolNarration<Paxos> = {
  message: (step, message) => {
    const { name, senderName, stateBefore, stateAfter } = step;
    if (stateBefore.durable.isSittingOut) {
      return describeIgnoredMessage(step, 'it has lost its disk and sits this decision out');
    }
    switch (message.kind) {
      case 'Prepare':
      case 'Accept':
        return describeAcceptorStep(step, message);
      case 'Promise':
      case 'Accepted':
        return describeProposerStep(step, message);
      case 'Reject':
        return message.ballot === stateBefore.durable.ballot
          ? `${name} abandons ballot ${message.ballot}, because ${senderName} has promised the higher ballot ${message.promised}`
          : describeIgnoredMessage(step, 'it has abandoned that ballot');
      case 'Propose':
        if (stateBefore.volatile.chosen !== null) {
          return `${name} rejects ${senderName}’s ${message.value}, because ${stateBefore.volatile.chosen} is already chosen`;
        }
        // `wants` holds the value that the node is already trying to propose.
        return stateBefore.durable.wants
          ? markRecurring(
              `${name} doesn’t act on ${senderName}’s request, because it’s already working on ${stateBefore.durable.wants.value}`,
            )
          : `${name} starts ballot ${stateAfter.durable.ballot} for ${senderName}’s ${message.value}, because only the leader proposes`;
      case 'Chosen':
        return stateBefore.volatile.chosen === message.value
          ? describeIgnoredMessage(step, 'it already knows')
          : `${name} learns that ${message.value} is chosen, because ${senderName} announces it`;
    }
  },
  request: (step) => describeProposal(step),
  timer: (step, timer) => (timer === 'retry' ? describeProposal(step) : null),
};

/**
 * Returns the highest ballot that the node has promised. It's in `volatile` if the node doesn't persist its promises.
 */
const getPromisedBallot = ({ durable, volatile }: RunningNode<Paxos>): number => volatile.promised ?? durable.promised;

/** Describes a node starting a ballot or forwarding its value to the leader. Returns `null` if it did neither. */
function describeProposal({
  name,
  sentence,
  stateBefore,
  stateAfter,
  sentMessages,
}: NodeMove<Paxos>): MoveNarration | null {
  // `begun` counts the ballots that this proposer has started.
  if (stateAfter.durable.begun > stateBefore.durable.begun) {
    return stateAfter.volatile.chosen === null
      ? `${sentence}, and asks the others for promises in ballot ${stateAfter.durable.ballot}`
      : `${name} counts ${stateAfter.volatile.chosen} as chosen immediately, because its own acceptance is enough here`;
  }
  return sentMessages[0]?.kind === 'Propose'
    ? markRecurring(`${sentence}, but only tells the leader, the sole proposer`)
    : null;
}

function describeAcceptorStep(
  step: NodeMove<Paxos>,
  message: Extract<PaxosMessage, { kind: 'Prepare' | 'Accept' }>,
): MoveNarration {
  const { name, senderName, stateBefore, sentMessages } = step;
  const promised = getPromisedBallot(stateBefore);
  const ballotText = `${senderName}’s ballot ${message.ballot}`;
  if (sentMessages[0]?.kind === 'Reject') {
    return markRecurring(`${name} rejects ${ballotText}, because it has promised the higher ballot ${promised}`);
  }
  // A ballot below the promise only gets this far with `acceptorsIgnorePromises`. The wording is "remembers" if a rule
  // is disabled or promises are kept in memory, because the node may have forgotten a promise.
  const reason =
    message.ballot < promised
      ? `although it has promised ballot ${promised}`
      : `because it ${stateBefore.volatile.promised === undefined && step.broken === undefined ? 'has made' : 'remembers'} no promise to a higher ballot`;
  if (message.kind === 'Accept') return markRecurring(`${name} accepts ${message.value} in ${ballotText}, ${reason}`);
  const { accepted } = stateBefore.durable;
  const reportClause = accepted ? `, and reports that it accepted ${accepted.value}` : '';
  return markRecurring(
    `${name} gives ${senderName} its promise for ballot ${message.ballot}, ${reason}${reportClause}`,
  );
}

/**
 * Describes a proposer receiving an acceptor's reply. `answers` lists the acceptors that had already replied in this
 * phase.
 */
function describeProposerStep(
  step: NodeMove<Paxos>,
  message: Extract<PaxosMessage, { kind: 'Promise' | 'Accepted' }>,
): MoveNarration {
  const { name, names, from, stateBefore, stateAfter, sentMessages } = step;
  const { phase, answers } = stateBefore.volatile;
  const isPromise = message.kind === 'Promise';
  if (phase !== (isPromise ? 'preparing' : 'accepting') || message.ballot !== stateBefore.durable.ballot) {
    return describeLateReply(step);
  }
  if (stateAfter.volatile.phase === phase) {
    return markRoutine(`${name} keeps waiting, because no majority has ${isPromise ? 'promised' : 'accepted'} yet`);
  }
  const quorumNames = formatList([...answers, from].toSorted((a, b) => a - b).map((node) => names[node] ?? ''));
  const acceptRequest = sentMessages.find((sentMessage) => sentMessage.kind === 'Accept');
  if (!isPromise || !acceptRequest) {
    return `${name} knows that ${stateAfter.volatile.chosen} is chosen, because ${quorumNames} accepted it, and they’re a majority`;
  }
  const requestClause = `${quorumNames} have promised, so ${name} asks everyone to accept ${acceptRequest.value}`;
  // While preparing, `proposal` is the highest-ballot proposal that the earlier promises reported.
  if (!message.accepted && !stateBefore.volatile.proposal) {
    return `${requestClause}, its own value, because no promise has reported another`;
  }
  return acceptRequest.value === stateBefore.durable.wants?.value && step.broken === 'proposersIgnorePromisedValues'
    ? `${requestClause}, whatever they accepted before`
    : `${requestClause}, the highest-ballot value they reported`;
}
