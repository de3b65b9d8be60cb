import { failed, ok, type Result } from '#base/result.ts';
import type { AnyProtocol, NodeId, RequestOf } from '#simulation/simulator/protocol.ts';
import { nodeName } from '#simulation/simulator/node-name.ts';
import type { FaultBudget, RunConfig } from '#simulation/simulator/world.ts';
import type { CatalogEntry, ProtocolExample, ExampleOptions } from './catalog-entry.ts';

/** How a caller can change the example cluster of a catalog entry. */
export interface ExampleVariation<P extends AnyProtocol = AnyProtocol> {
  /** The flag of the rule to switch off. */
  readonly broken?: string | undefined;
  /** The number of nodes, which must be one of the entry's `sizes`. */
  readonly size?: number | undefined;
  /** Some of the entry's `options`. */
  readonly options?: ExampleOptions | undefined;
  /** For each node, the requests of its client. */
  readonly requests?: readonly (readonly RequestOf<P>[])[] | undefined;
  /** How often each kind of fault may happen. Kinds that are not listed keep their default. */
  readonly budget?: { readonly [Kind in keyof FaultBudget]?: number | undefined } | undefined;
  /** Nodes that never crash or pause. */
  readonly sheltered?: readonly NodeId[] | undefined;
  /** Names that replace those of the nodes, in order. */
  readonly names?: readonly string[] | undefined;
}

export type VariationError =
  | { readonly kind: 'unknownRule'; readonly broken: string; readonly known: readonly string[] }
  | { readonly kind: 'unknownSize'; readonly wanted: number; readonly known: readonly number[] }
  /** There is no option with this name, or its value has the wrong type. */
  | { readonly kind: 'unknownOption'; readonly option: string; readonly known: ExampleOptions }
  /** The variation names requests or sheltered nodes beyond the size of the cluster. */
  | {
      readonly kind: 'tooManyNodes';
      readonly of: 'requests' | 'sheltered';
      readonly wanted: number;
      readonly size: number;
    };

/** The example cluster of an entry with a variation applied. */
export function buildExample<P extends AnyProtocol>(
  entry: CatalogEntry<P>,
  variation: ExampleVariation<P>,
): Result<ProtocolExample<P>, VariationError> {
  const error = findVariationError(entry, variation);
  if (error) return failed(error);
  const example = entry.example(variation.broken, variation.size, variation.options);
  const config = variedConfig(example.config, variation);
  const tooManyNodes = nodeCountError(config);
  return tooManyNodes ? failed(tooManyNodes) : ok({ ...example, config });
}

/**
 * Checks whether an entry supports the rule, size and options of a variation. Puzzle games that are written by hand
 * use this check too.
 */
export function findVariationError(
  { brokenRules, sizes = [], options: known = {} }: Pick<CatalogEntry, 'brokenRules' | 'sizes' | 'options'>,
  { broken, size, options = {} }: Pick<ExampleVariation, 'broken' | 'size' | 'options'>,
): VariationError | null {
  if (broken !== undefined && !Object.hasOwn(brokenRules, broken)) {
    return { kind: 'unknownRule', broken, known: Object.keys(brokenRules) };
  }
  if (size !== undefined && !sizes.includes(size)) return { kind: 'unknownSize', wanted: size, known: sizes };
  const option = Object.keys(options).find(
    (name) => !Object.hasOwn(known, name) || shapeOf(known[name]) !== shapeOf(options[name]),
  );
  return option === undefined ? null : { kind: 'unknownOption', option, known };
}

const shapeOf = (value: unknown): string => (Array.isArray(value) ? 'list' : typeof value);

function variedConfig<P extends AnyProtocol>(
  config: RunConfig<P>,
  { requests, budget = {}, sheltered, names }: ExampleVariation<P>,
): RunConfig<P> {
  const given = Object.fromEntries(Object.entries(budget).filter(([, count]) => count !== undefined));
  return {
    ...config,
    budget: { ...config.budget, ...given },
    ...(requests && { requests }),
    ...(sheltered && { sheltered }),
    ...(names && { protocol: withNodeNames(config.protocol, names) }),
  };
}

function withNodeNames<P extends AnyProtocol>(protocol: P, names: readonly string[]): P {
  const node = (self: NodeId, size: number): string => names[self] ?? nodeName({ protocol, size }, self);
  const nodeNoun = (self: NodeId, size: number): string | undefined =>
    node(self, size) === nodeName({ protocol, size }, self) ? protocol.labels.nodeNoun?.(self, size) : undefined;
  return { ...protocol, labels: { ...protocol.labels, node, nodeNoun } };
}

function nodeCountError({ size, requests, sheltered = [] }: RunConfig<AnyProtocol>): VariationError | null {
  if (requests.length > size) return { kind: 'tooManyNodes', of: 'requests', wanted: requests.length, size };
  const last = Math.max(-1, ...sheltered);
  return last < size ? null : { kind: 'tooManyNodes', of: 'sheltered', wanted: last + 1, size };
}

/** Describes the error in a sentence without its full stop. */
export function describeVariationError(error: VariationError): string {
  switch (error.kind) {
    case 'unknownRule':
      return `there is no rule ${error.broken}; ${among(error.known)}`;
    case 'unknownSize':
      return `there is no cluster of ${error.wanted}; ${among(error.known)}`;
    case 'unknownOption':
      return `there is no option ${error.option} of this kind; ${among(
        Object.entries(error.known).map(([name, value]) => `${name} (${JSON.stringify(value)})`),
      )}`;
    case 'tooManyNodes':
      return `${error.of} for ${error.wanted} nodes; the cluster has ${error.size}`;
  }
}

const among = (known: readonly (string | number)[]): string =>
  known.length === 0 ? 'there are none' : `there are ${known.join(', ')}`;

/** The field of the variation that the error is in. */
export const variationErrorPath = (error: VariationError): string =>
  error.kind === 'tooManyNodes'
    ? error.of
    : ({ unknownRule: 'broken', unknownSize: 'size', unknownOption: 'options' } as const)[error.kind];
