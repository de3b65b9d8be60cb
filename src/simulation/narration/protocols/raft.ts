/** Narrates Raft in the paper's terminology, and gives the rule behind each step. */
import { formatList } from '#base/format-list.ts';
import type {
  RaftLogEntry,
  RaftMessageOfKind,
  Raft,
  RaftDurable,
  RaftMessage,
  ServerMemory,
} from '#simulation/protocols/raft/messages.ts';
import {
  describeLateReply,
  markRecurring,
  markRoutine,
  type NodeMove,
  type ProtocolNarration,
  type MoveNarration,
} from '#simulation/narration/move-narration.ts';

type ServerState = RaftDurable & ServerMemory;

/** A server's step, with its durable and volatile state merged into one object. */
interface ServerStep extends Omit<NodeMove<Raft>, 'was' | 'is'> {
  readonly was: ServerState;
  readonly is: ServerState;
}

export const raftNarration: ProtocolNarration<Raft> = {
  message: (step, message) => {
    const serverStep = toServerStep(step);
    if (serverStep) return describeLeadershipChange(serverStep) ?? describeReceivedMessage(serverStep, message);
    // The node is a client.
    return step.response
      ? markRoutine(`${step.name} counts its write as done, because ${step.sender} reports it as committed`)
      : describeLateReply(step);
  },
  timer: (step, timer) => {
    const serverStep = toServerStep(step);
    // Prefer a change of leadership, then an election timeout. Any other timer, including a client's, is routine.
    return (
      (serverStep &&
        (describeLeadershipChange(serverStep) ??
          (timer === 'election' ? describeElectionTimeout(serverStep) : null))) ??
      markRoutine(step.sentence)
    );
  },
  request: ({ sentence }) => markRoutine(sentence),
};

/** Returns `null` if the node is a client. */
function toServerStep(step: NodeMove<Raft>): ServerStep | null {
  const { was, is } = step;
  if (was.volatile.role === 'client' || is.volatile.role === 'client') return null;
  return { ...step, was: { ...was.durable, ...was.volatile }, is: { ...is.durable, ...is.volatile } };
}

/** Describes the server becoming leader or stepping down. Returns `null` if it did neither. */
function describeLeadershipChange(step: ServerStep): string | null {
  const wasLeader = step.was.role === 'leader';
  const isLeader = step.is.role === 'leader';
  if (wasLeader === isLeader) return null;
  return isLeader ? describeElectionWin(step) : describeStepDown(step);
}

function describeReceivedMessage(step: ServerStep, message: RaftMessage): MoveNarration {
  switch (message.kind) {
    case 'RequestVote':
    case 'PreVote':
      return describeVoteRequest(step, message);
    case 'AppendEntries':
      return describeAppendRequest(step, message);
    case 'ClientRequest':
      return describeWriteRequest(step, message);
    case 'ClientReply':
      return describeLateReply(step);
    default:
      return describeReply(step, message);
  }
}

function describeReply(
  step: ServerStep,
  reply: RaftMessageOfKind<'Vote' | 'PreVoteReply' | 'AppendEntriesReply'>,
): MoveNarration {
  const { name, sender, messageNoun, was, is } = step;
  if (was.role === 'pre-candidate' && is.role === 'candidate') {
    return `Enough servers would vote for ${name}, so it starts an election in term ${is.currentTerm}`;
  }
  if (is.currentTerm > was.currentTerm) {
    return markRoutine(
      `${name} becomes a follower in term ${is.currentTerm}, because ${sender}’s reply has that higher term`,
    );
  }
  if (is.commitIndex > was.commitIndex) return describeCommit(step);
  const expectedRole = { Vote: 'candidate', PreVoteReply: 'pre-candidate', AppendEntriesReply: 'leader' }[reply.kind];
  if (is.role !== expectedRole || reply.term < is.currentTerm) return describeLateReply(step);
  if (reply.kind !== 'AppendEntriesReply') {
    return markRoutine(
      reply.voteGranted
        ? `${name} counts ${messageNoun} and keeps waiting, because it needs more votes`
        : `${name} is no closer to a majority, because ${sender} voted no`,
    );
  }
  return markRoutine(
    reply.success
      ? `${name} notes how far ${sender}’s log matches, but can’t commit anything new`
      : `${name} will send ${sender} earlier entries, because their logs don’t match yet`,
  );
}

const formatValues = (entries: readonly RaftLogEntry[]): string =>
  entries.length > 3 ? `${entries.length} entries` : formatList(entries.map(({ value }) => value));

/** Returns a clause such as "3 of 5 are a majority". With a rule disabled, less than a majority may be enough. */
function describeMajority({ is, broken }: ServerStep, count: number): string {
  const serverCount = is.matchIndex.length;
  return `${count} of ${serverCount} ${broken !== undefined && 2 * count <= serverCount ? 'count as enough here' : 'are a majority'}`;
}

function describeElectionWin(step: ServerStep): string {
  const { name, names, was, is, from } = step;
  const voters = [...new Set([...was.votes, from])].toSorted((a, b) => a - b);
  const voterNames = formatList(voters.map((voter) => names[voter] ?? ''));
  return `${name} becomes leader in term ${is.currentTerm}, because ${voterNames} voted for it, and ${describeMajority(step, voters.length)}`;
}

function describeStepDown(step: ServerStep): string {
  const { name, sender, was, is } = step;
  const lostEntries = findOverwrittenEntries(was, is);
  const overwriteSentence =
    lostEntries.length > 0
      ? `. ${sender} overwrites ${name}’s ${formatValues(lostEntries)} from term ${lostEntries[0]?.term}`
      : '';
  return `${name} steps down, because ${explainStepDown(step)}${overwriteSentence}`;
}

function explainStepDown({ self, names, from, sender, was, is, after }: ServerStep): string {
  // `from` is `self` when a timer, rather than a message, made the leader step down.
  if (from === self) return 'it hasn’t heard from a majority for a whole election timeout (CheckQuorum)';
  if (is.currentTerm <= was.currentTerm) return `${sender} leads the same term`;
  // The sender might just be relaying a term that another server started, so look for a server that voted for itself.
  const termStarter = after.nodes.findIndex(
    ({ durable }, node) => durable.currentTerm === is.currentTerm && durable.votedFor === node,
  );
  const isTermRelayed = termStarter >= 0 && termStarter !== from && after.nodes[from]?.durable.votedFor !== from;
  const termDetail = isTermRelayed
    ? ` ${is.currentTerm}, from an election that ${names[termStarter]} started`
    : `: ${is.currentTerm} against its own ${was.currentTerm}`;
  return `it sees ${sender}’s higher term${termDetail}`;
}

function describeElectionTimeout({ name, was, is }: ServerStep): MoveNarration {
  if (is.role === 'pre-candidate') {
    return markRecurring(
      `${name}’s election timer runs out. With Pre-Vote, it stays in term ${is.currentTerm} and first asks whether it could win`,
      `${name} asks`,
    );
  }
  if (was.role === 'candidate') {
    return markRecurring(
      `${name} didn’t get enough votes before timing out, so it tries again in term ${is.currentTerm}`,
      `${name} tries again`,
    );
  }
  return `${name} times out without hearing from a leader, so it starts an election in term ${is.currentTerm}`;
}

function describeVoteRequest(step: ServerStep, request: RaftMessageOfKind<'RequestVote' | 'PreVote'>): MoveNarration {
  const { name, from, sender, was, is, sent } = step;
  const isPreVote = request.kind === 'PreVote';
  const [reply] = sent;
  if (reply === undefined) {
    const reason = was.role === 'leader' ? 'it’s the leader itself' : 'it has just heard from the leader';
    return markRecurring(
      `${name} ignores ${sender}’s vote request, because ${reason} (CheckQuorum)`,
      `ignores ${from}`,
    );
  }
  if ('voteGranted' in reply && reply.voteGranted) {
    if (isPreVote) {
      return markRoutine(`${name} would vote for ${sender}, because ${sender}’s log is not behind its own`);
    }
    if (was.votedFor === from && was.currentTerm === request.term) {
      return markRoutine(`${name} repeats its vote, because it already voted for ${sender} in term ${request.term}`);
    }
    const reason = step.broken
      ? `it remembers no other vote in term ${request.term}`
      : `it has cast no other vote in term ${request.term}, and ${sender}’s log is not behind its own`;
    return markRecurring(`${name} votes for ${sender}, because ${reason}`, `votes for ${from} in ${request.term}`);
  }
  const reason = explainRejectedVote(step, request.term, isPreVote);
  const newTermSentence = is.currentTerm > was.currentTerm ? `. It still moves on to term ${is.currentTerm}` : '';
  return markRecurring(
    `${name} ${isPreVote ? 'wouldn’t vote for' : 'doesn’t vote for'} ${sender}, because ${reason}${newTermSentence}`,
    `refuses ${from} in ${request.term}`,
  );
}

/** Returns the reason for refusing a vote. The refusal doesn't give one, so it's inferred by ruling out the others. */
function explainRejectedVote({ names, self, from, sender, is }: ServerStep, term: number, isPreVote: boolean): string {
  if (term < is.currentTerm) return `it’s already in term ${is.currentTerm}`;
  const isSameTerm = term === is.currentTerm;
  if (isSameTerm && is.votedFor !== null && is.votedFor !== from) {
    return `it already voted for ${is.votedFor === self ? 'itself' : names[is.votedFor]} in term ${is.currentTerm}`;
  }
  if (isSameTerm && isPreVote && is.leader !== undefined) {
    return `${names[is.leader]} already leads term ${is.currentTerm}`;
  }
  return `${sender}’s log is behind its own`;
}

/** Returns the old log from the first entry that was replaced or removed, or an empty list if there's no such entry. */
function findOverwrittenEntries(was: ServerState, is: ServerState): readonly RaftLogEntry[] {
  const firstChangedIndex = was.log.findIndex(({ term }, index) => term !== is.log[index]?.term);
  return firstChangedIndex < 0 ? [] : was.log.slice(firstChangedIndex);
}

function describeAppendRequest(
  step: ServerStep,
  { term, prevLogIndex, prevLogTerm }: RaftMessageOfKind<'AppendEntries'>,
): MoveNarration {
  const { name, sender, was, is, broken } = step;
  if (term < was.currentTerm) {
    return markRecurring(
      `${name} rejects ${sender} as leader, because it’s in term ${was.currentTerm} and ${sender} is only in term ${term}`,
      `rejects ${sender}`,
    );
  }
  const lostEntries = findOverwrittenEntries(was, is);
  if (lostEntries.length > 0) {
    const reason = broken
      ? 'The leader’s log always wins'
      : `Raft allows that, because ${lostEntries.length === 1 ? 'it was' : 'they were'} never committed`;
    return `${sender} overwrites ${name}’s ${formatValues(lostEntries)} from term ${lostEntries[0]?.term}. ${reason}`;
  }
  // Raft's log indexes start at 1. A `prevLogIndex` of 0 means that there's no previous entry, and has term 0.
  if ((is.log[prevLogIndex - 1]?.term ?? 0) !== prevLogTerm) {
    return markRecurring(
      `${name}’s log doesn’t match ${sender}’s at entry ${prevLogIndex}, so it rejects the append, and ${sender} will try an earlier entry`,
      `${name} doesn’t match`,
    );
  }
  const addedEntries = is.log.slice(was.log.length);
  if (addedEntries.length > 1) {
    return `${name} catches up, because ${sender} sends it the missing ${formatValues(addedEntries)}`;
  }
  const leaderText = `${sender}, the leader of term ${term}`;
  if (was.role !== 'follower') return `${name} abandons its election, because it hears from ${leaderText}`;
  return markRoutine(
    addedEntries.length > 0
      ? `${name} stores and acknowledges ${formatValues(addedEntries)}, because it’s from ${leaderText}`
      : `${name} restarts its election timer, because it hears from ${leaderText}`,
  );
}

function describeCommit(step: ServerStep): MoveNarration {
  const { name, names, self, was, is } = step;
  const replicaNames = names.filter((_, node) => node === self || (is.matchIndex[node] ?? 0) >= is.commitIndex);
  const entries = is.log.slice(was.commitIndex, is.commitIndex);
  const [lastEntry] = entries.slice(-1);
  const committedText = entries.length === 1 ? lastEntry?.value : `everything up to ${lastEntry?.value}`;
  return `${name} commits ${committedText}, because ${formatList(replicaNames)} have stored it, and ${describeMajority(step, replicaNames.length)}`;
}

function describeWriteRequest(
  { name, sender, was, is }: ServerStep,
  { value }: RaftMessageOfKind<'ClientRequest'>,
): MoveNarration {
  if (is.role !== 'leader') {
    return markRecurring(
      `${name} ignores the write of ${value}, because it isn’t leader, so ${sender} will try the next server`,
      `ignores ${value}`,
    );
  }
  return is.log === was.log
    ? markRoutine(`${name} doesn’t add ${value} again, because that write is already in its log`)
    : `${name} appends ${sender}’s ${value} as entry ${is.log.length} and sends it to the others, because it’s leader in term ${is.currentTerm}`;
}
