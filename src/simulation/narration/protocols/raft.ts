/** Tells Raft in its own terms, with the rule behind each step. */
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

type Server = RaftDurable & ServerMemory;

/** A step of a server, with its disk and its memory as one. */
interface ServerStep extends Omit<NodeMove<Raft>, 'was' | 'is'> {
  readonly was: Server;
  readonly is: Server;
}

export const raftNarration: ProtocolNarration<Raft> = {
  message: (step, message) => {
    const own = serverStep(step);
    if (own) return changedRole(own) ?? received(own, message);
    return step.response
      ? markRoutine(`${step.name} counts its write as done, because ${step.sender} reports it as committed`)
      : describeLateReply(step);
  },
  timer: (step, timer) => {
    const own = serverStep(step);
    return (own && (changedRole(own) ?? (timer === 'election' ? timedOut(own) : null))) ?? markRoutine(step.sentence);
  },
  request: ({ sentence }) => markRoutine(sentence),
};

function serverStep(step: NodeMove<Raft>): ServerStep | null {
  const { was, is } = step;
  if (was.volatile.role === 'client' || is.volatile.role === 'client') return null;
  return { ...step, was: { ...was.durable, ...was.volatile }, is: { ...is.durable, ...is.volatile } };
}

function changedRole(step: ServerStep): string | null {
  const led = step.was.role === 'leader';
  const leads = step.is.role === 'leader';
  if (led === leads) return null;
  return leads ? elected(step) : steppedDown(step);
}

function received(step: ServerStep, message: RaftMessage): MoveNarration {
  switch (message.kind) {
    case 'RequestVote':
    case 'PreVote':
      return askedForVote(step, message);
    case 'AppendEntries':
      return askedToAppend(step, message);
    case 'ClientRequest':
      return askedToWrite(step, message);
    case 'ClientReply':
      return describeLateReply(step);
    default:
      return answered(step, message);
  }
}

function answered(
  step: ServerStep,
  answer: RaftMessageOfKind<'Vote' | 'PreVoteReply' | 'AppendEntriesReply'>,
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
  if (is.commitIndex > was.commitIndex) return committed(step);
  const awaiting = { Vote: 'candidate', PreVoteReply: 'pre-candidate', AppendEntriesReply: 'leader' }[answer.kind];
  if (is.role !== awaiting || answer.term < is.currentTerm) return describeLateReply(step);
  if (answer.kind !== 'AppendEntriesReply') {
    return markRoutine(
      answer.voteGranted
        ? `${name} counts ${messageNoun} and keeps waiting, because it needs more votes`
        : `${name} is no closer to a majority, because ${sender} voted no`,
    );
  }
  return markRoutine(
    answer.success
      ? `${name} notes how far ${sender}’s log matches, but can’t commit anything new`
      : `${name} will send ${sender} earlier entries, because their logs don’t match yet`,
  );
}

const values = (entries: readonly RaftLogEntry[]): string =>
  entries.length > 3 ? `${entries.length} entries` : formatList(entries.map(({ value }) => value));

/** "3 of 5 are a majority". If a rule is switched off, fewer may do. */
function share({ is, broken }: ServerStep, count: number): string {
  const servers = is.matchIndex.length;
  return `${count} of ${servers} ${broken !== undefined && 2 * count <= servers ? 'count as enough here' : 'are a majority'}`;
}

function elected(step: ServerStep): string {
  const { name, names, was, is, from } = step;
  const voters = [...new Set([...was.votes, from])].toSorted((one, other) => one - other);
  const who = formatList(voters.map((voter) => names[voter] ?? ''));
  return `${name} becomes leader in term ${is.currentTerm}, because ${who} voted for it, and ${share(step, voters.length)}`;
}

function steppedDown(step: ServerStep): string {
  const { name, sender, was, is } = step;
  const lost = overwritten(was, is);
  const rest = lost.length > 0 ? `. ${sender} overwrites ${name}’s ${values(lost)} from term ${lost[0]?.term}` : '';
  return `${name} steps down, because ${whySteppedDown(step)}${rest}`;
}

function whySteppedDown({ self, names, from, sender, was, is, after }: ServerStep): string {
  if (from === self) return 'it hasn’t heard from a majority for a whole election timeout (CheckQuorum)';
  if (is.currentTerm <= was.currentTerm) return `${sender} leads the same term`;
  // The sender may only pass on a term that another server has begun.
  const origin = after.nodes.findIndex(
    ({ durable }, node) => durable.currentTerm === is.currentTerm && durable.votedFor === node,
  );
  const isPassedOn = origin >= 0 && origin !== from && after.nodes[from]?.durable.votedFor !== from;
  const higher = isPassedOn
    ? ` ${is.currentTerm}, from an election that ${names[origin]} started`
    : `: ${is.currentTerm} against its own ${was.currentTerm}`;
  return `it sees ${sender}’s higher term${higher}`;
}

function timedOut({ name, was, is }: ServerStep): MoveNarration {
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

function askedForVote(step: ServerStep, request: RaftMessageOfKind<'RequestVote' | 'PreVote'>): MoveNarration {
  const { name, from, sender, was, is, sent } = step;
  const isPreVote = request.kind === 'PreVote';
  const [reply] = sent;
  if (reply === undefined) {
    const why = was.role === 'leader' ? 'it’s the leader itself' : 'it has just heard from the leader';
    return markRecurring(`${name} ignores ${sender}’s vote request, because ${why} (CheckQuorum)`, `ignores ${from}`);
  }
  if ('voteGranted' in reply && reply.voteGranted) {
    if (isPreVote)
      return markRoutine(`${name} would vote for ${sender}, because ${sender}’s log is not behind its own`);
    if (was.votedFor === from && was.currentTerm === request.term) {
      return markRoutine(`${name} repeats its vote, because it already voted for ${sender} in term ${request.term}`);
    }
    const why = step.broken
      ? `it remembers no other vote in term ${request.term}`
      : `it has cast no other vote in term ${request.term}, and ${sender}’s log is not behind its own`;
    return markRecurring(`${name} votes for ${sender}, because ${why}`, `votes for ${from} in ${request.term}`);
  }
  const why = whyRefused(step, request.term, isPreVote);
  const term = is.currentTerm > was.currentTerm ? `. It still moves on to term ${is.currentTerm}` : '';
  return markRecurring(
    `${name} ${isPreVote ? 'wouldn’t vote for' : 'doesn’t vote for'} ${sender}, because ${why}${term}`,
    `refuses ${from} in ${request.term}`,
  );
}

function whyRefused({ names, self, from, sender, is }: ServerStep, term: number, isPreVote: boolean): string {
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

function overwritten(was: Server, is: Server): readonly RaftLogEntry[] {
  const first = was.log.findIndex(({ term }, index) => term !== is.log[index]?.term);
  return first < 0 ? [] : was.log.slice(first);
}

function askedToAppend(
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
  const lost = overwritten(was, is);
  if (lost.length > 0) {
    const why = broken
      ? 'The leader’s log always wins'
      : `Raft allows that, because ${lost.length === 1 ? 'it was' : 'they were'} never committed`;
    return `${sender} overwrites ${name}’s ${values(lost)} from term ${lost[0]?.term}. ${why}`;
  }
  if ((is.log[prevLogIndex - 1]?.term ?? 0) !== prevLogTerm) {
    return markRecurring(
      `${name}’s log doesn’t match ${sender}’s at entry ${prevLogIndex}, so it rejects the append, and ${sender} will try an earlier entry`,
      `${name} doesn’t match`,
    );
  }
  const added = is.log.slice(was.log.length);
  if (added.length > 1) return `${name} catches up, because ${sender} sends it the missing ${values(added)}`;
  const leader = `${sender}, the leader of term ${term}`;
  if (was.role !== 'follower') return `${name} abandons its election, because it hears from ${leader}`;
  return markRoutine(
    added.length > 0
      ? `${name} stores and acknowledges ${values(added)}, because it’s from ${leader}`
      : `${name} restarts its election timer, because it hears from ${leader}`,
  );
}

function committed(step: ServerStep): MoveNarration {
  const { name, names, self, was, is } = step;
  const holders = names.filter((_, node) => node === self || (is.matchIndex[node] ?? 0) >= is.commitIndex);
  const entries = is.log.slice(was.commitIndex, is.commitIndex);
  const [last] = entries.slice(-1);
  const what = entries.length === 1 ? last?.value : `everything up to ${last?.value}`;
  return `${name} commits ${what}, because ${formatList(holders)} have stored it, and ${share(step, holders.length)}`;
}

function askedToWrite(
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
