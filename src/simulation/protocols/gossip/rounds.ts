/**
 * Gossip in synchronous rounds, written directly as a `System` rather than as a protocol. In each round, every node
 * that knew the rumour at the start of the round tells one other node. So at best, the number of informed nodes doubles
 * each round.
 */
import type { NodeId } from '#simulation/simulator/protocol.ts';
import type { System } from '#simulation/simulator/system.ts';

export interface GossipRounds {
  /** The number of completed rounds. */
  readonly round: number;
  /** A bitmask of the nodes that knew the rumour at the start of this round. Bit n represents node n. */
  readonly knew: number;
  /** A bitmask of the nodes that first heard the rumour during this round. */
  readonly told: number;
  /**
   * The next node to choose a target. Informed nodes choose in ID order, because the order within a round doesn't
   * matter.
   */
  readonly chooser: NodeId;
}
export interface GossipMove {
  readonly from: NodeId;
  readonly to: NodeId;
}

/** Creates the system for `size` nodes. The bitmasks limit `size` to 30. Node 0 knows the rumour at the start. */
export function gossipRounds(size: number): System<GossipRounds, GossipMove> {
  const nodes = Array.from({ length: size }, (_, node) => node);
  const hasNode = (bitmask: number, node: NodeId): boolean => ((bitmask >> node) & 1) === 1;
  return {
    init: () => ({ round: 0, knew: 1, told: 0, chooser: 0 }),
    key: ({ round, knew, told, chooser }) => `${round} ${knew} ${told} ${chooser}`,
    moves: ({ chooser }) => nodes.filter((node) => node !== chooser).map((to) => ({ from: chooser, to })),
    apply: ({ round, knew, told: toldBefore, chooser }, { to }) => {
      const told = hasNode(knew, to) ? toldBefore : toldBefore | (1 << to);
      const nextChooser = nodes.find((node) => node > chooser && hasNode(knew, node));
      return nextChooser === undefined
        ? { round: round + 1, knew: knew | told, told: 0, chooser: 0 }
        : { round, knew, told, chooser: nextChooser };
    },
  };
}

/** Whether every node had heard the rumour by the end of the last completed round. */
export const isEveryoneInformed = (size: number, { knew }: GossipRounds): boolean => knew === 2 ** size - 1;
