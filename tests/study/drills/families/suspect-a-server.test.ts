import { formatList } from '#base/format-list.ts';
import { suspectAServer } from '#study/drills/families/suspect-a-server.ts';
import { heartbeats } from '#simulation/protocols/heartbeats/protocol.ts';
import { testFamily } from '../family-properties.ts';
import { createIsolatedNode } from '../isolated-node.ts';

// Runs the simulator's failure detector for each server, one second at a time, and returns the servers that fit the
// question.
testFamily(suspectAServer, ({ question, timeout, now, servers }) => {
  const matchingServers = servers.filter(({ state, heardAt }) => {
    const detector = createIsolatedNode(heartbeats({ timeout }), 0, 2);
    const suspectedAt: number[] = [];
    for (let second = Math.min(...heardAt); second <= now; second++) {
      if (heardAt.includes(second)) detector.receive({ kind: 'heartbeat', sentAt: second }, 1, second);
      detector.handle({ kind: 'timer', timer: 'watch' }, second);
      if (detector.volatile.watched[0]?.isSuspected) suspectedAt.push(second);
    }
    // A suspicion is wrong if the server hasn't crashed, or if another of its heartbeats arrives later.
    const wronglySuspectedAt = suspectedAt.filter((second) => state !== 'crashed' || second < Math.max(...heardAt));
    return {
      now: suspectedAt.includes(now),
      wrongly: wronglySuspectedAt.includes(now),
      ever: wronglySuspectedAt.length > 0,
    }[question];
  });
  return [formatList(matchingServers.map(({ name }) => name))];
});
