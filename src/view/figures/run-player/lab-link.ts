import type { Run } from '#content/figures/figure.ts';
import type { PuzzleSystem } from '#content/puzzles/puzzle-system.ts';
import type { Simulation } from '#content/simulations/simulation.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { computeDiagramScale, TIME_UNITS_PER_MOVE } from '#view/figures/trace-to-run/diagram-time.ts';

/** Builds a link that opens the lab at the moment the learner is looking at, after the first `eventCount` events. */
export function buildRunLabLink({ events }: Pick<Run, 'events'>, simulation: Simulation, eventCount: number): string {
  const { moves, timed } = simulation;
  const endTime = Math.max(
    0,
    ...events.slice(0, eventCount).map((event) => ('arrives' in event ? event.arrives : event.at)),
  );
  // The lab's parameter names are frozen: `copies` is the duplication rate, and `told` is the list of scheduled faults.
  return buildLabUrl([
    ...getClusterParams(simulation),
    ['options', toJson(simulation.options)],
    ['seed', timed?.seed],
    ['latency', timed?.link?.latency.join('-')],
    ...(timed
      ? ([
          ['loss', timed.link?.loss],
          ['copies', timed.link?.duplication],
        ] as const)
      : healthyNetworkParams),
    ['think', timed?.thinkTime?.join('-')],
    ['clocks', timed?.clockRates?.join('-')],
    ['told', toJson(timed?.faults)],
    // A scripted run is cut off after a number of moves, and a timed run at a virtual time. `endTime` is in diagram
    // units.
    ['script', toJson(moves?.slice(0, Math.ceil(endTime / TIME_UNITS_PER_MOVE)))],
    ['time', timed && endTime / computeDiagramScale(timed)],
  ]);
}

/** Builds a link that opens a puzzle's position in the lab, where every fault is allowed. */
export const buildPuzzleLabLink = (system: PuzzleSystem, script: readonly string[]): string =>
  buildLabUrl([
    ...getClusterParams(system),
    ['options', toJson(system.options)],
    ...healthyNetworkParams,
    ['script', toJson(script)],
  ]);

/** Builds a link that runs a protocol in the lab, optionally without one of its rules to show what goes wrong. */
export const buildProtocolLabLink = (protocol: string, brokenRule?: string): string =>
  buildLabUrl([['protocol', protocol], ['without', brokenRule], ...healthyNetworkParams]);

type UrlParam = readonly [name: string, value: string | number | undefined];

/**
 * Without these, the lab would use the loss and duplication rates from the protocol's example, which the learner didn't
 * ask for.
 */
const healthyNetworkParams: readonly UrlParam[] = [
  ['loss', 0],
  ['copies', 0],
];

const getClusterParams = ({
  protocol,
  broken: brokenRule,
  size,
  requests,
  names,
}: Pick<Simulation, 'protocol' | 'broken' | 'size' | 'requests' | 'names'>): readonly UrlParam[] => [
  ['protocol', protocol],
  ['without', brokenRule],
  ['size', size],
  ['requests', toJson(requests)],
  ['names', toJson(names)],
  // The clients make each request once, as they do in the figure that links to the lab.
  ['rounds', 1],
];

const toJson = (value: unknown): string | undefined => (value === undefined ? undefined : JSON.stringify(value));

const buildLabUrl = (params: readonly UrlParam[]): string =>
  href(
    `/lab/#${params
      .flatMap(([name, value]) => (value === undefined ? [] : [`${name}=${encodeURIComponent(value)}`]))
      .join('&')}`,
  );
