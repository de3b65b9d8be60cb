import type { GameEntry } from './game-entry.ts';
import { latencyMapGame } from './latency-map-game.ts';
import { roundTripMs, latencySites, medianWriteMs, type LatencySource, type ReplicaPlacement } from './latency-map.ts';

interface Outage {
  /** The site of the follower that is down. */
  readonly down: number | null;
  readonly hasWritten: boolean;
}

type OutageStep = { readonly kind: 'crash'; readonly site: number } | { readonly kind: 'write' };

/** Sites are given by their index in `sites`. */
const options = { network: 'cables' as LatencySource, leader: 1, followers: [0, 2], write: 3, read: 1 };

/** A finished placement on the map of delays, in which one follower may fail before the customers write. */
export const latencyOutageGame: GameEntry<Outage, OutageStep> = {
  id: 'latency-outage',
  name: 'A map of delays, with an outage',
  source: latencyMapGame.source,
  brokenRules: {},
  options,
  game: (_broken, _size, given) => {
    const { network, ...placement } = { ...options, ...given };
    const { leader, followers } = placement;
    const map = latencyMapGame.game(undefined, undefined, { network });
    const running = ({ down }: Outage): ReplicaPlacement => ({
      ...placement,
      followers: followers.filter((site) => site !== down),
    });
    const medianMs = (state: Outage): number => medianWriteMs(network, running(state));
    const resultOf = (state: Outage): string =>
      Number.isFinite(medianMs(state)) ? `the median write takes ${medianMs(state)} ms` : 'no write finishes';
    const say = (state: Outage, step: OutageStep): string =>
      step.kind === 'crash'
        ? `The replica in ${latencySites[step.site]} fails`
        : `The customers write, and ${resultOf(state)}`;
    const siteOf = (step: OutageStep): number => (step.kind === 'crash' ? step.site : leader);
    return {
      system: {
        init: () => ({ down: null, hasWritten: false }),
        key: ({ down, hasWritten }) => `${down} ${hasWritten}`,
        moves: ({ down, hasWritten }) => {
          const crashes = down === null ? followers.map((site): OutageStep => ({ kind: 'crash', site })) : [];
          return hasWritten ? [] : [...crashes, { kind: 'write' }];
        },
        apply: (state, step) =>
          step.kind === 'crash' ? { ...state, down: step.site } : { ...state, hasWritten: true },
      },
      nodes: latencySites,
      bounds: [...map.bounds.filter((bound) => bound !== 'no faults'), 'one follower can fail, but not the leader'],
      describeMove: say,
      listMoveNames: ({ kind }) => [kind],
      observations: {
        hasWritten: ({ hasWritten }) => hasWritten,
        crashes: ({ down }) => (down === null ? 0 : 1),
        /** The median wait of the customers for a write, which is infinite if too few replicas are running. */
        writeMs: medianMs,
      },
      invariants: [],
      board: (state) => ({
        nodes: map.board(placement).nodes.map((node, site) => ({
          ...node,
          status: site === state.down ? 'down' : 'up',
          role: followers.includes(site) ? `replica, ${roundTripMs(network, leader, site)} ms away` : node.role,
        })),
        messages: [],
        links: followers.map((site) => [leader, site]),
        trails: state.hasWritten ? running(state).followers.map((site) => [leader, site]) : [],
        notes: [resultOf(state)],
      }),
      handles: (state, step) => [{ on: 'node', node: siteOf(step), verb: say(state, step) }],
      draw: (before, step) => [
        { kind: 'local', node: siteOf(step), label: step.kind === 'crash' ? 'fails' : resultOf(before) },
      ],
    };
  },
};
