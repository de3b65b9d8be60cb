/** The words for what happens in a Raft cluster, and what each server holds. */
import { nodeLetter } from '#simulation/simulator/node-letter.ts';
import type { SummaryCell, NodeFact, NodeSummary } from '#simulation/simulator/node-summary.ts';
import type { MessageKind } from '#simulation/simulator/protocol.ts';
import { describeLogChange } from '#simulation/protocols/kit/families/log-change.ts';
import type { RaftLogEntry, Raft, RaftDurable, RaftMessage, RaftVolatile } from './messages.ts';

const values = (entries: readonly RaftLogEntry[]): string => entries.map(({ value }) => value).join(', ');

const serverMessageText = (message: Extract<RaftMessage, { readonly term: number }>): string => {
  switch (message.kind) {
    case 'RequestVote':
    case 'PreVote':
      return message.kind;
    case 'PreVoteReply':
      return message.voteGranted ? 'Would vote' : 'Would not';
    case 'Vote':
      return message.voteGranted ? 'Vote' : 'No vote';
    case 'AppendEntries':
      return message.entries.length === 0 ? message.kind : `Append ${values(message.entries)} `;
    case 'AppendEntriesReply':
      return message.success ? `Match ${message.matchIndex} ` : 'No match';
  }
};

type Words = ReturnType<Raft['labels']['describeMessage']>;

function messageWords(message: RaftMessage): Words {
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
      const brief = entries.length === 1 ? `entry ${values(entries)}` : `${entries.length} entries`;
      return { brief, noun: `append of ${values(entries)} in term ${term}` };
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

function messageKind(message: RaftMessage): MessageKind {
  if ('lastLogIndex' in message) return 'question';
  if ('voteGranted' in message) return message.voteGranted ? 'answer' : 'refusal';
  if ('success' in message) return message.success ? 'answer' : 'refusal';
  return message.kind === 'ClientReply' ? 'answer' : 'data';
}

/** `quorum` is how many votes make a leader. */
export const raftLabels = (servers: number, quorum: number): Raft['labels'] => ({
  message: (message) => {
    if ('term' in message) return `${serverMessageText(message)}(term ${message.term})`;
    return message.kind === 'ClientRequest' ? `Request(${message.value})` : 'Committed';
  },
  describeMessage: messageWords,
  messageKind,
  timer: (timer) => `${timer} timer`,
  timerSentence: (timer, node) =>
    timer === 'heartbeat' || timer === 'retry'
      ? `${node} ${timer === 'heartbeat' ? 'sends a heartbeat' : 'asks the next server'}`
      : `${node}’s ${timer} timer runs out`,
  request: (value) => value,
  requestSentence: (value, node) => `${node} writes ${value}`,
  response: (response) => response,
  role: (durable, { role }) =>
    role === 'client' || durable.currentTerm === 0 ? null : `${role}, term ${durable.currentTerm}`,
  summary: (durable, memory, self) => (self < servers ? serverSummary(durable, memory, quorum) : {}),
  change: (before, after) => {
    const news: string[] = [];
    const { volatile: old } = before;
    const { volatile: current, durable } = after;
    if (old.role === 'client' || current.role === 'client') return null;
    const isNew = current.votedFor !== old.votedFor || durable.currentTerm !== before.durable.currentTerm;
    if (current.votedFor !== null && isNew) news.push(`voted for ${nodeLetter(current.votedFor)}`);
    if (durable.log !== before.durable.log)
      news.push(describeLogChange(before.durable.log, durable.log, ({ term }) => term));
    if (current.commitIndex > old.commitIndex) {
      news.push(`committed ${values(durable.log.slice(old.commitIndex, current.commitIndex))}`);
    }
    return news.join('; ') || null;
  },
  nodeNoun: (self, size) => (self === servers && size === servers + 1 ? 'the client' : undefined),
  node: (self, size) => {
    if (self < servers) return nodeLetter(self);
    return size === servers + 1 ? 'Client' : `Client ${self - servers + 1}`;
  },
});

/** A server that is down has lost its role, and with it which entries are committed. */
function serverSummary(
  { currentTerm, votedFor: savedVote, log }: RaftDurable,
  memory: RaftVolatile | null,
  quorum: number,
): NodeSummary {
  const server = memory?.role === 'client' ? null : memory;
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
