/** What each step of a Redis run draws on the timeline. */
import { formatList } from '#base/format-list.ts';
import {
  ACKNOWLEDGED,
  failureLabels,
  findIndices,
  mark,
  message,
  NETWORK_CHANGE,
  note,
  partition,
  replicationEvents,
  when,
  type StepEvent,
  type Transition,
} from '#simulation/design/step-events.ts';
import { zoneLossEvents } from '#simulation/design/zones.ts';
import type { Move } from './moves.ts';
import type { Config } from './settings.ts';
import {
  EMPTY,
  findLinkedReplicas,
  findMaster,
  countWaitAcks,
  WITH_WRITE,
  type DataVersion,
  type Machine,
  type State,
} from './state.ts';
import { machineName } from './describe-run.ts';

type NodeStep = Transition<State, Extract<Move, { node: number }>>;

const IGNORES = 'ignores the count';

const machineIn = ({ machines }: State, node: number): Machine => machines[node] as Machine;

const newestOn = ({ memory, disk }: Machine): number => Math.max(memory, disk);

const valueOf = (data: DataVersion): string => (data === EMPTY ? 'no data' : `x = ${data}`);

export function buildRedisEvents(
  config: Config,
  { before, move, after }: Transition<State, Move>,
): readonly StepEvent[] {
  if ('nodes' in move) {
    if (move.kind === 'cut') return [partition(formatList(move.nodes.map((node) => machineName(config, node))))];
    const isAlone = before.machines.every(({ side }) => side !== 'main');
    return [NETWORK_CHANGE, ...when(isAlone, mark('action', move.nodes, 'is reachable again'))];
  }
  if ('node' in move) return nodeEvents(config, { before, move, after });
  return [
    ...zoneLossEvents(
      config.machines.map(({ zone }) => zone),
      move.zone,
    ),
    ...losses(before, after),
  ];
}

function nodeEvents(config: Config, step: NodeStep): readonly StepEvent[] {
  const { before, move, after } = step;
  const { kind, node } = move;
  const machine = machineIn(after, node);
  const client = after.machines.length;
  switch (kind) {
    case 'write':
    case 'serve':
    case 'serveEarly':
      return writeEvents(config, step);
    case 'confirm': {
      const count = countWaitAcks(config, before);
      if (count >= config.waitCount) return [message(node, client, ACKNOWLEDGED)];
      return [message(node, client, `timeout, returns ${count}`), mark('fact', client, IGNORES)];
    }
    case 'read':
      return [
        message(client, node, 'GET x'),
        message(node, client, valueOf(machine.memory)),
        mark('harm', client, 'stale read'),
      ];
    case 'copy':
      return copyEvents(step);
    case 'follow':
      return [
        mark('action', node, `now a replica of ${machineName(config, findMaster(after, after.epoch))}`),
        ...copyEvents(step),
      ];
    case 'promote': {
      const old = findMaster(before, before.epoch);
      return [
        mark('crown', node, 'new master'),
        holding(after, node),
        ...when(
          machineIn(after, old).status === 'up',
          mark('crown', old, 'still master'),
          mark('fact', findLinkedReplicas(config, after, old), `follows ${machineName(config, old)}`),
        ),
      ];
    }
    case 'restart':
      return [
        mark('recovery', node, config.persistence === 'none' ? 'restarts, nothing persisted' : 'restarts'),
        ...when(machine.isMaster, mark('crown', node, 'still master')),
        holding(after, node),
      ];
    default:
      return [mark('stop', node, failureLabels[kind]), ...losses(before, after)];
  }
}

function writeEvents(
  { waitCommand, ignoresCount }: Config,
  { move: { kind, node }, after }: NodeStep,
): readonly StepEvent[] {
  const client = after.machines.length;
  const replicas = findIndices(after.machines, ({ memory }, other) => memory === WITH_WRITE && other !== node);
  return [
    ...when(kind === 'serve', note('much later')),
    message(client, node, 'SET x 2'),
    holding(after, node),
    ...when(waitCommand !== null, message(node, client, 'OK'), message(client, node, `${waitCommand}`)),
    ...replicationEvents(node, replicas, 'x = 2', 'has x = 2'),
    ...when(
      after.client === 'confirmed',
      ignoresCount ? mark('fact', client, IGNORES) : message(node, client, ACKNOWLEDGED),
    ),
  ];
}

function copyEvents({ before, move: { node }, after }: NodeStep): readonly StepEvent[] {
  const { memory, epoch } = machineIn(after, node);
  return [
    message(findMaster(after, epoch), node, memory === WITH_WRITE ? valueOf(memory) : `resync: ${valueOf(memory)}`),
    ...(memory < machineIn(before, node).memory ? losses(before, after) : [holding(after, node)]),
  ];
}

function holding(state: State, node: number): StepEvent {
  const { memory, disk, isMaster } = machineIn(state, node);
  if (memory === WITH_WRITE) return mark('fact', node, `x = 2 ${disk === WITH_WRITE ? 'on disk' : 'in memory'}`);
  const isHarm = isMaster && (memory === EMPTY || state.client === 'confirmed');
  return mark(isHarm ? 'harm' : 'fact', node, `has ${valueOf(memory)}`);
}

function losses(before: State, after: State): readonly StepEvent[] {
  return ['loses all data', 'loses x = 2'].map((label, left) =>
    mark(
      'harm',
      findIndices(
        after.machines,
        (machine, node) => newestOn(machine) === left && newestOn(machineIn(before, node)) > left,
      ),
      label,
    ),
  );
}
