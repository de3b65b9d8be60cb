/** What a timeline shows of each protocol: whether Raft can commit, who holds a lock, or what each node holds. */
import { formatList } from '#base/format-list.ts';
import type { NodeSummary } from '#simulation/simulator/node-summary.ts';
import type { AnyProtocol, NodeId } from '#simulation/simulator/protocol.ts';
import { isLinkCut, type World } from '#simulation/simulator/world.ts';
import { findFactValue, getNodeRole, getNodeSummary } from '#simulation/lab/guides/guide.ts';
import type { LabConfig } from '../lab-config.ts';
import { formatNodeState } from '../lab-text.ts';

type AnyWorld = World<AnyProtocol>;

export interface LaneState {
  /** As short as it fits into a bar. */
  readonly label: string;
  /** Such as "B holds x". Two runs agree where this is the same. */
  readonly clause: string;
  readonly tone: 'good' | 'bad' | 'held' | 'empty';
}

export interface LaneDefinition {
  /** The name of its node, or `''` if it is about the whole cluster. */
  readonly name: string;
  readonly getState: (world: AnyWorld) => LaneState;
}

export interface TimelineTopic {
  /** What the timelines show, such as "What each replica holds". */
  readonly title: string;
  readonly lanes: readonly LaneDefinition[];
  /** What the time with the tone `bad` is called in a table and in a sentence, if it is worth adding up. */
  readonly badTime?: { readonly name: string; readonly subject: string };
}

const locks: readonly string[] = ['lease-lock', 'etcd-lease', 'zookeeper', 'kubernetes-lease'];

/** What a node is called within a sentence, such as "the shop". */
export const getNodeNoun = ({ config, names }: LabConfig, node: NodeId): string =>
  config.protocol.labels.nodeNoun?.(node, config.size) ?? names[node] ?? '';

export function getTimelineTopic(setUp: LabConfig): TimelineTopic {
  const { entry, guide, order, clients, names } = setUp;
  if (entry.id === 'raft') {
    return {
      title: 'When the cluster can commit',
      lanes: [{ name: '', getState: (world) => commitState(setUp, world) }],
      badTime: { name: 'Unable to commit a write', subject: 'The time spent unable to commit a write' },
    };
  }
  if (locks.includes(entry.id)) {
    return {
      title: 'Which nodes believe they’re in charge',
      lanes: [{ name: '', getState: (world) => chargeState(setUp, world) }],
      badTime: { name: 'More than one node in charge', subject: 'The time with more than one node in charge' },
    };
  }
  const isReplicated = guide.picture === 'replicas' || guide.picture === 'logs';
  const nodes = isReplicated ? order.filter((node) => !clients.includes(node)) : order;
  return {
    title: guide.picture === 'leases' ? 'What each node believes' : 'What each node holds',
    lanes: nodes.map((node) => ({ name: names[node] ?? '', getState: (world) => nodeState(setUp, world, node) })),
  };
}

/** The running nodes that believe they are in charge. */
export const findNodesInCharge = ({ order, config }: LabConfig, world: AnyWorld): readonly NodeId[] =>
  order.filter((node) => world.nodes[node]?.status !== 'down' && getNodeSummary(config, world, node).isInCharge);

/** A leader can commit if it reaches a majority that has not moved on to a later term. */
function commitState(setUp: LabConfig, world: AnyWorld): LaneState {
  const { order, clients, names, settings } = setUp;
  const servers = order.filter((node) => !clients.includes(node));
  const needed = settings.broken === 'quorumIsHalf' ? servers.length / 2 : (servers.length + 1) / 2;
  const isUp = (node: NodeId): boolean => world.nodes[node]?.status === 'up';
  const termOf = (node: NodeId): number => world.nodes[node]?.durable.currentTerm;
  const follows = (node: NodeId, leader: NodeId): boolean =>
    isUp(node) && !isLinkCut(world, node, leader) && termOf(node) <= termOf(leader);
  const able = findNodesInCharge(setUp, world).filter(
    (leader) => isUp(leader) && servers.filter((node) => follows(node, leader)).length >= needed,
  );
  if (able.length === 0) return { label: 'can’t commit', clause: 'the cluster can’t commit', tone: 'bad' };
  const reached = able.find(
    (leader) => clients.length === 0 || clients.some((node) => !isLinkCut(world, node, leader)),
  );
  return reached === undefined
    ? { label: 'no client reaches it', clause: 'no client can reach the majority’s leader', tone: 'bad' }
    : { label: `${names[reached]} can commit`, clause: 'the cluster can commit', tone: 'good' };
}

function chargeState(setUp: LabConfig, world: AnyWorld): LaneState {
  const holders = findNodesInCharge(setUp, world).map((node) => setUp.names[node] ?? '');
  if (holders.length === 0) return { label: 'nobody', clause: 'nobody is in charge', tone: 'empty' };
  const label = formatList(holders);
  return holders.length === 1
    ? { label, clause: `${label} is in charge`, tone: 'held' }
    : { label, clause: `${label} each believe they’re in charge`, tone: 'bad' };
}

function nodeState(setUp: LabConfig, world: AnyWorld, node: NodeId): LaneState {
  const { config, guide, names } = setUp;
  const name = getNodeNoun(setUp, node);
  const state = world.nodes[node];
  if (state === undefined || state.status === 'down') return { label: 'down', clause: `${name} is down`, tone: 'bad' };
  const summary = getNodeSummary(config, world, node);
  if (guide.picture === 'leases') {
    return shown(name, guide.bars?.label?.(state, node, names) ?? getNodeRole(config, world, node) ?? '');
  }
  if (guide.picture === 'holdings') return shown(name, formatNodeState(summary.row ? { row: summary.row } : summary));
  const heading = guide.columns?.state;
  const value = findFactValue(summary, heading ? 'state' : 'value') ?? cellsText(summary);
  if (value === '' || value === 'nothing') return { label: 'nothing', clause: `${name} holds nothing`, tone: 'empty' };
  return {
    label: value,
    clause: heading ? `${name} shows “${heading} ${value}”` : `${name} holds ${value}`,
    tone: 'held',
  };
}

const shown = (name: string, label: string): LaneState =>
  label === ''
    ? { label: 'nothing', clause: `${name} shows nothing`, tone: 'empty' }
    : { label, clause: `${name} shows “${label}”`, tone: 'held' };

const cellsText = ({ row }: NodeSummary): string =>
  (row?.cells ?? []).flatMap(({ text, mark }) => (mark === 'removed' ? [] : [text])).join(', ');
