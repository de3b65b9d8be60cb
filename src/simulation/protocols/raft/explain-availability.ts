import { nodeLetter } from '#simulation/simulator/node-letter.ts';
import { isLinkCut, type World } from '#simulation/simulator/world.ts';
import type { Raft } from './messages.ts';

/**
 * Says in one sentence why a cluster with faults has a leader that can commit, or why it has none. `null` if all servers
 * reach each other, or if the state alone does not tell. `servers` is how many of the nodes are servers; they come first.
 */
export function explainRaftAvailability(world: World<Raft>, servers: number): string | null {
  const majority = Math.floor(servers / 2) + 1;
  const up = Array.from({ length: servers }, (_, self) => self).filter((self) => world.nodes[self]?.status === 'up');
  /** The server itself counts, because it votes for itself and stores its own entries. */
  const reachedBy = (self: number): readonly number[] =>
    up.filter((other) => other === self || !isLinkCut(world, self, other));
  const most = Math.max(0, ...up.map((self) => reachedBy(self).length));
  if (up.length === servers && up.every((self) => reachedBy(self).length === servers)) return null;

  const termOf = (self: number): number => world.nodes[self]?.durable.currentTerm ?? 0;
  const leaders = up.filter((self) => world.nodes[self]?.volatile?.role === 'leader');
  const [leader] = leaders.toSorted((one, other) => termOf(other) - termOf(one));
  const of = `of ${numberWords[servers] ?? servers} servers`;
  const count = (number: number): string => numberWords[number] ?? `${number}`;
  if (leader === undefined) {
    return most < majority
      ? `No leader: no server reaches more than ${count(most)} ${of}, itself included, and ${count(majority)} votes are needed.`
      : `No leader at the moment, but ${nodeLetter(up.find((self) => reachedBy(self).length === most) ?? 0)} reaches ${count(most)} ${of}, itself included, and ${count(majority)} votes are enough.`;
  }
  const reached = reachedBy(leader);
  if (reached.length < majority) {
    return `${nodeLetter(leader)} cannot commit: it reaches ${count(reached.length)} ${of}, itself included, and ${count(majority)} have to store an entry.`;
  }
  // A server with a newer term is about to depose the leader.
  if (reached.some((self) => termOf(self) > termOf(leader))) return null;
  return `${nodeLetter(leader)} can commit: it reaches ${count(reached.length)} ${of}, itself included, and ${count(majority)} are enough.`;
}

const numberWords: readonly string[] = ['none', 'one', 'two', 'three', 'four', 'five', 'six', 'seven'];
