/**
 * A lab guide tells the lab how to present a protocol, such as which picture suits it and which messages are routine.
 */
import { isDeepEqual } from '#base/deep-equal.ts';
import type { ExampleOptions } from '#simulation/protocols/kit/catalog-entry.ts';
import type { FactColumn, NodeSummary } from '#simulation/simulator/node-summary.ts';
import type { AnyProtocol, MessageKind, NodeId } from '#simulation/simulator/protocol.ts';
import type { NodeState, Packet, RunConfig, World } from '#simulation/simulator/world.ts';

/**
 * Each kind is drawn with its own shape. Routine messages, such as heartbeats, have no label and aren't in the diagram.
 */
export type MessageDisplayKind = MessageKind | 'routine';

export interface LabGuide<P extends AnyProtocol = AnyProtocol> {
  /**
   * How the lab draws the nodes' state:
   * - `logs`: a grid of their log entries.
   * - `replicas`: a table that compares their values.
   * - `leases`: their beliefs, as bars on a time axis.
   * - `holdings`: each node's own state.
   */
  readonly picture: 'logs' | 'replicas' | 'leases' | 'holdings';
  /** The introduction shown before anything has happened. It has to stay true when a rule is broken. */
  readonly about?: string;
  /** Explains each on/off option, by option name. */
  readonly switches?: Readonly<Record<string, string>>;
  /**
   * For each option, and for `size`, a sentence that covers everything it affects. A comparison uses it to explain why
   * changing that setting made no difference, so it has to be true of every run.
   */
  readonly effects?: Readonly<Record<string, string>>;
  /**
   * How to display each message, by its `kind`. Unlisted messages use the protocol's own classification. A `sync`
   * message counts as `data` if it would change the receiver's durable state, and as `routine` otherwise.
   */
  readonly kinds?: Readonly<
    Record<string, MessageDisplayKind | 'sync' | ((packet: Packet<P>, receiver: NodeState<P>) => MessageDisplayKind)>
  >;
  /**
   * Maps the protocol's own short labels to the lab's replacements. The originals can't change, because courses quote
   * them.
   */
  readonly messageLabels?: Readonly<Record<string, string>>;
  /**
   * Describes a deadline that a node checks against its clock, and which therefore has no timer. `left` is the number
   * of ticks remaining, and `of` is the total.
   */
  readonly deadline?: (
    node: NodeState<P>,
    options: ExampleOptions,
  ) => { readonly name: string; readonly left: number; readonly of: number } | null;
  /**
   * Overrides the diagram's label for a state change, where the protocol's own label would repeat the node's whole
   * state.
   */
  readonly change?: P['labels']['change'];
  /**
   * For the `replicas` picture: the column headings of the facts to compare, in order. They come before the node's row.
   */
  readonly columns?: Readonly<Partial<Record<FactColumn, string>>>;
  /** For the `replicas` picture: a column after those, for state that isn't one of the node's facts. */
  readonly extraColumn?: { readonly heading: string; readonly getValue: (node: NodeState<P>) => string | undefined };
  /**
   * For the `leases` picture: how much virtual time it shows, and the label of a node's bar. If `label` returns
   * `undefined`, the node's role is used, and if it returns `null`, there's no bar.
   */
  readonly bars?: {
    readonly span: number;
    readonly label?: (node: NodeState<P>, self: NodeId, names: readonly string[]) => string | null | undefined;
  };
  /**
   * Returns a node's term (which decides its colour), the text shown below it, and what it knows about its followers.
   */
  readonly getLeadershipStatus?: (world: World<P>, self: NodeId, summary: NodeSummary) => LeadershipStatus | null;
  /** Extra metrics for comparing two runs, by name. */
  readonly measures?: Readonly<Record<string, (world: World<P>) => number>>;
}

export interface LeadershipStatus {
  readonly term: number;
  /** The node's progress towards becoming leader, such as "2/3 votes". */
  readonly electionProgress: string | null;
  /** Only set for a leader: the highest log index known to match on each follower, and the next entry to send it. */
  readonly followers?: readonly { readonly node: NodeId; readonly match: number; readonly next: number }[];
}

/**
 * Returns how to display a message. The guide's `kinds` take priority over the protocol's classification, and the
 * default is `data`.
 */
export function classifyMessage(
  { guide, config }: { readonly guide: LabGuide; readonly config: RunConfig<AnyProtocol> },
  { nodes }: World<AnyProtocol>,
  packet: Packet<AnyProtocol>,
): MessageDisplayKind {
  const { from, to, message } = packet;
  const kind = guide.kinds?.[String(message.kind)] ?? config.protocol.labels.messageKind?.(message) ?? 'data';
  const receiver = nodes[to] as NodeState<AnyProtocol>;
  if (kind !== 'sync') return typeof kind === 'function' ? kind(packet, receiver) : kind;
  // Simulate delivering the message, to see whether it would change the receiver's durable state.
  const context = { self: to, size: config.size, clock: receiver.clock };
  const volatileState = receiver.volatile ?? config.protocol.boot(receiver.durable, context).volatile;
  const { durable } = config.protocol.step(
    receiver.durable,
    volatileState,
    { kind: 'message', from, message },
    context,
  );
  return isDeepEqual(durable, receiver.durable) ? 'routine' : 'data';
}

export function getMessageLabel(
  { guide, config }: { readonly guide: LabGuide; readonly config: RunConfig<AnyProtocol> },
  message: Packet<AnyProtocol>['message'],
): string {
  const { brief } = config.protocol.labels.describeMessage(message);
  return guide.messageLabels?.[brief] ?? brief;
}

const summaryCache = new WeakMap<object, NodeSummary>();

/** Node states are immutable, so each one is only summarised once, however often it's drawn. */
export function getNodeSummary(
  { protocol }: RunConfig<AnyProtocol>,
  { nodes }: World<AnyProtocol>,
  self: NodeId,
): NodeSummary {
  const node = nodes[self] as NodeState<AnyProtocol>;
  const summary = summaryCache.get(node) ?? protocol.labels.summary(node.durable, node.volatile, self, node.clock);
  summaryCache.set(node, summary);
  return summary;
}

export const getLeadershipStatus = (
  { guide, config }: { readonly guide: LabGuide; readonly config: RunConfig<AnyProtocol> },
  world: World<AnyProtocol>,
  self: NodeId,
): LeadershipStatus | null => guide.getLeadershipStatus?.(world, self, getNodeSummary(config, world, self)) ?? null;

export const findFactValue = ({ facts }: NodeSummary, column: FactColumn): string | undefined =>
  facts?.find((fact) => fact.column === column)?.value;

/** Returns `null` if the node is down or has no role. */
export function getNodeRole(
  { protocol }: RunConfig<AnyProtocol>,
  { nodes }: World<AnyProtocol>,
  self: NodeId,
): string | null {
  const { status, durable, volatile } = nodes[self] as NodeState<AnyProtocol>;
  return status === 'down' ? null : protocol.labels.role(durable, volatile, self);
}
