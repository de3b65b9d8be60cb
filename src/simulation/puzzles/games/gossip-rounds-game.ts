import {
  isEveryoneInformed,
  gossipRounds,
  type GossipRounds,
  type GossipMove,
} from '#simulation/protocols/gossip/rounds.ts';
import { nodeLetter } from '#simulation/simulator/node-letter.ts';
import type { System } from '#simulation/simulator/system.ts';
import type { GameEntry } from './game-entry.ts';

/** Sets of nodes are bitmasks, with one bit per node. */
const hasNode = (nodeSet: number, node: number): boolean => ((nodeSet >> node) & 1) === 1;
const countNodes = (nodeSet: number): number => (nodeSet === 0 ? 0 : (nodeSet & 1) + countNodes(nodeSet >>> 1));

/**
 * The game ends after `rounds` rounds. Unlike a search bound, this lets the player make the final round's last move.
 */
const defaultOptions = { rounds: Infinity };

const withRoundLimit = (
  maxRounds: number,
  system: System<GossipRounds, GossipMove>,
): System<GossipRounds, GossipMove> => ({
  ...system,
  moves: (state) => (state.round < maxRounds ? system.moves(state) : []),
});

/**
 * Gossip in synchronous rounds. In each round, every node that knew the rumour at the start of the round tells one
 * other node. Initially, only A knows it.
 */
export const gossipRoundsGame: GameEntry<GossipRounds, GossipMove> = {
  id: 'gossip-rounds',
  name: 'Gossip in rounds',
  source: 'Demers et al. 1987, Epidemic Algorithms for Replicated Database Maintenance',
  brokenRules: {},
  sizes: [8, 2, 3, 4, 5, 6, 7],
  options: defaultOptions,
  game: (_broken, size = 8, overrides) => {
    const { rounds: maxRounds } = { ...defaultOptions, ...overrides };
    return {
      system: withRoundLimit(maxRounds, gossipRounds(size)),
      nodes: Array.from({ length: size }, (_, node) => nodeLetter(node)),
      bounds: [`${size} nodes`, 'each that knew when a round began tells one other in it', 'no faults'],
      describeMove: (_, { from, to }) => `${nodeLetter(from)} tells ${nodeLetter(to)}`,
      explainMove: (before, move, after) => explainMove(size, before, move, after),
      listMoveNames: ({ from, to }) => ['tell', `tell from ${nodeLetter(from)}`, `tell to ${nodeLetter(to)}`],
      observations: {
        /** How many rounds have ended. */
        rounds: ({ round }) => round,
        /** How many nodes know the rumour by now, including those told in the current round. */
        informed: ({ knew, told }) => countNodes(knew | told),
        /** Whether all nodes had heard the rumour when the last round ended. */
        allKnow: (state) => isEveryoneInformed(size, state),
      },
      invariants: [],
      board: (state) => ({
        nodes: Array.from({ length: size }, (_, node) => ({
          name: nodeLetter(node),
          status: 'up',
          role: getRole(state, node, maxRounds),
          troubles: [],
          summary: {},
        })),
        messages: [],
      }),
      listMoveHandles: (_, { from, to }) => [
        { on: 'node', node: from, verb: `Tell ${nodeLetter(to)}` },
        { on: 'node', node: to, verb: `${nodeLetter(from)} tells ${nodeLetter(to)}` },
      ],
      draw: (_, { from, to }) => [{ kind: 'message', from, to, label: 'news' }],
    };
  },
};

function explainMove(size: number, before: GossipRounds, { from, to }: GossipMove, after: GossipRounds): string {
  const effect = hasNode(before.knew | before.told, to)
    ? 'who knows it already, so the call is wasted'
    : 'who can pass it on from the next round';
  const roundEndText = `. Round ${after.round} is over, and ${countNodes(after.knew)} of ${size} nodes know the news`;
  return `${nodeLetter(from)} tells ${nodeLetter(to)}, ${effect}${after.round > before.round ? roundEndText : ''}`;
}

function getRole({ round, knew, told, chooser }: GossipRounds, node: number, maxRounds: number): string | null {
  if (!hasNode(knew, node)) return hasNode(told, node) ? 'just heard' : null;
  return node === chooser && round < maxRounds ? 'tells next' : 'knows it';
}
