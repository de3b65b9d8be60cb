/** A Redis master with its replicas and Sentinels, and how far one write has come among them. */
import type { Config } from './settings.ts';

/** What a server holds. More data has a higher number, which is also the value of x. */
export type DataVersion = typeof EMPTY | typeof WITHOUT_WRITE | typeof WITH_WRITE;

export const EMPTY = 0;
export const WITHOUT_WRITE = 1;
export const WITH_WRITE = 2;

export interface Machine {
  /** A machine that has lost its disk is `down` and can restart empty, whereas one in a lost zone is `gone` for good. */
  readonly status: 'up' | 'down' | 'gone';
  readonly isSentinelUp: boolean;
  /** Machines that were cut off as a `group` still reach each other. */
  readonly side: 'main' | 'alone' | 'group';
  readonly isMaster: boolean;
  /** Every failover starts an epoch. A replica copies the master that has the same epoch. */
  readonly epoch: number;
  readonly memory: DataVersion;
  /** What would survive a power failure. */
  readonly disk: DataVersion;
  /** Only an RDB file keeps the replication offset, so any other restart looks to Sentinel like having no data. */
  readonly hasOffset: boolean;
}

export interface State {
  readonly machines: readonly Machine[];
  readonly epoch: number;
  readonly client: 'idle' | 'waiting' | 'confirmed' | 'failed';
  /** The epoch of the master that took the write. */
  readonly writtenIn: number;
  /** The server that has answered a read without the write. */
  readonly staleAt: number | null;
}

export function initialRedisState({ machines, servers, persistence }: Config): State {
  return {
    machines: machines.map(({ hasSentinel }, index) => ({
      status: 'up',
      isSentinelUp: hasSentinel,
      side: 'main',
      isMaster: index === 0,
      epoch: 0,
      memory: index < servers ? WITHOUT_WRITE : EMPTY,
      disk: index < servers && persistence !== 'none' ? WITHOUT_WRITE : EMPTY,
      hasOffset: true,
    })),
    epoch: 0,
    client: 'idle',
    writtenIn: 0,
    staleAt: null,
  };
}

/** The master of an epoch, or -1 if it has become a replica. */
export const findMaster = ({ machines }: State, epoch: number): number =>
  machines.findIndex((one) => one.isMaster && one.epoch === epoch);

/** The replicas that follow this master and can reach it. */
export function findLinkedReplicas({ servers }: Config, { machines }: State, node: number): number[] {
  const master = machines[node];
  const linked: number[] = [];
  if (master?.status !== 'up' || master.side === 'alone') return linked;
  for (let index = 0; index < servers; index++) {
    const { status, isMaster, epoch, side } = machines[index] as Machine;
    if (status === 'up' && !isMaster && epoch === master.epoch && side === master.side) linked.push(index);
  }
  return linked;
}

/** How many replicas WAIT or WAITAOF would report. */
export const countWaitAcks = (config: Config, state: State): number =>
  findLinkedReplicas(config, state, findMaster(state, state.writtenIn)).filter((index) => {
    const { memory, hasOffset } = state.machines[index] as Machine;
    return memory === WITH_WRITE && hasOffset;
  }).length;

/** Machines in one zone are interchangeable, and so are whole zones. */
export function redisStateKey({ machines: fixed, servers }: Config, state: State): string {
  const zones: number[][] = [[], [], []];
  state.machines.forEach((machine, node) => zones[fixed[node]?.zone ?? 0]?.push(machineCode(machine, node < servers)));
  const codes = zones.map((zone) => String.fromCharCode(...zone.sort((one, other) => one - other)));
  return `${codes.sort().join(' ')} ${state.epoch}${state.client}${state.writtenIn}${state.staleAt !== null}`;
}

function machineCode(machine: Machine, isServer: boolean): number {
  const { status, isSentinelUp, side, isMaster, epoch, memory, disk, hasOffset } = machine;
  if (!isServer) return 40 + Number(isSentinelUp && side === 'main');
  if (status === 'gone') return 50 + (isMaster ? epoch + 1 : 0);
  const index = ['main', 'alone', 'group'].indexOf(side);
  const flags = Number(status === 'up') + 2 * Number(isSentinelUp) + 4 * Number(isMaster) + 8 * Number(hasOffset);
  return 100 + flags + 16 * (index + 3 * (memory + 3 * (disk + 3 * epoch)));
}
