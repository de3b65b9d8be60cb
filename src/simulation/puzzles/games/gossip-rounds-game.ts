import {
  isEveryoneInformed,
  gossipRounds,
  type GossipRounds,
  type GossipMove,
} from '#simulation/protocols/gossip/rounds.ts';
import { nodeLetter } from '#simulation/simulator/node-letter.ts';
import type { System } from '#simulation/simulator/system.ts';
import type { GameEntry } from './game-entry.ts';

const has = (set: number, node: number): boolean => ((set >> node) & 1) === 1;
const countOf = (set: number): number => (set === 0 ? 0 : (set & 1) + countOf(set >>> 1));

/** After how many rounds the game ends. Unlike with a limit of the search, the last move of that round can be made. */
const options = { rounds: Infinity };

const endingAfter = (rounds: number, system: System<GossipRounds, GossipMove>): System<GossipRounds, GossipMove> => ({
  ...system,
  moves: (state) => (state.round < rounds ? system.moves(state) : []),
});

/**
 * Gossip in synchronous rounds. In each round, every node that knew the rumour when the round began tells one other
 * node. At first only A knows it.
 */
export const gossipRoundsGame: GameEntry<GossipRounds, GossipMove> = {
  id: 'gossip-rounds',
  name: 'Gossip in rounds',
  source: 'Demers et al. 1987, Epidemic Algorithms for Replicated Database Maintenance',
  brokenRules: {},
  sizes: [8, 2, 3, 4, 5, 6, 7],
  options,
  game: (_broken, size = 8, given) => {
    const { rounds } = { ...options, ...given };
    return {
      system: endingAfter(rounds, gossipRounds(size)),
      nodes: Array.from({ length: size }, (_, node) => nodeLetter(node)),
      bounds: [`${size} nodes`, 'each that knew when a round began tells one other in it', 'no faults'],
      describeMove: (_, { from, to }) => `${nodeLetter(from)} tells ${nodeLetter(to)}`,
      explainMove: (before, step, after) => resultOf(size, before, step, after),
      listMoveNames: ({ from, to }) => ['tell', `tell from ${nodeLetter(from)}`, `tell to ${nodeLetter(to)}`],
      observations: {
        /** How many rounds have ended. */
        rounds: ({ round }) => round,
        /** How many nodes know the rumour by now, including those told in the current round. */
        informed: ({ knew, told }) => countOf(knew | told),
        /** Whether all nodes had heard the rumour when the last round ended. */
        allKnow: (state) => isEveryoneInformed(size, state),
      },
      invariants: [],
      board: (state) => ({
        nodes: Array.from({ length: size }, (_, node) => ({
          name: nodeLetter(node),
          status: 'up',
          role: roleOf(state, node, rounds),
          troubles: [],
          summary: {},
        })),
        messages: [],
      }),
      handles: (_, { from, to }) => [
        { on: 'node', node: from, verb: `Tell ${nodeLetter(to)}` },
        { on: 'node', node: to, verb: `${nodeLetter(from)} tells ${nodeLetter(to)}` },
      ],
      draw: (_, { from, to }) => [{ kind: 'message', from, to, label: 'news' }],
    };
  },
};

function resultOf(size: number, before: GossipRounds, { from, to }: GossipMove, after: GossipRounds): string {
  const effect = has(before.knew | before.told, to)
    ? 'who knows it already, so the call is wasted'
    : 'who can pass it on from the next round';
  const end = `. Round ${after.round} is over, and ${countOf(after.knew)} of ${size} nodes know the news`;
  return `${nodeLetter(from)} tells ${nodeLetter(to)}, ${effect}${after.round > before.round ? end : ''}`;
}

function roleOf({ round, knew, told, chooser }: GossipRounds, node: number, rounds: number): string | null {
  if (!has(knew, node)) return has(told, node) ? 'just heard' : null;
  return node === chooser && round < rounds ? 'tells next' : 'knows it';
}
