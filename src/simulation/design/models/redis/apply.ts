/** What each step does to a Redis set-up. */
import type { Move } from './moves.ts';
import type { Config } from './settings.ts';
import { EMPTY, findMaster, WITH_WRITE, WITHOUT_WRITE, type DataVersion, type Machine, type State } from './state.ts';

export function applyRedisMove(config: Config, state: State, move: Move): State {
  const next = afterMove(config, state, move);
  if (next.client !== 'waiting') return next;
  // The client loses its connection when its master dies or is made a replica.
  return next.machines[findMaster(next, next.writtenIn)]?.status === 'up' ? next : { ...next, client: 'failed' };
}

const gone = { status: 'gone', isSentinelUp: false, memory: EMPTY, disk: EMPTY } as const;

function changed(state: State, nodes: readonly number[], change: Partial<Machine>): State {
  return {
    ...state,
    machines: state.machines.map((one, node) => (nodes.includes(node) ? { ...one, ...change } : one)),
  };
}

function afterMove(config: Config, state: State, move: Move): State {
  if ('zone' in move) {
    const nodes = config.machines.flatMap(({ zone }, node) => (zone === move.zone ? [node] : []));
    return changed(state, nodes, gone);
  }
  if ('nodes' in move) {
    const cutSide = move.nodes.length > 1 ? 'group' : 'alone';
    return changed(state, move.nodes, { side: move.kind === 'heal' ? 'main' : cutSide });
  }
  const { kind, node } = move;
  const machine = state.machines[node] as Machine;
  const change = (to: Partial<Machine>): State => changed(state, [node], to);
  switch (kind) {
    case 'write':
      return afterWrite(config, state, node, config.waitCommand === null ? 'confirmed' : 'waiting');
    case 'serve':
    case 'serveEarly':
      return afterWrite(config, state, node, 'confirmed');
    case 'confirm':
      return { ...state, client: 'confirmed' };
    case 'read':
      return { ...state, staleAt: node };
    case 'copy':
      return change(asReplicaIn(config, state, machine, machine.epoch));
    case 'follow':
      return change(asReplicaIn(config, state, machine, state.epoch));
    case 'promote':
      return promoted(config, state, node);
    case 'restart':
      return change(restarted(config, state, node));
    case 'crash':
      return change(crashed(config, machine, node));
    case 'powerLoss':
      return change({ status: 'down', isSentinelUp: false, memory: EMPTY });
    case 'lostDisk':
      return change({ ...gone, status: 'down' });
  }
}

function afterWrite(config: Config, state: State, node: number, client: State['client']): State {
  const master = state.machines[node] as Machine;
  return { ...changed(state, [node], holding(config, state, master, WITH_WRITE)), client, writtenIn: master.epoch };
}

/** A replica takes over whatever the master of its epoch has, even if that is less. */
function asReplicaIn(config: Config, state: State, machine: Machine, epoch: number): Partial<Machine> {
  const { memory } = state.machines[findMaster(state, epoch)] as Machine;
  return { ...holding(config, state, machine, memory), epoch, isMaster: false, hasOffset: true };
}

function restarted(config: Config, state: State, node: number): Partial<Machine> {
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

/** The operating system keeps what Redis has appended to its file, even without an fsync. */
const crashed = (config: Config, machine: Machine, node: number): Partial<Machine> => ({
  status: 'down',
  isSentinelUp: machine.isSentinelUp && node < config.servers,
  memory: EMPTY,
  disk: config.hasAof ? machine.memory : machine.disk,
});

/** The write reaches the disk only if something waits for that, since the next snapshot or fsync may come too late. */
function holding(
  config: Config,
  state: State,
  { disk }: Machine,
  memory: DataVersion,
): Pick<Machine, 'memory' | 'disk'> {
  const isFlushed = config.persistence === 'always' || (config.waitsForFsync && state.client !== 'confirmed');
  const savedEarlier = config.persistence === 'none' || disk === WITH_WRITE ? disk : WITHOUT_WRITE;
  return { memory, disk: isFlushed || memory < savedEarlier ? memory : savedEarlier };
}

function promoted(config: Config, state: State, node: number): State {
  const epoch = state.epoch + 1;
  const next = changed(state, [node], { isMaster: true, epoch, hasOffset: true });
  // A failover takes longer than the second after which everysec flushes.
  const flushed = (one: Machine): Machine =>
    config.persistence === 'everysec' && one.status === 'up' ? { ...one, disk: one.memory } : one;
  return { ...next, epoch, machines: next.machines.map(flushed) };
}
