/**
 * Puts the limits of an example into words. A proof only holds within these limits, so a screen that says "It cannot
 * happen" must show them too.
 */
import { formatCount } from '#base/plural.ts';
import type { AnyProtocol } from '#simulation/simulator/protocol.ts';
import { nodeName } from '#simulation/simulator/node-name.ts';
import type { FaultBudget, RunConfig } from '#simulation/simulator/world.ts';
import type { ProtocolExample } from './catalog-entry.ts';

const faults: readonly (readonly [kind: keyof FaultBudget, one: string, many: string])[] = [
  ['crashes', 'crash', 'crashes'],
  ['pauses', 'pause', 'pauses'],
  ['drops', 'lost message', 'lost messages'],
  ['duplicates', 'message delivered twice', 'messages delivered twice'],
  ['cuts', 'cut link', 'cut links'],
];

/** Phrases such as "2 nodes", "1 request", "1 crash" and "no other fault", to be joined with commas. */
export function describeSearchBounds<P extends AnyProtocol>({
  config,
  bounds = [],
}: Pick<ProtocolExample<P>, 'config' | 'bounds'>): readonly string[] {
  const { size, requests, budget } = config;
  const allowed = faults
    .filter(([kind]) => budget[kind] > 0)
    .map(([kind, one, many]) => count(budget[kind], one, many));
  return [
    count(size, 'node', 'nodes'),
    count(requests.flat().length, 'request', 'requests'),
    ...allowed,
    allowed.length > 0 ? 'no other fault' : 'no faults',
    ...shelteredNodes(config),
    // Most protocols read no clock, so we only mention clock ticks if there are any.
    ...(budget.ticks > 0 ? limitText(budget.ticks, 'tick of a clock', 'ticks of clocks') : []),
    ...limitText(budget.fires, 'firing of a timer', 'firings of timers'),
    ...bounds,
  ];
}

function count(number: number, one: string, many: string): string {
  if (number === 0) return `no ${many}`;
  if (number === Infinity) return `any number of ${many}`;
  return formatCount(number, one, many);
}

/** The limit in words, or an empty list if there is no limit. */
const limitText = (number: number, one: string, many: string): readonly string[] =>
  number === Infinity ? [] : [count(number, one, many)];

/** Names the nodes that never fail, if others can. */
function shelteredNodes<P extends AnyProtocol>(config: RunConfig<P>): readonly string[] {
  const { sheltered = [], budget } = config;
  const names = sheltered.map((node) => nodeName(config, node));
  if (names.length === 0 || budget.crashes + budget.pauses === 0) return [];
  return [`${names.join(' and ')} never ${names.length === 1 ? 'fails' : 'fail'}`];
}
