/** Builds the timeline events for each step of a Redis run. */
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
} from '#optional/design/rules/step-events.ts';
import { zoneLossEvents } from '#optional/design/rules/zones.ts';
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

const IGNORES_COUNT_LABEL = 'ignores the count';

const getMachine = ({ machines }: State, node: number): Machine => machines[node] as Machine;

const getNewestVersion = ({ memory, disk }: Machine): number => Math.max(memory, disk);

const formatData = (version: DataVersion): string => (version === EMPTY ? 'no data' : `x = ${version}`);

export function buildRedisEvents(
  config: Config,
  { before, move, after }: Transition<State, Move>,
): readonly StepEvent[] {
  if ('nodes' in move) {
    if (move.kind === 'cut') return [partition(formatList(move.nodes.map((node) => machineName(config, node))))];
    const wereAllCutOff = before.machines.every(({ side }) => side !== 'main');
    return [NETWORK_CHANGE, ...when(wereAllCutOff, mark('action', move.nodes, 'is reachable again'))];
  }
  if ('node' in move) return buildNodeEvents(config, { before, move, after });
  return [
    ...zoneLossEvents(
      config.machines.map(({ zone }) => zone),
      move.zone,
    ),
    ...buildLossEvents(before, after),
  ];
}

function buildNodeEvents(config: Config, step: NodeStep): readonly StepEvent[] {
  const { before, move, after } = step;
  const { kind, node } = move;
  const machine = getMachine(after, node);
  // The client comes after the machines on the board.
  const client = after.machines.length;
  switch (kind) {
    case 'write':
    case 'serve':
    case 'serveEarly':
      return buildWriteEvents(config, step);
    case 'confirm': {
      const ackCount = countWaitAcks(config, before);
      if (ackCount >= config.waitCount) return [message(node, client, ACKNOWLEDGED)];
      return [message(node, client, `timeout, returns ${ackCount}`), mark('fact', client, IGNORES_COUNT_LABEL)];
    }
    case 'read':
      return [
        message(client, node, 'GET x'),
        message(node, client, formatData(machine.memory)),
        mark('harm', client, 'stale read'),
      ];
    case 'copy':
      return buildCopyEvents(step);
    case 'follow':
      return [
        mark('action', node, `now a replica of ${machineName(config, findMaster(after, after.epoch))}`),
        ...buildCopyEvents(step),
      ];
    case 'promote': {
      const oldMaster = findMaster(before, before.epoch);
      return [
        mark('crown', node, 'new master'),
        buildDataEvent(after, node),
        ...when(
          getMachine(after, oldMaster).status === 'up',
          mark('crown', oldMaster, 'still master'),
          mark('fact', findLinkedReplicas(config, after, oldMaster), `follows ${machineName(config, oldMaster)}`),
        ),
      ];
    }
    case 'restart':
      return [
        mark('recovery', node, config.persistence === 'none' ? 'restarts, nothing persisted' : 'restarts'),
        ...when(machine.isMaster, mark('crown', node, 'still master')),
        buildDataEvent(after, node),
      ];
    default:
      return [mark('stop', node, failureLabels[kind]), ...buildLossEvents(before, after)];
  }
}

function buildWriteEvents(
  { waitCommand, ignoresCount }: Config,
  { move: { kind, node }, after }: NodeStep,
): readonly StepEvent[] {
  const client = after.machines.length;
  const replicas = findIndices(after.machines, ({ memory }, otherNode) => memory === WITH_WRITE && otherNode !== node);
  return [
    ...when(kind === 'serve', note('much later')),
    message(client, node, 'SET x 2'),
    buildDataEvent(after, node),
    ...when(waitCommand !== null, message(node, client, 'OK'), message(client, node, `${waitCommand}`)),
    ...replicationEvents(node, replicas, 'x = 2', 'has x = 2'),
    ...when(
      after.client === 'confirmed',
      ignoresCount ? mark('fact', client, IGNORES_COUNT_LABEL) : message(node, client, ACKNOWLEDGED),
    ),
  ];
}

function buildCopyEvents({ before, move: { node }, after }: NodeStep): readonly StepEvent[] {
  const { memory, epoch } = getMachine(after, node);
  return [
    message(
      findMaster(after, epoch),
      node,
      memory === WITH_WRITE ? formatData(memory) : `resync: ${formatData(memory)}`,
    ),
    ...(memory < getMachine(before, node).memory ? buildLossEvents(before, after) : [buildDataEvent(after, node)]),
  ];
}

/** Marks the data that the node has now. It's a harm if a master is empty or is missing an acknowledged write. */
function buildDataEvent(state: State, node: number): StepEvent {
  const { memory, disk, isMaster } = getMachine(state, node);
  if (memory === WITH_WRITE) return mark('fact', node, `x = 2 ${disk === WITH_WRITE ? 'on disk' : 'in memory'}`);
  const isHarm = isMaster && (memory === EMPTY || state.client === 'confirmed');
  return mark(isHarm ? 'harm' : 'fact', node, `has ${formatData(memory)}`);
}

/** Marks the machines that have lost all their data in this step, and those that have only lost the write. */
function buildLossEvents(before: State, after: State): readonly StepEvent[] {
  // A label's index is the `DataVersion` that the machine is left with.
  return ['loses all data', 'loses x = 2'].map((label, remainingVersion) =>
    mark(
      'harm',
      findIndices(
        after.machines,
        (machine, node) =>
          getNewestVersion(machine) === remainingVersion &&
          getNewestVersion(getMachine(before, node)) > remainingVersion,
      ),
      label,
    ),
  );
}
