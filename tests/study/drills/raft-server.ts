/** Helpers for putting one of the simulator's Raft servers into the state that a drill describes. */
import type { TermLog } from '#study/drills/raft-logs.ts';
import type { ServerDraft } from '#simulation/protocols/raft/server.ts';

export const toRaftEntries = (log: TermLog) =>
  log.map((term, operation) => ({ term, value: 'x', client: 9, operation }));

export const buildRaftServer = (self: number, servers: number, currentTerm: number, log: TermLog): ServerDraft => ({
  self,
  options: { servers },
  effects: [],
  currentTerm,
  votedFor: null,
  log: toRaftEntries(log),
  role: 'follower',
  votes: [],
  nextIndex: [],
  matchIndex: [],
  commitIndex: 0,
});
