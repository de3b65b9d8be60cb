/** Applies a move to a Redis deployment. */
import type { Move } from './moves.ts';
import type { Config } from './settings.ts';
import { EMPTY, findMaster, WITH_WRITE, WITHOUT_WRITE, type DataVersion, type Machine, type State } from './state.ts';

export function applyRedisMove(config: Config, state: State, move: Move): State {
  const nextState = applyMoveEffect(config, state, move);
  if (nextState.client !== 'waiting') return nextState;
  // The client loses its connection when its master dies or is demoted to a replica.
  return nextState.machines[findMaster(nextState, nextState.writtenIn)]?.status === 'up'
    ? nextState
    : { ...nextState, client: 'failed' };
}

const destroyedMachine = { status: 'gone', isSentinelUp: false, memory: EMPTY, disk: EMPTY } as const;

function updateMachines(state: State, nodes: readonly number[], update: Partial<Machine>): State {
  return {
    ...state,
    machines: state.machines.map((machine, node) => (nodes.includes(node) ? { ...machine, ...update } : machine)),
  };
}

function applyMoveEffect(config: Config, state: State, move: Move): State {
  if ('zone' in move) {
    const nodes = config.machines.flatMap(({ zone }, node) => (zone === move.zone ? [node] : []));
    return updateMachines(state, nodes, destroyedMachine);
  }
  if ('nodes' in move) {
    const cutSide = move.nodes.length > 1 ? 'group' : 'alone';
    return updateMachines(state, move.nodes, { side: move.kind === 'heal' ? 'main' : cutSide });
  }
  const { kind, node } = move;
  const machine = state.machines[node] as Machine;
  const updateMachine = (update: Partial<Machine>): State => updateMachines(state, [node], update);
  switch (kind) {
    case 'write':
      return applyWrite(config, state, node, config.waitCommand === null ? 'confirmed' : 'waiting');
    case 'serve':
    case 'serveEarly':
      return applyWrite(config, state, node, 'confirmed');
    case 'confirm':
      return { ...state, client: 'confirmed' };
    case 'read':
      return { ...state, staleAt: node };
    case 'copy':
      return updateMachine(getResyncUpdate(config, state, machine, machine.epoch));
    case 'follow':
      return updateMachine(getResyncUpdate(config, state, machine, state.epoch));
    case 'promote':
      return promoteReplica(config, state, node);
    case 'restart':
      return updateMachine(getRestartUpdate(config, state, node));
    case 'crash':
      return updateMachine(getCrashUpdate(config, machine, node));
    case 'powerLoss':
      return updateMachine({ status: 'down', isSentinelUp: false, memory: EMPTY });
    case 'lostDisk':
      return updateMachine({ ...destroyedMachine, status: 'down' });
  }
}

function applyWrite(config: Config, state: State, node: number, client: State['client']): State {
  const master = state.machines[node] as Machine;
  return {
    ...updateMachines(state, [node], getDataUpdate(config, state, master, WITH_WRITE)),
    client,
    writtenIn: master.epoch,
  };
}

/** A replica copies the data of its epoch's master, even if that's older than its own. */
function getResyncUpdate(config: Config, state: State, machine: Machine, epoch: number): Partial<Machine> {
  const { memory } = state.machines[findMaster(state, epoch)] as Machine;
  return { ...getDataUpdate(config, state, machine, memory), epoch, isMaster: false, hasOffset: true };
}

function getRestartUpdate(config: Config, state: State, node: number): Partial<Machine> {
  const { isMaster, epoch, disk } = state.machines[node] as Machine;
  const isStillMaster = isMaster && epoch === state.epoch;
  return {
    status: 'up',
    isSentinelUp: config.machines[node]?.hasSentinel ?? false,
    isMaster: isStillMaster,
    memory: disk,
    hasOffset: config.persistence === 'rdb' || isStillMaster,
  };
}

/**
 * A crash kills Redis but not the Sentinel beside it. On a Sentinel-only machine, it kills the Sentinel. The operating
 * system keeps what Redis has appended to its append-only file (AOF), even without an fsync.
 */
const getCrashUpdate = (config: Config, machine: Machine, node: number): Partial<Machine> => ({
  status: 'down',
  isSentinelUp: machine.isSentinelUp && node < config.serverCount,
  memory: EMPTY,
  disk: config.hasAof ? machine.memory : machine.disk,
});

/**
 * Puts a data version in a machine's memory. The write only reaches the disk if something waits for the flush, because
 * the next snapshot or fsync may come too late.
 */
function getDataUpdate(
  config: Config,
  state: State,
  { disk }: Machine,
  memory: DataVersion,
): Pick<Machine, 'memory' | 'disk'> {
  const isFlushed = config.persistence === 'always' || (config.waitsForFsync && state.client !== 'confirmed');
  // With any persistence, the data from before the write is assumed to be on disk by now.
  const diskIfNotFlushed = config.persistence === 'none' || disk === WITH_WRITE ? disk : WITHOUT_WRITE;
  // A resync to older data overwrites the disk too, so the disk is never newer than the memory.
  return { memory, disk: isFlushed || memory < diskIfNotFlushed ? memory : diskIfNotFlushed };
}

function promoteReplica(config: Config, state: State, node: number): State {
  const epoch = state.epoch + 1;
  const nextState = updateMachines(state, [node], { isMaster: true, epoch, hasOffset: true });
  // A failover takes more than a second, so with `appendfsync everysec`, every running server has flushed by then.
  const flushMachine = (machine: Machine): Machine =>
    config.persistence === 'everysec' && machine.status === 'up' ? { ...machine, disk: machine.memory } : machine;
  return { ...nextState, epoch, machines: nextState.machines.map(flushMachine) };
}
