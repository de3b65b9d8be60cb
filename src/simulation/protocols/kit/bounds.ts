/**
 * Describes an example's search bounds. A proof only holds within these bounds, so any screen that says something can't
 * happen must show them too.
 */
import { formatCount } from '#base/plural.ts';
import type { AnyProtocol } from '#simulation/simulator/protocol.ts';
import { nodeName } from '#simulation/simulator/node-name.ts';
import type { FaultBudget, RunConfig } from '#simulation/simulator/world.ts';
import type { ProtocolExample } from './catalog-entry.ts';

const faultNouns: readonly (readonly [kind: keyof FaultBudget, singular: string, plural: string])[] = [
  ['crashes', 'crash', 'crashes'],
  ['pauses', 'pause', 'pauses'],
  ['drops', 'lost message', 'lost messages'],
  ['duplicates', 'message delivered twice', 'messages delivered twice'],
  ['cuts', 'cut link', 'cut links'],
];

/** Returns phrases such as "2 nodes", "1 request", "1 crash" and "no other fault", to be joined with commas. */
export function describeSearchBounds<P extends AnyProtocol>({
  config,
  bounds = [],
}: Pick<ProtocolExample<P>, 'config' | 'bounds'>): readonly string[] {
  const { size, requests, budget } = config;
  const faultPhrases = faultNouns
    .filter(([kind]) => budget[kind] > 0)
    .map(([kind, singular, plural]) => formatQuantity(budget[kind], singular, plural));
  return [
    formatQuantity(size, 'node', 'nodes'),
    formatQuantity(requests.flat().length, 'request', 'requests'),
    ...faultPhrases,
    faultPhrases.length > 0 ? 'no other fault' : 'no faults',
    ...describeShelteredNodes(config),
    // Most protocols never read a clock, so only mention clock ticks if the budget allows some.
    ...(budget.ticks > 0 ? describeLimit(budget.ticks, 'tick of a clock', 'ticks of clocks') : []),
    ...describeLimit(budget.fires, 'firing of a timer', 'firings of timers'),
    ...bounds,
  ];
}

function formatQuantity(quantity: number, singular: string, plural: string): string {
  if (quantity === 0) return `no ${plural}`;
  if (quantity === Infinity) return `any number of ${plural}`;
  return formatCount(quantity, singular, plural);
}

/** Returns one phrase for the limit, or an empty list if there's no limit. */
const describeLimit = (quantity: number, singular: string, plural: string): readonly string[] =>
  quantity === Infinity ? [] : [formatQuantity(quantity, singular, plural)];

/**
 * Names the nodes that never fail. Returns an empty list if there are none, or if no node can crash or pause anyway.
 */
function describeShelteredNodes<P extends AnyProtocol>(config: RunConfig<P>): readonly string[] {
  const { sheltered = [], budget } = config;
  const names = sheltered.map((node) => nodeName(config, node));
  if (names.length === 0 || budget.crashes + budget.pauses === 0) return [];
  return [`${names.join(' and ')} never ${names.length === 1 ? 'fails' : 'fail'}`];
}
