import { listed } from '#base/format-list.ts';
import type { Paxos, PaxosMessage } from '#simulation/protocols/paxos/messages.ts';
import {
  ignores,
  ignoresLateAnswer,
  recurring,
  routine,
  type RunningNode,
  type NodeMove,
  type ProtocolWords,
  type Telling,
} from '#simulation/narration/move-narration.ts';

export const paxosWords: ProtocolWords<Paxos> = {
  message: (step, message) => {
    const { name, sender, was, is } = step;
    if (was.durable.isSittingOut) return ignores(step, 'it has lost its disk and sits this decision out');
    switch (message.kind) {
      case 'Prepare':
      case 'Accept':
        return asAcceptor(step, message);
      case 'Promise':
      case 'Accepted':
        return asProposer(step, message);
      case 'Reject':
        return message.ballot === was.durable.ballot
          ? `${name} abandons ballot ${message.ballot}, because ${sender} has promised the higher ballot ${message.promised}`
          : ignores(step, 'it has abandoned that ballot');
      case 'Propose':
        if (was.volatile.chosen !== null) {
          return `${name} rejects ${sender}’s ${message.value}, because ${was.volatile.chosen} is already chosen`;
        }
        return was.durable.wants
          ? recurring(
              `${name} doesn’t act on ${sender}’s request, because it’s already working on ${was.durable.wants.value}`,
            )
          : `${name} starts ballot ${is.durable.ballot} for ${sender}’s ${message.value}, because only the leader proposes`;
      case 'Chosen':
        return was.volatile.chosen === message.value
          ? ignores(step, 'it already knows')
          : `${name} learns that ${message.value} is chosen, because ${sender} announces it`;
    }
  },
  request: (step) => proposes(step),
  timer: (step, timer) => (timer === 'retry' ? proposes(step) : null),
};

const promisedBy = ({ durable, volatile }: RunningNode<Paxos>): number => volatile.promised ?? durable.promised;

function proposes({ name, sentence, was, is, sent }: NodeMove<Paxos>): Telling | null {
  if (is.durable.begun > was.durable.begun) {
    return is.volatile.chosen === null
      ? `${sentence}, and asks the others for promises in ballot ${is.durable.ballot}`
      : `${name} counts ${is.volatile.chosen} as chosen immediately, because its own acceptance is enough here`;
  }
  return sent[0]?.kind === 'Propose' ? recurring(`${sentence}, but only tells the leader, the sole proposer`) : null;
}

function asAcceptor(step: NodeMove<Paxos>, message: Extract<PaxosMessage, { kind: 'Prepare' | 'Accept' }>): Telling {
  const { name, sender, was, sent } = step;
  const promised = promisedBy(was);
  const ballot = `${sender}’s ballot ${message.ballot}`;
  if (sent[0]?.kind === 'Reject') {
    return recurring(`${name} rejects ${ballot}, because it has promised the higher ballot ${promised}`);
  }
  const reason =
    message.ballot < promised
      ? `although it has promised ballot ${promised}`
      : `because it ${was.volatile.promised === undefined && step.broken === undefined ? 'has made' : 'remembers'} no promise to a higher ballot`;
  if (message.kind === 'Accept') return recurring(`${name} accepts ${message.value} in ${ballot}, ${reason}`);
  const { accepted } = was.durable;
  const report = accepted ? `, and reports that it accepted ${accepted.value}` : '';
  return recurring(`${name} gives ${sender} its promise for ballot ${message.ballot}, ${reason}${report}`);
}

function asProposer(step: NodeMove<Paxos>, message: Extract<PaxosMessage, { kind: 'Promise' | 'Accepted' }>): Telling {
  const { name, names, from, was, is, sent } = step;
  const { phase, answers } = was.volatile;
  const isPromise = message.kind === 'Promise';
  if (phase !== (isPromise ? 'preparing' : 'accepting') || message.ballot !== was.durable.ballot) {
    return ignoresLateAnswer(step);
  }
  if (is.volatile.phase === phase) {
    return routine(`${name} keeps waiting, because no majority has ${isPromise ? 'promised' : 'accepted'} yet`);
  }
  const who = listed([...answers, from].toSorted((one, other) => one - other).map((node) => names[node] ?? ''));
  const request = sent.find((each) => each.kind === 'Accept');
  if (!isPromise || !request) {
    return `${name} knows that ${is.volatile.chosen} is chosen, because ${who} accepted it, and they’re a majority`;
  }
  const asks = `${who} have promised, so ${name} asks everyone to accept ${request.value}`;
  if (!message.accepted && !was.volatile.proposal) {
    return `${asks}, its own value, because no promise has reported another`;
  }
  return request.value === was.durable.wants?.value && step.broken === 'proposersIgnorePromisedValues'
    ? `${asks}, whatever they accepted before`
    : `${asks}, the highest-ballot value they reported`;
}
