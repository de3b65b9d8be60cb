/**
 * Gossip in synchronous rounds, as a hand-written system. In each round, every node that knew the rumour when the round
 * began tells one other node. So at best, the number of nodes that know the rumour doubles in each round.
 */
import type { NodeId } from '#simulation/simulator/protocol.ts';
import type { System } from '#simulation/simulator/system.ts';

export interface GossipRounds {
  readonly round: number;
  /** The nodes that knew the rumour when the round began, with one bit for each node. */
  readonly knew: number;
  /** The nodes that have been told since, in the same form. */
  readonly told: number;
  /**
   * The node that chooses its target next. Nodes choose in a fixed order, because the order within a round makes no
   * difference.
   */
  readonly chooser: NodeId;
}
export interface GossipMove {
  readonly from: NodeId;
  readonly to: NodeId;
}

/** The system for `size` nodes, at most 30. Node 0 knows the rumour at the start. */
export function gossipRounds(size: number): System<GossipRounds, GossipMove> {
  const nodes = Array.from({ length: size }, (_, node) => node);
  const has = (set: number, node: NodeId): boolean => ((set >> node) & 1) === 1;
  return {
    init: () => ({ round: 0, knew: 1, told: 0, chooser: 0 }),
    key: ({ round, knew, told, chooser }) => `${round} ${knew} ${told} ${chooser}`,
    moves: ({ chooser }) => nodes.filter((node) => node !== chooser).map((to) => ({ from: chooser, to })),
    apply: ({ round, knew, told: before, chooser }, { to }) => {
      const told = has(knew, to) ? before : before | (1 << to);
      const next = nodes.find((node) => node > chooser && has(knew, node));
      return next === undefined
        ? { round: round + 1, knew: knew | told, told: 0, chooser: 0 }
        : { round, knew, told, chooser: next };
    },
  };
}

/** Whether all nodes had heard the rumour when the last round ended. */
export const isEveryoneInformed = (size: number, { knew }: GossipRounds): boolean => knew === 2 ** size - 1;
