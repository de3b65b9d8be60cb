import { appendEntries } from '#study/drills/families/append-entries.ts';
import { receiveAppendEntries } from '#simulation/protocols/raft/replication.ts';
import { testFamily } from '../family-properties.ts';
import { raftServer, withTerms } from '../raft-server.ts';

testFamily(appendEntries, ({ log, currentTerm, entries, ...fields }) => {
  const follower = raftServer(0, 5, currentTerm, log);
  receiveAppendEntries(follower, 1, { ...fields, kind: 'AppendEntries', entries: withTerms(entries), leaderCommit: 0 });
  return [follower.log.map(({ term }) => term).join(', ')];
});
