import type { Run } from '#content/figures/figure.ts';
import type { PuzzleSystem } from '#content/puzzles/puzzle-system.ts';
import type { Simulation } from '#content/simulations/simulation.ts';
import { href } from '#device/services/device/navigation-service.ts';
import { computeDiagramScale, TIME_UNITS_PER_MOVE } from '#view/figures/runs/diagram-time.ts';

/** A link that opens the lab at the moment that the reader is looking at: after the first `shown` events of a run. */
export function buildRunLabLink({ events }: Pick<Run, 'events'>, simulation: Simulation, shown: number): string {
  const { moves, timed } = simulation;
  const end = Math.max(0, ...events.slice(0, shown).map((event) => ('arrives' in event ? event.arrives : event.at)));
  return linkOf([
    ...clusterParts(simulation),
    ['options', written(simulation.options)],
    ['seed', timed?.seed],
    ['latency', timed?.link?.latency.join('-')],
    ...(timed
      ? ([
          ['loss', timed.link?.loss],
          ['copies', timed.link?.duplication],
        ] as const)
      : healthyNetwork),
    ['think', timed?.thinkTime?.join('-')],
    ['clocks', timed?.clockRates?.join('-')],
    ['told', written(timed?.faults)],
    ['script', written(moves?.slice(0, Math.ceil(end / TIME_UNITS_PER_MOVE)))],
    ['time', timed && end / computeDiagramScale(timed)],
  ]);
}

/** A link that opens the position of a puzzle in the lab, where every fault is possible. */
export const buildPuzzleLabLink = (system: PuzzleSystem, script: readonly string[]): string =>
  linkOf([
    ...clusterParts(system),
    ['options', written(system.options)],
    ...healthyNetwork,
    ['script', written(script)],
  ]);

/** A link that runs a protocol in the lab, perhaps without one of its rules. The lab then shows what goes wrong. */
export const buildProtocolLabLink = (protocol: string, broken?: string): string =>
  linkOf([['protocol', protocol], ['without', broken], ...healthyNetwork]);

type Part = readonly [name: string, value: string | number | undefined];

/** A link that says nothing about the network gets the losses of the protocol's example, which nobody has asked for. */
const healthyNetwork: readonly Part[] = [
  ['loss', 0],
  ['copies', 0],
];

const clusterParts = ({
  protocol,
  broken,
  size,
  requests,
  names,
}: Pick<Simulation, 'protocol' | 'broken' | 'size' | 'requests' | 'names'>): readonly Part[] => [
  ['protocol', protocol],
  ['without', broken],
  ['size', size],
  ['requests', written(requests)],
  ['names', written(names)],
  // The clients make each request once, as in the picture that the reader comes from.
  ['rounds', 1],
];

const written = (value: unknown): string | undefined => (value === undefined ? undefined : JSON.stringify(value));

const linkOf = (parts: readonly Part[]): string =>
  href(
    `/lab/#${parts
      .flatMap(([name, value]) => (value === undefined ? [] : [`${name}=${encodeURIComponent(value)}`]))
      .join('&')}`,
  );
