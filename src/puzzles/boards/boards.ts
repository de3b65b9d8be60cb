/**
 * Hand-written systems that puzzles can be played on, by id. Boards and protocols share one set of ids, so an id may
 * only be used once.
 */
import type { BoardEntry } from './board-entry.ts';

export const boards: Readonly<Record<string, () => Promise<BoardEntry>>> = {
  'election-timeouts': async () => (await import('./split-vote-board.ts')).electionTimeoutsBoard as BoardEntry,
  'gossip-rounds': async () => (await import('./gossip-rounds-board.ts')).gossipRoundsBoard as BoardEntry,
  'latency-map': async () => (await import('./latency-map-board.ts')).latencyMapBoard as BoardEntry,
  'latency-outage': async () => (await import('./latency-outage-board.ts')).latencyOutageBoard as BoardEntry,
  'raft-steps': async () => (await import('./raft-steps-board.ts')).raftStepsBoard as BoardEntry,
  'split-vote': async () => (await import('./split-vote-board.ts')).splitVoteBoard as BoardEntry,
};
