/** What the lab must know to explain a protocol: which picture suits it, and which messages are routine. */
import type { ExampleOptions } from '#simulation/protocols/kit/catalog-entry.ts';
import type { FactColumn, NodeSummary } from '#simulation/simulator/node-summary.ts';
import type { AnyProtocol, MessageKind, NodeId } from '#simulation/simulator/protocol.ts';
import type { NodeState, Packet, RunConfig, World } from '#simulation/simulator/world.ts';

/** Each kind has a shape of its own. Routine messages, such as heartbeats, get no label and stay out of the diagram. */
export type MessageDisplayKind = MessageKind | 'routine';

export interface LabGuide<P extends AnyProtocol = AnyProtocol> {
  readonly picture: 'logs' | 'replicas' | 'leases' | 'holdings';
  /** What the lab says before anything has happened. It has to stay true when a rule is switched off. */
  readonly about?: string;
  /** What each option does that can be switched on. */
  readonly switches?: Readonly<Record<string, string>>;
  /**
   * All that each option, and `size`, has an effect on. A comparison gives it as the reason why changing that setting made no
   * difference, so it has to be true of every run.
   */
  readonly effects?: Readonly<Record<string, string>>;
  /**
   * By the `kind` of the message. One that is not listed has the protocol's own kind. `sync` is data if it would change the disk of its
   * receiver, and routine otherwise.
   */
  readonly kinds?: Readonly<
    Record<string, MessageDisplayKind | 'sync' | ((packet: Packet<P>, receiver: NodeState<P>) => MessageDisplayKind)>
  >;
  /** Replaces the protocol's own labels, which can't change because courses quote them. */
  readonly messageLabels?: Readonly<Record<string, string>>;
  /** For a deadline that a node reads from its clock, and that therefore has no timer: how many ticks are left of how many. */
  readonly deadline?: (
    node: NodeState<P>,
    options: ExampleOptions,
  ) => { readonly name: string; readonly left: number; readonly of: number } | null;
  /** What the diagram says about a change, if the protocol's own label repeats all that the node holds. */
  readonly change?: P['labels']['change'];
  /** In the picture of replicas: the headings of the facts that are compared, in their order before the row. */
  readonly columns?: Readonly<Partial<Record<FactColumn, string>>>;
  /** In the picture of leases: how much time it shows, and what a node's bar says, if not its role. */
  readonly bars?: {
    readonly span: number;
    readonly label?: (node: NodeState<P>, self: NodeId, names: readonly string[]) => string | null | undefined;
  };
  /** The term that gives a node its colour, the words below it, and what it knows about the others. */
  readonly standing?: (world: World<P>, self: NodeId, summary: NodeSummary) => LeadershipStatus | null;
  /** Further numbers by which two runs are compared. */
  readonly measures?: Readonly<Record<string, (world: World<P>) => number>>;
}

export interface LeadershipStatus {
  readonly term: number;
  /** What it is doing to become the leader, such as "2/3 votes". */
  readonly news: string | null;
  /** At a leader: for each server, up to which index its log is known to match, and which entry it gets next. */
  readonly followers?: readonly { readonly node: NodeId; readonly match: number; readonly next: number }[];
}

export function classifyMessage(
  { guide, config }: { readonly guide: LabGuide; readonly config: RunConfig<AnyProtocol> },
  { nodes }: World<AnyProtocol>,
  packet: Packet<AnyProtocol>,
): MessageDisplayKind {
  const { from, to, message } = packet;
  const kind = guide.kinds?.[String(message.kind)] ?? config.protocol.labels.messageKind?.(message) ?? 'data';
  const receiver = nodes[to] as NodeState<AnyProtocol>;
  if (kind !== 'sync') return typeof kind === 'function' ? kind(packet, receiver) : kind;
  const context = { self: to, size: config.size, clock: receiver.clock };
  const memory = receiver.volatile ?? config.protocol.boot(receiver.durable, context).volatile;
  const { durable } = config.protocol.step(receiver.durable, memory, { kind: 'message', from, message }, context);
  return durable === receiver.durable || JSON.stringify(durable) === JSON.stringify(receiver.durable)
    ? 'routine'
    : 'data';
}

export function getMessageLabel(
  { guide, config }: { readonly guide: LabGuide; readonly config: RunConfig<AnyProtocol> },
  message: Packet<AnyProtocol>['message'],
): string {
  const { brief } = config.protocol.labels.describeMessage(message);
  return guide.messageLabels?.[brief] ?? brief;
}

const summaries = new WeakMap<object, NodeSummary>();

/** A node's state never changes, so it is summed up only once, however often it is drawn. */
export function getNodeSummary(
  { protocol }: RunConfig<AnyProtocol>,
  { nodes }: World<AnyProtocol>,
  self: NodeId,
): NodeSummary {
  const node = nodes[self] as NodeState<AnyProtocol>;
  const summary = summaries.get(node) ?? protocol.labels.summary(node.durable, node.volatile, self, node.clock);
  summaries.set(node, summary);
  return summary;
}

export const getLeadershipStatus = (
  { guide, config }: { readonly guide: LabGuide; readonly config: RunConfig<AnyProtocol> },
  world: World<AnyProtocol>,
  self: NodeId,
): LeadershipStatus | null => guide.standing?.(world, self, getNodeSummary(config, world, self)) ?? null;

export const findFactValue = ({ facts }: NodeSummary, column: FactColumn): string | undefined =>
  facts?.find((fact) => fact.column === column)?.value;

export function getNodeRole(
  { protocol }: RunConfig<AnyProtocol>,
  { nodes }: World<AnyProtocol>,
  self: NodeId,
): string | null {
  const { status, durable, volatile } = nodes[self] as NodeState<AnyProtocol>;
  return status === 'down' ? null : protocol.labels.role(durable, volatile, self);
}
