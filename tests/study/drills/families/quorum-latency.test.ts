import { quorumLatency } from '#study/drills/families/quorum-latency.ts';
import { appendRequest, receiveAppendEntriesReply } from '#simulation/protocols/raft/replication.ts';
import { becomeLeader } from '#simulation/protocols/raft/server.ts';
import { testFamily } from '../family-properties.ts';
import { buildRaftServer } from '../raft-server.ts';

// Gives a simulated Raft leader its followers' replies in order of arrival, and returns the time until every write is
// committed. In a chain, each write waits for the previous one to commit.
testFamily(quorumLatency, ({ followers, writes, isChain }) => {
  const leader = buildRaftServer(0, followers.length + 1, 1, []);
  becomeLeader(leader);
  const replies: { atMs: number; from: number; matchIndex: number }[] = [];
  let nowMs = 0;
  while (leader.commitIndex < writes) {
    while (leader.log.length < (isChain ? leader.commitIndex + 1 : writes)) {
      appendRequest(leader, 9, { kind: 'ClientRequest', operation: leader.log.length, value: 'x' });
      for (const [index, { roundTripMs, isDown }] of followers.entries()) {
        if (!isDown) replies.push({ atMs: nowMs + roundTripMs, from: index + 1, matchIndex: leader.log.length });
      }
    }
    const reply = replies.sort((a, b) => a.atMs - b.atMs).shift();
    if (!reply) return [];
    nowMs = reply.atMs;
    receiveAppendEntriesReply(leader, reply.from, { ...reply, kind: 'AppendEntriesReply', term: 1, success: true });
  }
  return [`${nowMs} ms`];
});
