import { electionWinners } from '#study/drills/families/election-winners.ts';
import { receiveRequestVote, receiveVote, startElection } from '#simulation/protocols/raft/election.ts';
import { testFamily } from '../family-properties.ts';
import { buildRaftServer } from '../raft-server.ts';

// Runs a real Raft election with each server as the candidate, and returns the letters of those that win.
testFamily(electionWinners, (logs) =>
  logs.flatMap((log, self) => {
    const candidate = buildRaftServer(self, 5, 3, log);
    startElection(candidate);
    for (const { to, message } of candidate.effects.filter((effect) => effect.kind === 'send')) {
      if (!logs[to] || message.kind !== 'RequestVote') continue;
      const voter = buildRaftServer(to, 5, message.term, logs[to]);
      receiveRequestVote(voter, self, message);
      receiveVote(candidate, to, { kind: 'Vote', term: message.term, voteGranted: voter.votedFor === self });
    }
    return candidate.role === 'leader' ? ['ABCDE'.charAt(self)] : [];
  }),
);
