/** The state of a Redis master, its replicas and its Sentinels, and the progress of one write through them. */
import type { Config } from './settings.ts';

/** The version of the data on a server. Newer data has a higher number, which is also the value of the key x. */
export type DataVersion = typeof EMPTY | typeof WITHOUT_WRITE | typeof WITH_WRITE;

export const EMPTY = 0;
export const WITHOUT_WRITE = 1;
export const WITH_WRITE = 2;

export interface Machine {
  /**
   * A machine that has lost its disk is `down` and can restart empty, whereas one in a lost zone is permanently `gone`.
   */
  readonly status: 'up' | 'down' | 'gone';
  readonly isSentinelUp: boolean;
  /** The machine's side of a network partition. Machines that were cut off as a `group` can still reach each other. */
  readonly side: 'main' | 'alone' | 'group';
  readonly isMaster: boolean;
  /** Every failover starts a new epoch. A replica replicates from the master with the same epoch. */
  readonly epoch: number;
  readonly memory: DataVersion;
  /** The version that would survive a power failure. */
  readonly disk: DataVersion;
  /**
   * Whether the server knows its replication offset. Only an RDB file preserves the offset, so after any other restart,
   * Sentinel treats a replica as if it had no data.
   */
  readonly hasOffset: boolean;
}

export interface State {
  readonly machines: readonly Machine[];
  /** The latest epoch, whose master is the current one. */
  readonly epoch: number;
  /**
   * `confirmed` means that the client treats the write as successful, and `failed` that it lost its connection first.
   */
  readonly client: 'idle' | 'waiting' | 'confirmed' | 'failed';
  /** The epoch of the master that accepted the write, or 0 before the write. */
  readonly writtenIn: number;
  /** The server that served a stale read, if any. */
  readonly staleAt: number | null;
}

export function initialRedisState({ machines, serverCount, persistence }: Config): State {
  return {
    machines: machines.map(({ hasSentinel }, index) => ({
      status: 'up',
      isSentinelUp: hasSentinel,
      side: 'main',
      isMaster: index === 0,
      epoch: 0,
      memory: index < serverCount ? WITHOUT_WRITE : EMPTY,
      disk: index < serverCount && persistence !== 'none' ? WITHOUT_WRITE : EMPTY,
      hasOffset: true,
    })),
    epoch: 0,
    client: 'idle',
    writtenIn: 0,
    staleAt: null,
  };
}

/** Returns the index of the epoch's master, or -1 if it has since become a replica. */
export const findMaster = ({ machines }: State, epoch: number): number =>
  machines.findIndex((machine) => machine.isMaster && machine.epoch === epoch);

/** Returns the replicas that follow this master and can reach it. */
export function findLinkedReplicas({ serverCount }: Config, { machines }: State, masterNode: number): number[] {
  const master = machines[masterNode];
  const replicas: number[] = [];
  if (master?.status !== 'up' || master.side === 'alone') return replicas;
  for (let index = 0; index < serverCount; index++) {
    const { status, isMaster, epoch, side } = machines[index] as Machine;
    if (status === 'up' && !isMaster && epoch === master.epoch && side === master.side) replicas.push(index);
  }
  return replicas;
}

/** Returns the number of replicas that WAIT or WAITAOF would report. */
export const countWaitAcks = (config: Config, state: State): number =>
  findLinkedReplicas(config, state, findMaster(state, state.writtenIn)).filter((index) => {
    const { memory, hasOffset } = state.machines[index] as Machine;
    return memory === WITH_WRITE && hasOffset;
  }).length;

/** Returns a key that ignores the order of the machines within a zone, and the order of the zones. */
export function redisStateKey({ machines: machineConfigs, serverCount }: Config, state: State): string {
  const codesByZone: number[][] = [[], [], []];
  state.machines.forEach((machine, node) =>
    codesByZone[machineConfigs[node]?.zone ?? 0]?.push(encodeMachine(machine, node < serverCount)),
  );
  const zoneKeys = codesByZone.map((codes) => String.fromCharCode(...codes.sort((a, b) => a - b)));
  return `${zoneKeys.sort().join(' ')} ${state.epoch}${state.client}${state.writtenIn}${state.staleAt !== null}`;
}

/**
 * Packs a machine's state into one character code. The ranges that start at 40, 50 and 100 keep Sentinel-only machines,
 * lost servers and other servers apart.
 */
function encodeMachine(machine: Machine, isServer: boolean): number {
  const { status, isSentinelUp, side, isMaster, epoch, memory, disk, hasOffset } = machine;
  if (!isServer) return 40 + Number(isSentinelUp && side === 'main');
  if (status === 'gone') return 50 + (isMaster ? epoch + 1 : 0);
  const sideIndex = ['main', 'alone', 'group'].indexOf(side);
  const flags = Number(status === 'up') + 2 * Number(isSentinelUp) + 4 * Number(isMaster) + 8 * Number(hasOffset);
  return 100 + flags + 16 * (sideIndex + 3 * (memory + 3 * (disk + 3 * epoch)));
}
