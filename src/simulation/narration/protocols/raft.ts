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
interface ServerStep extends Omit<NodeMove<Raft>, 'stateBefore' | 'stateAfter'> {
  readonly stateBefore: ServerState;
  readonly stateAfter: ServerState;
}

export const raftNarration: ProtocolNarration<Raft> = {
  message: (step, message) => {
    const serverStep = toServerStep(step);
    if (serverStep) return describeLeadershipChange(serverStep) ?? describeReceivedMessage(serverStep, message);
    // The node is a client.
    return step.clientResponse
      ? markRoutine(`${step.name} counts its write as done, because ${step.senderName} reports it as committed`)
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
  const { stateBefore, stateAfter } = step;
  if (stateBefore.volatile.role === 'client' || stateAfter.volatile.role === 'client') return null;
  return {
    ...step,
    stateBefore: { ...stateBefore.durable, ...stateBefore.volatile },
    stateAfter: { ...stateAfter.durable, ...stateAfter.volatile },
  };
}

/** Describes the server becoming leader or stepping down. Returns `null` if it did neither. */
function describeLeadershipChange(step: ServerStep): string | null {
  const wasLeader = step.stateBefore.role === 'leader';
  const isLeader = step.stateAfter.role === 'leader';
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
  const { name, senderName, messageNoun, stateBefore, stateAfter } = step;
  if (stateBefore.role === 'pre-candidate' && stateAfter.role === 'candidate') {
    return `Enough servers would vote for ${name}, so it starts an election in term ${stateAfter.currentTerm}`;
  }
  if (stateAfter.currentTerm > stateBefore.currentTerm) {
    return markRoutine(
      `${name} becomes a follower in term ${stateAfter.currentTerm}, because ${senderName}’s reply has that higher term`,
    );
  }
  if (stateAfter.commitIndex > stateBefore.commitIndex) return describeCommit(step);
  const expectedRole = { Vote: 'candidate', PreVoteReply: 'pre-candidate', AppendEntriesReply: 'leader' }[reply.kind];
  if (stateAfter.role !== expectedRole || reply.term < stateAfter.currentTerm) return describeLateReply(step);
  if (reply.kind !== 'AppendEntriesReply') {
    return markRoutine(
      reply.voteGranted
        ? `${name} counts ${messageNoun} and keeps waiting, because it needs more votes`
        : `${name} is no closer to a majority, because ${senderName} voted no`,
    );
  }
  return markRoutine(
    reply.success
      ? `${name} notes how far ${senderName}’s log matches, but can’t commit anything new`
      : `${name} will send ${senderName} earlier entries, because their logs don’t match yet`,
  );
}

const formatValues = (entries: readonly RaftLogEntry[]): string =>
  entries.length > 3 ? `${entries.length} entries` : formatList(entries.map(({ value }) => value));

/** Returns a clause such as "3 of 5 are a majority". With a rule disabled, less than a majority may be enough. */
function describeMajority({ stateAfter, broken }: ServerStep, count: number): string {
  const serverCount = stateAfter.matchIndex.length;
  return `${count} of ${serverCount} ${broken !== undefined && 2 * count <= serverCount ? 'count as enough here' : 'are a majority'}`;
}

function describeElectionWin(step: ServerStep): string {
  const { name, names, stateBefore, stateAfter, from } = step;
  const voters = [...new Set([...stateBefore.votes, from])].toSorted((a, b) => a - b);
  const voterNames = formatList(voters.map((voter) => names[voter] ?? ''));
  return `${name} becomes leader in term ${stateAfter.currentTerm}, because ${voterNames} voted for it, and ${describeMajority(step, voters.length)}`;
}

function describeStepDown(step: ServerStep): string {
  const { name, senderName, stateBefore, stateAfter } = step;
  const lostEntries = findOverwrittenEntries(stateBefore, stateAfter);
  const overwriteSentence =
    lostEntries.length > 0
      ? `. ${senderName} overwrites ${name}’s ${formatValues(lostEntries)} from term ${lostEntries[0]?.term}`
      : '';
  return `${name} steps down, because ${explainStepDown(step)}${overwriteSentence}`;
}

function explainStepDown({ self, names, from, senderName, stateBefore, stateAfter, worldAfter }: ServerStep): string {
  // `from` is `self` when a timer, rather than a message, made the leader step down.
  if (from === self) return 'it hasn’t heard from a majority for a whole election timeout (CheckQuorum)';
  if (stateAfter.currentTerm <= stateBefore.currentTerm) return `${senderName} leads the same term`;
  // The sender might just be relaying a term that another server started, so look for a server that voted for itself.
  const termStarter = worldAfter.nodes.findIndex(
    ({ durable }, node) => durable.currentTerm === stateAfter.currentTerm && durable.votedFor === node,
  );
  const isTermRelayed = termStarter >= 0 && termStarter !== from && worldAfter.nodes[from]?.durable.votedFor !== from;
  const termDetail = isTermRelayed
    ? ` ${stateAfter.currentTerm}, from an election that ${names[termStarter]} started`
    : `: ${stateAfter.currentTerm} against its own ${stateBefore.currentTerm}`;
  return `it sees ${senderName}’s higher term${termDetail}`;
}

function describeElectionTimeout({ name, stateBefore, stateAfter }: ServerStep): MoveNarration {
  if (stateAfter.role === 'pre-candidate') {
    return markRecurring(
      `${name}’s election timer runs out. With Pre-Vote, it stays in term ${stateAfter.currentTerm} and first asks whether it could win`,
      `${name} asks`,
    );
  }
  if (stateBefore.role === 'candidate') {
    return markRecurring(
      `${name} didn’t get enough votes before timing out, so it tries again in term ${stateAfter.currentTerm}`,
      `${name} tries again`,
    );
  }
  return `${name} times out without hearing from a leader, so it starts an election in term ${stateAfter.currentTerm}`;
}

function describeVoteRequest(step: ServerStep, request: RaftMessageOfKind<'RequestVote' | 'PreVote'>): MoveNarration {
  const { name, from, senderName, stateBefore, stateAfter, sentMessages } = step;
  const isPreVote = request.kind === 'PreVote';
  const [reply] = sentMessages;
  if (reply === undefined) {
    const reason = stateBefore.role === 'leader' ? 'it’s the leader itself' : 'it has just heard from the leader';
    return markRecurring(
      `${name} ignores ${senderName}’s vote request, because ${reason} (CheckQuorum)`,
      `ignores ${from}`,
    );
  }
  if ('voteGranted' in reply && reply.voteGranted) {
    if (isPreVote) {
      return markRoutine(`${name} would vote for ${senderName}, because ${senderName}’s log is not behind its own`);
    }
    if (stateBefore.votedFor === from && stateBefore.currentTerm === request.term) {
      return markRoutine(
        `${name} repeats its vote, because it already voted for ${senderName} in term ${request.term}`,
      );
    }
    const reason = step.broken
      ? `it remembers no other vote in term ${request.term}`
      : `it has cast no other vote in term ${request.term}, and ${senderName}’s log is not behind its own`;
    return markRecurring(`${name} votes for ${senderName}, because ${reason}`, `votes for ${from} in ${request.term}`);
  }
  const reason = explainRejectedVote(step, request.term, isPreVote);
  const newTermSentence =
    stateAfter.currentTerm > stateBefore.currentTerm ? `. It still moves on to term ${stateAfter.currentTerm}` : '';
  return markRecurring(
    `${name} ${isPreVote ? 'wouldn’t vote for' : 'doesn’t vote for'} ${senderName}, because ${reason}${newTermSentence}`,
    `refuses ${from} in ${request.term}`,
  );
}

/** Returns the reason for refusing a vote. The refusal doesn't give one, so it's inferred by ruling out the others. */
function explainRejectedVote(
  { names, self, from, senderName, stateAfter }: ServerStep,
  term: number,
  isPreVote: boolean,
): string {
  if (term < stateAfter.currentTerm) return `it’s already in term ${stateAfter.currentTerm}`;
  const isSameTerm = term === stateAfter.currentTerm;
  if (isSameTerm && stateAfter.votedFor !== null && stateAfter.votedFor !== from) {
    return `it already voted for ${stateAfter.votedFor === self ? 'itself' : names[stateAfter.votedFor]} in term ${stateAfter.currentTerm}`;
  }
  if (isSameTerm && isPreVote && stateAfter.leader !== undefined) {
    return `${names[stateAfter.leader]} already leads term ${stateAfter.currentTerm}`;
  }
  return `${senderName}’s log is behind its own`;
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
  const { name, senderName, stateBefore, stateAfter, broken } = step;
  if (term < stateBefore.currentTerm) {
    return markRecurring(
      `${name} rejects ${senderName} as leader, because it’s in term ${stateBefore.currentTerm} and ${senderName} is only in term ${term}`,
      `rejects ${senderName}`,
    );
  }
  const lostEntries = findOverwrittenEntries(stateBefore, stateAfter);
  if (lostEntries.length > 0) {
    const reason = broken
      ? 'The leader’s log always wins'
      : `Raft allows that, because ${lostEntries.length === 1 ? 'it was' : 'they were'} never committed`;
    return `${senderName} overwrites ${name}’s ${formatValues(lostEntries)} from term ${lostEntries[0]?.term}. ${reason}`;
  }
  // Raft's log indexes start at 1. A `prevLogIndex` of 0 means that there's no previous entry, and has term 0.
  if ((stateAfter.log[prevLogIndex - 1]?.term ?? 0) !== prevLogTerm) {
    return markRecurring(
      `${name}’s log doesn’t match ${senderName}’s at entry ${prevLogIndex}, so it rejects the append, and ${senderName} will try an earlier entry`,
      `${name} doesn’t match`,
    );
  }
  const addedEntries = stateAfter.log.slice(stateBefore.log.length);
  if (addedEntries.length > 1) {
    return `${name} catches up, because ${senderName} sends it the missing ${formatValues(addedEntries)}`;
  }
  const leaderText = `${senderName}, the leader of term ${term}`;
  if (stateBefore.role !== 'follower') return `${name} abandons its election, because it hears from ${leaderText}`;
  return markRoutine(
    addedEntries.length > 0
      ? `${name} stores and acknowledges ${formatValues(addedEntries)}, because it’s from ${leaderText}`
      : `${name} restarts its election timer, because it hears from ${leaderText}`,
  );
}

function describeCommit(step: ServerStep): MoveNarration {
  const { name, names, self, stateBefore, stateAfter } = step;
  const replicaNames = names.filter(
    (_, node) => node === self || (stateAfter.matchIndex[node] ?? 0) >= stateAfter.commitIndex,
  );
  const entries = stateAfter.log.slice(stateBefore.commitIndex, stateAfter.commitIndex);
  const [lastEntry] = entries.slice(-1);
  const committedText = entries.length === 1 ? lastEntry?.value : `everything up to ${lastEntry?.value}`;
  return `${name} commits ${committedText}, because ${formatList(replicaNames)} have stored it, and ${describeMajority(step, replicaNames.length)}`;
}

function describeWriteRequest(
  { name, senderName, stateBefore, stateAfter }: ServerStep,
  { value }: RaftMessageOfKind<'ClientRequest'>,
): MoveNarration {
  if (stateAfter.role !== 'leader') {
    return markRecurring(
      `${name} ignores the write of ${value}, because it isn’t leader, so ${senderName} will try the next server`,
      `ignores ${value}`,
    );
  }
  return stateAfter.log === stateBefore.log
    ? markRoutine(`${name} doesn’t add ${value} again, because that write is already in its log`)
    : `${name} appends ${senderName}’s ${value} as entry ${stateAfter.log.length} and sends it to the others, because it’s leader in term ${stateAfter.currentTerm}`;
}
