import type { Simulation } from '#content/simulations/simulation.ts';
import { canonicalJson, formatDigest, hash64 } from '#simulation/simulator/digest.ts';

/** A phone can search this many worlds in a few seconds without running out of memory. */
export const MAX_DEVICE_SEARCH_WORLDS = 50_000;

/** Lists a scripted figure's moves, or a timed figure's faults, as sentences. */
export const listFigureMoves = ({ moves = [], timed }: Simulation): readonly string[] => [
  ...moves,
  ...(timed?.faults ?? []).map(({ move }) => move),
];

/**
 * Returns the key for a figure's stored answer. It's a hash of the cluster and the figure's moves, so changing either
 * can't leave the figure with a stale answer.
 */
export function computeStoredAnswerKey(simulation: Simulation): string {
  const { protocol, broken: brokenRule = '', size = 0, options = {}, requests = null, names = [] } = simulation;
  const question = [brokenRule, size, options, requests, names, listFigureMoves(simulation)];
  return `${protocol}-${formatDigest(hash64(canonicalJson(question))).slice(0, 8)}`;
}
