import { formatList } from '#base/format-list.ts';
import { failed, ok, type Result } from '#base/result.ts';
import type { AnyProtocol, NodeId, RequestOf } from '#simulation/simulator/protocol.ts';
import { nodeName } from '#simulation/simulator/node-name.ts';
import type { FaultBudget, RunConfig } from '#simulation/simulator/world.ts';
import type { CatalogEntry, ProtocolExample, ExampleOptions } from './catalog-entry.ts';

/** The changes that a caller can make to a catalog entry's example cluster. */
export interface ExampleVariation<P extends AnyProtocol = AnyProtocol> {
  /** The name of the rule to disable, which must be a key of the entry's `brokenRules`. */
  readonly broken?: string | undefined;
  /** The cluster size, which must be one of the entry's `sizes`. */
  readonly size?: number | undefined;
  /** Overrides for some of the entry's `options`. */
  readonly options?: ExampleOptions | undefined;
  /** For each node, the requests that its client makes. */
  readonly requests?: readonly (readonly RequestOf<P>[])[] | undefined;
  /** How many times each kind of fault can happen. Unlisted kinds keep their defaults. */
  readonly budget?: { readonly [Kind in keyof FaultBudget]?: number | undefined } | undefined;
  /** Nodes that never crash or pause. */
  readonly sheltered?: readonly NodeId[] | undefined;
  /** Replacement names for the nodes, indexed by node ID. */
  readonly names?: readonly string[] | undefined;
}

/** `wanted` is the number of nodes that the variation asked for, and `known` is what the entry supports. */
export type VariationError =
  | { readonly kind: 'unknownRule'; readonly broken: string; readonly known: readonly string[] }
  | { readonly kind: 'unknownSize'; readonly wanted: number; readonly known: readonly number[] }
  /** There's no option with this name, or its value has the wrong type. */
  | { readonly kind: 'unknownOption'; readonly option: string; readonly known: ExampleOptions }
  /** The variation has requests or sheltered nodes beyond the cluster's size. `of` names the offending field. */
  | {
      readonly kind: 'tooManyNodes';
      readonly of: 'requests' | 'sheltered';
      readonly wanted: number;
      readonly size: number;
    };

/** Builds an entry's example cluster with the variation applied, or returns an error if the variation is invalid. */
export function buildExample<P extends AnyProtocol>(
  entry: CatalogEntry<P>,
  variation: ExampleVariation<P>,
): Result<ProtocolExample<P>, VariationError> {
  const error = findVariationError(entry, variation);
  if (error) return failed(error);
  const example = entry.example(variation.broken, variation.size, variation.options);
  const config = applyVariation(example.config, variation);
  const nodeCountError = findNodeCountError(config);
  return nodeCountError ? failed(nodeCountError) : ok({ ...example, config });
}

/**
 * Returns an error if the entry doesn't support the variation's rule, size or options. Hand-written puzzle games use
 * this check too.
 */
export function findVariationError(
  { brokenRules, sizes = [], options: defaultOptions = {} }: Pick<CatalogEntry, 'brokenRules' | 'sizes' | 'options'>,
  { broken, size, options = {} }: Pick<ExampleVariation, 'broken' | 'size' | 'options'>,
): VariationError | null {
  if (broken !== undefined && !Object.hasOwn(brokenRules, broken)) {
    return { kind: 'unknownRule', broken, known: Object.keys(brokenRules) };
  }
  if (size !== undefined && !sizes.includes(size)) return { kind: 'unknownSize', wanted: size, known: sizes };
  const invalidOptionName = Object.keys(options).find(
    (name) =>
      !Object.hasOwn(defaultOptions, name) || getValueType(defaultOptions[name]) !== getValueType(options[name]),
  );
  return invalidOptionName === undefined
    ? null
    : { kind: 'unknownOption', option: invalidOptionName, known: defaultOptions };
}

const getValueType = (value: unknown): string => (Array.isArray(value) ? 'list' : typeof value);

function applyVariation<P extends AnyProtocol>(
  config: RunConfig<P>,
  { requests, budget = {}, sheltered, names }: ExampleVariation<P>,
): RunConfig<P> {
  const budgetOverrides = Object.fromEntries(Object.entries(budget).filter(([, count]) => count !== undefined));
  return {
    ...config,
    budget: { ...config.budget, ...budgetOverrides },
    ...(requests && { requests }),
    ...(sheltered && { sheltered }),
    ...(names && { protocol: withNodeNames(config.protocol, names) }),
  };
}

function withNodeNames<P extends AnyProtocol>(protocol: P, names: readonly string[]): P {
  const getName = (self: NodeId, size: number): string => names[self] ?? nodeName({ protocol, size }, self);
  // A renamed node loses its mid-sentence form (such as "the shop"), so that sentences use its new name.
  const getNoun = (self: NodeId, size: number): string | undefined =>
    getName(self, size) === nodeName({ protocol, size }, self) ? protocol.labels.nodeNoun?.(self, size) : undefined;
  return { ...protocol, labels: { ...protocol.labels, node: getName, nodeNoun: getNoun } };
}

/** Returns an error if `requests` or `sheltered` refers to a node that the cluster doesn't have. */
function findNodeCountError({ size, requests, sheltered = [] }: RunConfig<AnyProtocol>): VariationError | null {
  if (requests.length > size) return { kind: 'tooManyNodes', of: 'requests', wanted: requests.length, size };
  const maxShelteredNode = Math.max(-1, ...sheltered);
  return maxShelteredNode < size ? null : { kind: 'tooManyNodes', of: 'sheltered', wanted: maxShelteredNode + 1, size };
}

/** Describes the error in a sentence without its full stop. */
export function describeVariationError(error: VariationError): string {
  switch (error.kind) {
    case 'unknownRule':
      return `there is no rule ${error.broken}; ${describeChoices(error.known)}`;
    case 'unknownSize':
      return `the cluster size must be ${formatList(
        error.known.toSorted((a, b) => a - b),
        'or',
      )}, not ${error.wanted}`;
    case 'unknownOption':
      return `there is no option ${error.option} of this kind; ${describeChoices(
        Object.entries(error.known).map(([name, value]) => `${name} (${JSON.stringify(value)})`),
      )}`;
    case 'tooManyNodes':
      return `${error.of} for ${error.wanted} nodes; the cluster has ${error.size}`;
  }
}

const describeChoices = (choices: readonly string[]): string =>
  choices.length === 0 ? 'there are none' : `there are ${choices.join(', ')}`;

/** Returns the name of the variation's field that caused the error. */
export const getVariationErrorField = (error: VariationError): string =>
  error.kind === 'tooManyNodes'
    ? error.of
    : ({ unknownRule: 'broken', unknownSize: 'size', unknownOption: 'options' } as const)[error.kind];
