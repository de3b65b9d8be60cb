/** Display text for Raft: its messages, timers and requests, and each server's state. */
import { nodeLetter } from '#simulation/simulator/node-letter.ts';
import type { SummaryCell, NodeFact, NodeSummary } from '#simulation/simulator/node-summary.ts';
import type { MessageKind } from '#simulation/simulator/protocol.ts';
import { describeLogChange } from '#simulation/protocols/kit/families/log-change.ts';
import type { RaftLogEntry, Raft, RaftDurable, RaftMessage, RaftVolatile } from './messages.ts';

const formatEntries = (entries: readonly RaftLogEntry[]): string => entries.map(({ value }) => value).join(', ');

/** The caller appends "(term N)", which is why the labels that end in a value have a trailing space. */
const formatServerMessage = (message: Extract<RaftMessage, { readonly term: number }>): string => {
  switch (message.kind) {
    case 'RequestVote':
    case 'PreVote':
      return message.kind;
    case 'PreVoteReply':
      return message.voteGranted ? 'Would vote' : 'Would not';
    case 'Vote':
      return message.voteGranted ? 'Vote' : 'No vote';
    case 'AppendEntries':
      return message.entries.length === 0 ? message.kind : `Append ${formatEntries(message.entries)} `;
    case 'AppendEntriesReply':
      return message.success ? `Match ${message.matchIndex} ` : 'No match';
  }
};

type MessageDescription = ReturnType<Raft['labels']['describeMessage']>;

function describeMessage(message: RaftMessage): MessageDescription {
  switch (message.kind) {
    case 'RequestVote':
      return { brief: `vote? term ${message.term}`, noun: `request for a vote in term ${message.term}` };
    case 'Vote':
      return message.voteGranted
        ? { brief: `yes, term ${message.term}`, noun: `vote in term ${message.term}` }
        : { brief: `no, term ${message.term}`, noun: `refusal in term ${message.term}` };
    case 'PreVote':
      return { brief: 'would you vote?', noun: `pre-vote request for term ${message.term}` };
    case 'PreVoteReply':
      return message.voteGranted
        ? { brief: 'I would', noun: `pre-vote for term ${message.term}` }
        : { brief: 'I would not', noun: `refusal of a pre-vote in term ${message.term}` };
    case 'AppendEntries': {
      const { entries, term } = message;
      if (entries.length === 0) return { brief: 'heartbeat', noun: `heartbeat of term ${term}` };
      const brief = entries.length === 1 ? `entry ${formatEntries(entries)}` : `${entries.length} entries`;
      return { brief, noun: `append of ${formatEntries(entries)} in term ${term}` };
    }
    case 'AppendEntriesReply':
      if (!message.success) return { brief: 'rejected', noun: `refusal to append in term ${message.term}` };
      return message.matchIndex === 0
        ? { brief: 'ok', noun: `answer to a heartbeat of term ${message.term}` }
        : { brief: 'stored', noun: `confirmation up to entry ${message.matchIndex}` };
    case 'ClientRequest':
      return { brief: `write ${message.value}`, noun: `write of ${message.value}` };
    case 'ClientReply':
      return { brief: 'committed', noun: 'answer “committed”' };
  }
}

function getMessageKind(message: RaftMessage): MessageKind {
  // Match requests for votes and pre-votes, then their replies, then replies to `AppendEntries`.
  if ('lastLogIndex' in message) return 'question';
  if ('voteGranted' in message) return message.voteGranted ? 'answer' : 'refusal';
  if ('success' in message) return message.success ? 'answer' : 'refusal';
  return message.kind === 'ClientReply' ? 'answer' : 'data';
}

/** `quorum` is the number of votes needed to become leader. */
export const raftLabels = (serverCount: number, quorum: number): Raft['labels'] => ({
  message: (message) => {
    if ('term' in message) return `${formatServerMessage(message)}(term ${message.term})`;
    return message.kind === 'ClientRequest' ? `Request(${message.value})` : 'Committed';
  },
  describeMessage,
  messageKind: getMessageKind,
  timer: (timer) => `${timer} timer`,
  timerSentence: (timer, node) =>
    timer === 'heartbeat' || timer === 'retry'
      ? `${node} ${timer === 'heartbeat' ? 'sends a heartbeat' : 'asks the next server'}`
      : `${node}’s ${timer} timer runs out`,
  request: (value) => value,
  requestSentence: (value, node) => `${node} writes ${value}`,
  response: (response) => response,
  role: (durable, { role }) =>
    // No role is shown for a client, or for a server that's still in term 0.
    role === 'client' || durable.currentTerm === 0 ? null : `${role}, term ${durable.currentTerm}`,
  summary: (durable, volatile, self) => (self < serverCount ? summariseServer(durable, volatile, quorum) : {}),
  change: (before, after) => {
    const changes: string[] = [];
    const { volatile: previous } = before;
    const { volatile: current, durable } = after;
    if (previous.role === 'client' || current.role === 'client') return null;
    const isNewVote = current.votedFor !== previous.votedFor || durable.currentTerm !== before.durable.currentTerm;
    if (current.votedFor !== null && isNewVote) changes.push(`voted for ${nodeLetter(current.votedFor)}`);
    if (durable.log !== before.durable.log) {
      changes.push(describeLogChange(before.durable.log, durable.log, ({ term }) => term));
    }
    if (current.commitIndex > previous.commitIndex) {
      changes.push(`committed ${formatEntries(durable.log.slice(previous.commitIndex, current.commitIndex))}`);
    }
    return changes.join('; ') || null;
  },
  nodeNoun: (self, size) => (self === serverCount && size === serverCount + 1 ? 'the client' : undefined),
  node: (self, size) => {
    if (self < serverCount) return nodeLetter(self);
    return size === serverCount + 1 ? 'Client' : `Client ${self - serverCount + 1}`;
  },
});

/** A server that's down has lost its role and its commit index, so none of its entries are marked as committed. */
function summariseServer(
  { currentTerm, votedFor: savedVote, log }: RaftDurable,
  volatile: RaftVolatile | null,
  quorum: number,
): NodeSummary {
  const server = volatile?.role === 'client' ? null : volatile;
  const votedFor = server ? server.votedFor : savedVote;
  const commitIndex = server?.commitIndex ?? 0;
  const facts: NodeFact[] = [];
  if (currentTerm > 0) facts.push({ name: 'term', value: `${currentTerm}`, isOnDisk: true });
  if (votedFor !== null) facts.push({ name: 'voted for', value: nodeLetter(votedFor), isOnDisk: savedVote !== null });
  if (server?.role === 'candidate') facts.push({ name: 'votes', value: `${server.votes.length} of ${quorum} needed` });
  const cells = log.map(({ value, term }, index): SummaryCell => ({
    text: value,
    tag: `${term}`,
    ...(index < commitIndex && { mark: 'committed' }),
  }));
  return {
    isInCharge: server?.role === 'leader',
    facts,
    ...(server?.role === 'candidate' && { tally: { votes: server.votes.length, needed: quorum } }),
    row: {
      name: 'log',
      tagName: 'term',
      legend: 'Each log entry shows its term and its value. Committed entries have a frame.',
      cells,
      isOnDisk: true,
    },
  };
}
