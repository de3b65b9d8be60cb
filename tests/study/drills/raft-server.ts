/** Puts a server of the simulator's Raft into the state that a drill describes. */
import type { Log } from '#study/drills/raft-logs.ts';
import type { ServerDraft } from '#simulation/protocols/raft/server.ts';

export const withTerms = (log: Log) => log.map((term, operation) => ({ term, value: 'x', client: 9, operation }));

export const raftServer = (self: number, servers: number, currentTerm: number, log: Log): ServerDraft => ({
  self,
  options: { servers },
  effects: [],
  currentTerm,
  votedFor: null,
  log: withTerms(log),
  role: 'follower',
  votes: [],
  nextIndex: [],
  matchIndex: [],
  commitIndex: 0,
});
