/** The words for what happens among Paxos nodes, and what each node holds. */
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
        const accepted = message.accepted ? ` with accepted value ${message.accepted.value}` : '';
        const has = message.accepted ? `, accepted ${message.accepted.value}` : '';
        return { brief: `promise ${message.ballot}${has}`, noun: `promise for ballot ${message.ballot}${accepted}` };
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
  summary: (durable, memory, self) => ({
    isInCharge: memory !== null && self === leader,
    facts: [...acceptorFacts(durable, memory), ...proposerFacts(durable, memory)],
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

/** What the acceptor has promised and accepted. An acceptor that may forget its promises keeps them in memory. */
function acceptorFacts({ promised, accepted }: PaxosDurable, memory: PaxosVolatile | null): readonly NodeFact[] {
  const ballot = memory?.promised ?? promised;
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

/** Who has answered the proposer in the phase that it is in, or else the value that it will propose. */
function proposerFacts({ wants, accepted, ballot }: PaxosDurable, memory: PaxosVolatile | null): readonly NodeFact[] {
  const answers = { heading: 'answered by', value: `${memory?.answers.map(nodeLetter).join(', ')}` };
  const wish = wants ? [{ name: 'wants', value: wants.value, isOnDisk: true }] : [];
  // A proposer that has accepted a value no longer proposes its own.
  if (memory?.phase === 'preparing') return [{ name: 'promised by', ...answers }, ...(accepted ? [] : wish)];
  if (memory?.phase === 'accepting') return [{ name: `ballot ${ballot} accepted by`, ...answers }];
  return wish;
}
