import type { Simulation } from '#content/simulations/simulation.ts';
import { canonicalJson, formatDigest, hash64 } from '#simulation/simulator/digest.ts';

/** A phone can search this many worlds within seconds, and has enough memory for them. */
export const MAX_DEVICE_SEARCH_WORLDS = 50_000;

/** The moves and faults that the reader has seen in a figure, as sentences. */
export const listFigureMoves = ({ moves = [], timed }: Simulation): readonly string[] => [
  ...moves,
  ...(timed?.faults ?? []).map(({ move }) => move),
];

/** The key of a figure's stored answer. It changes with the cluster and the run, so an edited figure finds no old answer. */
export function computeStoredAnswerKey(simulation: Simulation): string {
  const { protocol, broken = '', size = 0, options = {}, requests = null, names = [] } = simulation;
  const question = [broken, size, options, requests, names, listFigureMoves(simulation)];
  return `${protocol}-${formatDigest(hash64(canonicalJson(question))).slice(0, 8)}`;
}
