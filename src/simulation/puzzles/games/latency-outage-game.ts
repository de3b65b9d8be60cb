import type { GameEntry } from './game-entry.ts';
import { latencyMapGame } from './latency-map-game.ts';
import { roundTripMs, latencySites, medianWriteMs, type LatencySource, type ReplicaPlacement } from './latency-map.ts';

interface OutageState {
  /** The site of the follower that's down, or `null` if none is. */
  readonly down: number | null;
  readonly hasWritten: boolean;
}

type OutageMove = { readonly kind: 'crash'; readonly site: number } | { readonly kind: 'write' };

/** Sites are indexes into `latencySites`, and `write` and `read` are the quorum sizes W and R. */
const defaultOptions = { network: 'cables' as LatencySource, leader: 1, followers: [0, 2], write: 3, read: 1 };

/**
 * The latency map with its replicas already placed. The player may crash one follower, and then the customers write.
 */
export const latencyOutageGame: GameEntry<OutageState, OutageMove> = {
  id: 'latency-outage',
  name: 'A map of delays, with an outage',
  source: latencyMapGame.source,
  brokenRules: {},
  options: defaultOptions,
  game: (_broken, _size, overrides) => {
    const { network, ...placement } = { ...defaultOptions, ...overrides };
    const { leader, followers } = placement;
    const mapGame = latencyMapGame.game(undefined, undefined, { network });
    const withoutFailedFollower = ({ down }: OutageState): ReplicaPlacement => ({
      ...placement,
      followers: followers.filter((site) => site !== down),
    });
    const getMedianWriteMs = (state: OutageState): number => medianWriteMs(network, withoutFailedFollower(state));
    const describeOutcome = (state: OutageState): string =>
      Number.isFinite(getMedianWriteMs(state))
        ? `the median write takes ${getMedianWriteMs(state)} ms`
        : 'no write finishes';
    const describeMove = (state: OutageState, move: OutageMove): string =>
      move.kind === 'crash'
        ? `The replica in ${latencySites[move.site]} fails`
        : `The customers write, and ${describeOutcome(state)}`;
    const getMoveSite = (move: OutageMove): number => (move.kind === 'crash' ? move.site : leader);
    return {
      system: {
        init: () => ({ down: null, hasWritten: false }),
        key: ({ down, hasWritten }) => `${down} ${hasWritten}`,
        moves: ({ down, hasWritten }) => {
          const crashes = down === null ? followers.map((site): OutageMove => ({ kind: 'crash', site })) : [];
          return hasWritten ? [] : [...crashes, { kind: 'write' }];
        },
        apply: (state, move) =>
          move.kind === 'crash' ? { ...state, down: move.site } : { ...state, hasWritten: true },
      },
      nodes: latencySites,
      // This has to match the wording of the bound in `latencyMapGame`.
      bounds: [...mapGame.bounds.filter((bound) => bound !== 'no faults'), 'one follower can fail, but not the leader'],
      describeMove,
      listMoveNames: ({ kind }) => [kind],
      observations: {
        hasWritten: ({ hasWritten }) => hasWritten,
        crashes: ({ down }) => (down === null ? 0 : 1),
        /** The customers' median write latency, which is infinite if too few replicas are running. */
        writeMs: getMedianWriteMs,
      },
      invariants: [],
      board: (state) => ({
        nodes: mapGame.board(placement).nodes.map((node, site) => ({
          ...node,
          status: site === state.down ? 'down' : 'up',
          role: followers.includes(site) ? `replica, ${roundTripMs(network, leader, site)} ms away` : node.role,
        })),
        messages: [],
        links: followers.map((site) => [leader, site]),
        trails: state.hasWritten ? withoutFailedFollower(state).followers.map((site) => [leader, site]) : [],
        notes: [describeOutcome(state)],
      }),
      listMoveHandles: (state, move) => [{ on: 'node', node: getMoveSite(move), verb: describeMove(state, move) }],
      draw: (before, move) => [
        { kind: 'local', node: getMoveSite(move), label: move.kind === 'crash' ? 'fails' : describeOutcome(before) },
      ],
    };
  },
};
