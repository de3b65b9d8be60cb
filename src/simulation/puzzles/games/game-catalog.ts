/**
 * The hand-written systems that puzzles can use, by ID. Games and protocols share one namespace, so each ID must be
 * unique across both.
 */
import type { GameEntry } from './game-entry.ts';

export const gameCatalog: Readonly<Record<string, () => Promise<GameEntry>>> = {
  'election-timeouts': async () => (await import('./split-vote-game.ts')).electionTimeoutsGame as GameEntry,
  'gossip-rounds': async () => (await import('./gossip-rounds-game.ts')).gossipRoundsGame as GameEntry,
  'latency-map': async () => (await import('./latency-map-game.ts')).latencyMapGame as GameEntry,
  'latency-outage': async () => (await import('./latency-outage-game.ts')).latencyOutageGame as GameEntry,
  'raft-steps': async () => (await import('./raft-steps-game.ts')).raftStepsGame as GameEntry,
  'split-vote': async () => (await import('./split-vote-game.ts')).splitVoteGame as GameEntry,
};
