import { appendEntries } from '#study/drills/families/append-entries.ts';
import { receiveAppendEntries } from '#simulation/protocols/raft/replication.ts';
import { testFamily } from '../family-properties.ts';
import { buildRaftServer, toRaftEntries } from '../raft-server.ts';

// Sends the request to a simulated Raft follower (server 0 of 5), and returns the terms in its log afterwards.
testFamily(appendEntries, ({ log, currentTerm, entries, ...requestFields }) => {
  const follower = buildRaftServer(0, 5, currentTerm, log);
  receiveAppendEntries(follower, 1, {
    ...requestFields,
    kind: 'AppendEntries',
    entries: toRaftEntries(entries),
    leaderCommit: 0,
  });
  return [follower.log.map(({ term }) => term).join(', ')];
});
