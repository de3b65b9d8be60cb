import type { Raft } from '#simulation/protocols/raft/messages.ts';
import type { LabGuide } from './guide.ts';

const timeoutEffect =
  'The election timeout only decides how long a server waits for a silent leader before it starts an election.';

export const raftGuide: LabGuide<Raft> = {
  picture: 'logs',
  about: 'There’s no leader yet. The first server whose election timer fires will ask the others for their votes.',
  switches: {
    preVote: 'A server first asks whether it could win, so a server whose log is behind no longer raises the term.',
    checkQuorum:
      'A leader steps down if it doesn’t hear from a majority, and a server that hears from its leader ignores candidates.',
  },
  effects: {
    preVote:
      'Pre-Vote only stops elections that a server can’t win, so it doesn’t help once the leader or the majority is lost. Without CheckQuorum, a follower with a complete log can still win.',
    checkQuorum:
      'CheckQuorum only removes a leader that can’t commit anyway, and lets servers that hear from their leader ignore candidates. You need Pre-Vote to stop a cut-off server from raising its term, which deposes the leader when that server returns.',
    shortestTimeout: timeoutEffect,
    longestTimeout: timeoutEffect,
    size: 'Cluster size only matters if a fault leaves one cluster with a majority and the other without.',
  },
  kinds: {
    AppendEntries: ({ message }) => ('entries' in message && message.entries.length > 0 ? 'data' : 'routine'),
    // A response whose match index is below the follower's next index acknowledges no new entry, so it's as routine as
    // a heartbeat.
    AppendEntriesReply: ({ from, message }, { volatile }) => {
      if (!('success' in message) || !message.success) return 'refusal';
      return volatile?.role === 'leader' && message.matchIndex >= (volatile.nextIndex[from] ?? 0)
        ? 'answer'
        : 'routine';
    },
  },
  // A heartbeat gets the same response as an entry even though nothing is stored, so "stored" would be misleading.
  messageLabels: { stored: 'ok' },
  getLeadershipStatus: ({ nodes }, self, { tally }) => {
    const node = nodes[self];
    if (node === undefined || node.volatile?.role === 'client') return null;
    const { durable, volatile } = node;
    const term = durable.currentTerm;
    // `tally` counts the votes in a running election.
    if (tally) return { term, electionProgress: `${tally.votes}/${tally.needed} votes` };
    if (volatile?.role === 'pre-candidate') return { term, electionProgress: 'asking' };
    if (volatile?.role !== 'leader') return { term, electionProgress: null };
    const serverProgress = volatile.matchIndex.map((match, peer) => ({
      node: peer,
      match,
      next: volatile.nextIndex[peer] ?? 0,
    }));
    return { term, electionProgress: null, followers: serverProgress.toSpliced(self, 1) };
  },
  measures: { 'Highest term': ({ nodes }) => Math.max(...nodes.map(({ durable }) => durable.currentTerm)) },
};
