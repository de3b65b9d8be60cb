/** The labels for Paxos messages, timers and requests, and the summary of each node's state. */
import { createMessageKindLookup } from '#simulation/protocols/kit/families/message-kinds.ts';
import { nodeLetter } from '#simulation/simulator/node-letter.ts';
import type { NodeFact } from '#simulation/simulator/node-summary.ts';
import type { NodeId } from '#simulation/simulator/protocol.ts';
import type { Paxos, PaxosDurable, PaxosVolatile } from './messages.ts';

/** `leader` is the distinguished proposer, if there is one. */
export const paxosLabels = (leader: NodeId | undefined): Paxos['labels'] => ({
  message: (message) => {
    switch (message.kind) {
      case 'Promise':
        return message.accepted
          ? `Promise(${message.ballot}, has ${message.accepted.value})`
          : `Promise(${message.ballot})`;
      case 'Accept':
        return `Accept(${message.ballot}, ${message.value})`;
      case 'Propose':
      case 'Chosen':
        return `${message.kind}(${message.value})`;
      default:
        return `${message.kind}(${message.ballot})`;
    }
  },
  describeMessage: (message) => {
    switch (message.kind) {
      case 'Prepare':
        return { brief: `prepare ${message.ballot}`, noun: `prepare request for ballot ${message.ballot}` };
      case 'Promise': {
        const nounSuffix = message.accepted ? ` with accepted value ${message.accepted.value}` : '';
        const briefSuffix = message.accepted ? `, accepted ${message.accepted.value}` : '';
        return {
          brief: `promise ${message.ballot}${briefSuffix}`,
          noun: `promise for ballot ${message.ballot}${nounSuffix}`,
        };
      }
      case 'Accept':
        return {
          brief: `accept ${message.value} at ${message.ballot}`,
          noun: `accept request for ${message.value} in ballot ${message.ballot}`,
        };
      case 'Accepted':
        return { brief: `accepted ${message.ballot}`, noun: `acceptance in ballot ${message.ballot}` };
      case 'Reject':
        return { brief: `rejected ${message.ballot}`, noun: `rejection of ballot ${message.ballot}` };
      case 'Propose':
        return { brief: `propose ${message.value}`, noun: `proposal of ${message.value}` };
      case 'Chosen':
        return { brief: `${message.value} chosen`, noun: `announcement of the chosen value ${message.value}` };
    }
  },
  messageKind: createMessageKindLookup({
    Prepare: 'question',
    Promise: 'answer',
    Accepted: 'answer',
    Reject: 'refusal',
  }),
  timer: (timer) => `${timer} timer`,
  timerSentence: (timer, node) => `${node} ${timer === 'retry' ? 'tries again' : 'gets a new, empty disk'}`,
  request: (value) => `propose ${value}`,
  requestSentence: (value, node) => `${node} proposes ${value}`,
  response: (value) => `${value} is chosen`,
  role: ({ ballot, isSittingOut }, { phase, chosen }) => {
    if (isSittingOut) return 'sits out';
    if (chosen !== null) return `learned ${chosen}`;
    if (phase === 'idle') return null;
    return phase === 'rejected' ? `rejected by ${ballot}` : `${phase} ${ballot}`;
  },
  summary: (durable, volatile, self) => ({
    isInCharge: volatile !== null && self === leader,
    facts: [...listAcceptorFacts(durable, volatile), ...listProposerFacts(durable, volatile)],
  }),
  change: (before, after) => {
    const { accepted } = after.durable;
    if (accepted && accepted !== before.durable.accepted) {
      return `accepted ${accepted.value} at ballot ${accepted.ballot}`;
    }
    const promised = after.volatile.promised ?? after.durable.promised;
    return promised === (before.volatile.promised ?? before.durable.promised) ? null : `promised ballot ${promised}`;
  },
});

/** Lists what the acceptor has promised and accepted. If it doesn't persist its promises, they're in `volatile`. */
function listAcceptorFacts({ promised, accepted }: PaxosDurable, volatile: PaxosVolatile | null): readonly NodeFact[] {
  const ballot = volatile?.promised ?? promised;
  const facts: NodeFact[] = [];
  if (ballot > 0) {
    facts.push({
      name: 'promised',
      column: 'detail',
      value: `ballot ${ballot}`,
      brief: `${ballot}`,
      isOnDisk: promised > 0,
    });
  }
  if (accepted) {
    facts.push({
      name: 'accepted',
      column: 'state',
      value: `${accepted.value} at ballot ${accepted.ballot}`,
      brief: `${accepted.value} at ${accepted.ballot}`,
      isOnDisk: true,
    });
  }
  return facts;
}

/** Lists the acceptors that have replied in the proposer's current phase, and the value that it wants to propose. */
function listProposerFacts(
  { wants, accepted, ballot }: PaxosDurable,
  volatile: PaxosVolatile | null,
): readonly NodeFact[] {
  const repliesFact = { heading: 'answered by', value: `${volatile?.answers.map(nodeLetter).join(', ')}` };
  const ownValueFacts = wants ? [{ name: 'wants', value: wants.value, isOnDisk: true }] : [];
  // A proposer that has accepted a value normally proposes an accepted value, so hide its own while it's preparing.
  if (volatile?.phase === 'preparing') {
    return [{ name: 'promised by', ...repliesFact }, ...(accepted ? [] : ownValueFacts)];
  }
  if (volatile?.phase === 'accepting') return [{ name: `ballot ${ballot} accepted by`, ...repliesFact }];
  return ownValueFacts;
}
