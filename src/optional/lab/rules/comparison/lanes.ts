/** Defines each protocol's timeline lanes: whether Raft can commit, which node holds a lock, or each node's data. */
import { formatList } from '#base/format-list.ts';
import type { NodeSummary } from '#simulation/simulator/node-summary.ts';
import type { AnyProtocol, NodeId } from '#simulation/simulator/protocol.ts';
import { isLinkCut, type World } from '#simulation/simulator/world.ts';
import { findFactValue, getNodeRole, getNodeSummary } from '#optional/lab/rules/guides/guide.ts';
import type { LabConfig } from '../lab-config.ts';
import { formatNodeState } from '../lab-text.ts';

type AnyWorld = World<AnyProtocol>;

export interface LaneState {
  /** A label that's short enough to fit in a bar. */
  readonly label: string;
  /** Such as "B holds x". Two runs agree wherever their clauses are equal. */
  readonly clause: string;
  /** `held` is a neutral state with something to show, such as a stored value or a single lock holder. */
  readonly tone: 'good' | 'bad' | 'held' | 'empty';
}

export interface LaneDefinition {
  /** The name of the lane's node, or `''` if the lane represents the whole cluster. */
  readonly name: string;
  readonly getState: (world: AnyWorld) => LaneState;
}

export interface TimelineTopic {
  /** The heading of the timelines, such as "What each node holds". */
  readonly title: string;
  readonly lanes: readonly LaneDefinition[];
  /** Present if the total time in a `bad` state is worth reporting. Tables use `name`, and sentences use `subject`. */
  readonly badTime?: { readonly name: string; readonly subject: string };
}

const lockProtocolIds: readonly string[] = ['lease-lock', 'etcd-lease', 'zookeeper', 'kubernetes-lease'];

/** Returns a node's name as it appears mid-sentence, such as "the shop". */
export const getNodeNoun = ({ config, names }: LabConfig, node: NodeId): string =>
  config.protocol.labels.nodeNoun?.(node, config.size) ?? names[node] ?? '';

/**
 * Chooses what the timelines show. Raft and the lock protocols get one lane for the whole cluster, and the others get
 * one per node.
 */
export function getTimelineTopic(labConfig: LabConfig): TimelineTopic {
  const { entry, guide, order, clients, names } = labConfig;
  if (entry.id === 'raft') {
    return {
      title: 'When the cluster can commit',
      lanes: [{ name: '', getState: (world) => getCommitState(labConfig, world) }],
      badTime: { name: 'Unable to commit a write', subject: 'The time spent unable to commit a write' },
    };
  }
  if (lockProtocolIds.includes(entry.id)) {
    return {
      title: 'Which nodes believe they’re in charge',
      lanes: [{ name: '', getState: (world) => getInChargeState(labConfig, world) }],
      badTime: { name: 'More than one node in charge', subject: 'The time with more than one node in charge' },
    };
  }
  const isReplicated = guide.picture === 'replicas' || guide.picture === 'logs';
  const nodes = isReplicated ? order.filter((node) => !clients.includes(node)) : order;
  return {
    title: guide.picture === 'leases' ? 'What each node believes' : 'What each node holds',
    lanes: nodes.map((node) => ({
      name: names[node] ?? '',
      getState: (world) => getNodeLaneState(labConfig, world, node),
    })),
  };
}

/** Returns the nodes that believe they're in charge, including paused nodes but not those that are down. */
export const findNodesInCharge = ({ order, config }: LabConfig, world: AnyWorld): readonly NodeId[] =>
  order.filter((node) => world.nodes[node]?.status !== 'down' && getNodeSummary(config, world, node).isInCharge);

/**
 * The state is good if a running leader can reach a quorum that hasn't moved on to a later term, and a client (if there
 * are any) can reach that leader.
 */
function getCommitState(labConfig: LabConfig, world: AnyWorld): LaneState {
  const { order, clients, names, settings } = labConfig;
  const servers = order.filter((node) => !clients.includes(node));
  // This can be fractional: 2.5 means that 3 servers are needed.
  const quorumSize = settings.broken === 'quorumIsHalf' ? servers.length / 2 : (servers.length + 1) / 2;
  const isUp = (node: NodeId): boolean => world.nodes[node]?.status === 'up';
  const termOf = (node: NodeId): number => world.nodes[node]?.durable.currentTerm;
  const canFollow = (node: NodeId, leader: NodeId): boolean =>
    isUp(node) && !isLinkCut(world, node, leader) && termOf(node) <= termOf(leader);
  const leadersWithQuorum = findNodesInCharge(labConfig, world).filter(
    (leader) => isUp(leader) && servers.filter((node) => canFollow(node, leader)).length >= quorumSize,
  );
  if (leadersWithQuorum.length === 0) return { label: 'can’t commit', clause: 'the cluster can’t commit', tone: 'bad' };
  const reachableLeader = leadersWithQuorum.find(
    (leader) => clients.length === 0 || clients.some((node) => !isLinkCut(world, node, leader)),
  );
  return reachableLeader === undefined
    ? { label: 'no client reaches it', clause: 'no client can reach the majority’s leader', tone: 'bad' }
    : { label: `${names[reachableLeader]} can commit`, clause: 'the cluster can commit', tone: 'good' };
}

function getInChargeState(labConfig: LabConfig, world: AnyWorld): LaneState {
  const holders = findNodesInCharge(labConfig, world).map((node) => labConfig.names[node] ?? '');
  if (holders.length === 0) return { label: 'nobody', clause: 'nobody is in charge', tone: 'empty' };
  const label = formatList(holders);
  return holders.length === 1
    ? { label, clause: `${label} is in charge`, tone: 'held' }
    : { label, clause: `${label} each believe they’re in charge`, tone: 'bad' };
}

/**
 * Describes a node by the detail that the guide's picture focuses on: its belief, its whole state or its stored value.
 */
function getNodeLaneState(labConfig: LabConfig, world: AnyWorld, node: NodeId): LaneState {
  const { config, guide, names } = labConfig;
  const name = getNodeNoun(labConfig, node);
  const state = world.nodes[node];
  if (state === undefined || state.status === 'down') return { label: 'down', clause: `${name} is down`, tone: 'bad' };
  const summary = getNodeSummary(config, world, node);
  if (guide.picture === 'leases') {
    return toLabelledState(name, guide.bars?.label?.(state, node, names) ?? getNodeRole(config, world, node) ?? '');
  }
  if (guide.picture === 'holdings') {
    return toLabelledState(name, formatNodeState(summary.row ? { row: summary.row } : summary));
  }
  const heading = guide.columns?.state;
  const value = findFactValue(summary, heading ? 'state' : 'value') ?? formatCells(summary);
  if (value === '' || value === 'nothing') return { label: 'nothing', clause: `${name} holds nothing`, tone: 'empty' };
  return {
    label: value,
    clause: heading ? `${name} shows “${heading} ${value}”` : `${name} holds ${value}`,
    tone: 'held',
  };
}

const toLabelledState = (name: string, label: string): LaneState =>
  label === ''
    ? { label: 'nothing', clause: `${name} shows nothing`, tone: 'empty' }
    : { label, clause: `${name} shows “${label}”`, tone: 'held' };

const formatCells = ({ row }: NodeSummary): string =>
  (row?.cells ?? []).flatMap(({ text, mark }) => (mark === 'removed' ? [] : [text])).join(', ');
