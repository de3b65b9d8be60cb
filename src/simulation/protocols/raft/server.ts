/**
 * A server in the middle of a step, and its three roles (Ongaro & Ousterhout 2014, §5.1 and figure 4). One message can
 * make a server step down, vote and restart a timer, so all of these change one draft of the server, which exists only
 * during the step (docs/decisions/0010).
 */
import { clearTimer, send, setTimer } from '#simulation/simulator/effects.ts';
import type { NodeId } from '#simulation/simulator/protocol.ts';
import type { RaftLogEntry, Raft, RaftDurable, RaftEffect, RaftMessage, ServerMemory } from './messages.ts';

export interface RaftOptions {
  /**
   * The servers are nodes 0 to `servers` - 1. All further nodes are clients, which ask one server after another until
   * one answers.
   */
  readonly servers: number;
  /**
   * How many milliseconds a server waits without a leader before it starts an election. The default is 150 to 300
   * (§9.3).
   */
  readonly electionTimeout?: (self: NodeId) => readonly [least: number, most: number];
  readonly preVote?: boolean;
  readonly checkQuorum?: boolean;
  readonly broken?: RaftBrokenRule | undefined;
}
export type RaftBrokenRule =
  | 'votesAreNotSaved'
  | 'quorumIsHalf'
  | 'noLogCheckOnVotes'
  | 'commitsOldTerms'
  | 'acksOfOtherTermsCount';

type Writable<Fields> = { -readonly [Key in keyof Fields]: Fields[Key] };
/**
 * The fields of a server's disk and memory, which a step replaces in place, and the effects that it has collected. The
 * objects in the fields are never changed.
 */
export interface ServerDraft extends Writable<RaftDurable>, Writable<ServerMemory> {
  readonly self: NodeId;
  readonly options: RaftOptions;
  readonly effects: RaftEffect[];
}

/** A follower needs none of the fields that candidates and leaders keep. */
const followerMemory = { role: 'follower', votes: [], nextIndex: [], matchIndex: [] } as const;

/** A server starts as a follower. It still knows its vote, and learns from a leader what is committed. */
export const bootServer = (
  { votedFor }: RaftDurable,
  options: RaftOptions,
  self: NodeId,
): ReturnType<Raft['boot']> => ({
  volatile: { ...followerMemory, votedFor, commitIndex: 0 },
  effects: [electionTimer(options, self)],
});

/** Makes the server a follower in `term`, whatever role it had before. */
export function becomeFollower(server: ServerDraft, term: number): void {
  if (server.role === 'leader') {
    server.effects.push(clearTimer('heartbeat'));
    if (server.heardFrom) server.effects.push(clearTimer('quorum'));
    server.heardFrom = undefined;
    resetElectionTimer(server);
  }
  if (term > server.currentTerm) server.votedFor = null;
  forgetLeader(server);
  server.currentTerm = term;
  Object.assign(server, followerMemory);
}

export function forgetLeader(server: ServerDraft): void {
  if (server.hasLease) server.effects.push(clearTimer('lease'));
  server.leader = server.hasLease = undefined;
}

/** Makes the server a candidate in the next term, with its own vote, which is yet to be counted. */
export function becomeCandidate(server: ServerDraft): void {
  server.role = 'candidate';
  server.currentTerm++;
  server.votedFor = server.self;
  server.votes = [];
  forgetLeader(server);
  resetElectionTimer(server);
}

/** Makes the candidate the leader of its term. It does not know yet how much of its log the others have. */
export function becomeLeader(server: ServerDraft): void {
  server.role = 'leader';
  server.votes = [];
  server.nextIndex = new Array<number>(server.options.servers).fill(server.log.length + 1);
  server.matchIndex = new Array<number>(server.options.servers).fill(0);
  server.effects.push(clearTimer('election'));
}

/** What the server has on its disk and in its memory after the step. `before` is what was on the disk. */
export function finishServerStep(server: ServerDraft, before: RaftDurable): ReturnType<Raft['step']> {
  const { options, effects, currentTerm, log, role, votes, nextIndex, matchIndex, votedFor, commitIndex } = server;
  const vote = options.broken === 'votesAreNotSaved' ? null : votedFor;
  const isSame = currentTerm === before.currentTerm && vote === before.votedFor && log === before.log;
  const { leader, hasLease, heardFrom } = server;
  const memory: Writable<ServerMemory> = { role, votes, nextIndex, matchIndex, votedFor, commitIndex };
  if (leader !== undefined) memory.leader = leader;
  if (hasLease) memory.hasLease = hasLease;
  if (heardFrom) memory.heardFrom = heardFrom;
  return {
    durable: isSame ? before : { currentTerm, votedFor: vote, log },
    volatile: memory,
    effects,
  };
}

/**
 * An answer only counts if the server still has the role and the term in which it asked. A vote from an earlier term
 * says nothing about the current one.
 */
export const isReplyCurrent = (server: ServerDraft, role: ServerDraft['role'], term: number): boolean =>
  server.role === role && (server.currentTerm === term || server.options.broken === 'acksOfOtherTermsCount');

export function sendToPeers(server: ServerDraft, messageFor: (peer: NodeId) => RaftMessage): void {
  for (let peer = 0; peer < server.options.servers; peer++) {
    if (peer !== server.self) server.effects.push(send(peer, messageFor(peer)));
  }
}

/** Restarts the wait for a message from the leader. */
export function resetElectionTimer({ self, options, effects }: ServerDraft): void {
  effects.push(electionTimer(options, self));
}

const electionTimer = (options: RaftOptions, self: NodeId) =>
  setTimer('election', ...getElectionTimeoutRange({ options, self }));

export const getElectionTimeoutRange = ({
  options,
  self,
}: Pick<ServerDraft, 'options' | 'self'>): readonly [number, number] => options.electionTimeout?.(self) ?? [150, 300];

/** More than half of the servers. */
export const quorumSize = ({ servers, broken }: RaftOptions): number =>
  broken === 'quorumIsHalf' ? Math.ceil(servers / 2) : Math.floor(servers / 2) + 1;

export const isQuorum = (options: RaftOptions, count: number): boolean => count >= quorumSize(options);

/** Indexes start at 1, as in the paper. Before the first entry and after the last, the term is 0. */
export const termAt = (log: readonly RaftLogEntry[], index: number): number => log[index - 1]?.term ?? 0;
