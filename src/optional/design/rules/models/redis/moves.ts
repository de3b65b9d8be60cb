/** Lists the moves that are possible in a Redis deployment. */
import type { FaultKind } from '#optional/design/rules/faults.ts';
import type { Config } from './settings.ts';
import { findLinkedReplicas, findMaster, countWaitAcks, WITH_WRITE, type Machine, type State } from './state.ts';

type NodeAction = 'write' | 'serve' | 'serveEarly' | 'confirm' | 'read' | 'copy' | 'promote' | 'follow' | 'restart';
type NodeFault = 'crash' | 'powerLoss' | 'lostDisk';

/**
 * `write` only starts a write, and `confirm` is the return of its WAIT or WAITAOF. `serve` is a complete write long
 * after the last fault, and `serveEarly` is a complete write before `min-replicas-max-lag` has passed. `copy` syncs a
 * replica from its master, and `follow` points a server at the new master after a failover.
 */
export type Move =
  | { readonly kind: NodeAction | NodeFault; readonly node: number }
  | { readonly kind: 'cut' | 'heal'; readonly nodes: readonly number[] }
  | { readonly kind: 'lostZone'; readonly zone: number };

/** Lists the moves before, during and after a single write. */
export const listAllRedisWriteMoves = (config: Config, state: State): readonly Move[] =>
  state.client === 'failed' || state.staleAt !== null
    ? []
    : [...listClientMoves(config, state), ...listFaults(config, state), ...listFollowUpMoves(config, state)];

/** Omits moves that can only help, and faults that would do the same harm later in the run. */
export function listPrunedRedisWriteMoves(config: Config, state: State): readonly Move[] {
  const moves = listAllRedisWriteMoves(config, state);
  if (state.client === 'confirmed') return moves.filter((move) => !isSpreadingWrite(state, move));
  if (state.client === 'waiting' && config.ignoresCount) return moves;
  // Before the acknowledgement, a fault only matters if it makes WAIT time out (handled above) or creates a second
  // master. That takes a partition that cuts off the original master, node 0.
  return moves.filter((move) => !isFault(move) || (move.kind === 'cut' && move.nodes[0] === 0 && state.epoch === 0));
}

/** Whether the move makes a replica sync from a master that has the write. */
function isSpreadingWrite(state: State, move: Move): boolean {
  if (move.kind !== 'copy' && move.kind !== 'follow') return false;
  const epoch = move.kind === 'copy' ? (state.machines[move.node] as Machine).epoch : state.epoch;
  return state.machines[findMaster(state, epoch)]?.memory === WITH_WRITE;
}

/**
 * Lists the moves for the outage search, which injects lasting faults and then attempts a write. By then,
 * `min-replicas-max-lag` has passed.
 */
export function listRedisOutageMoves(config: Config, state: State): readonly Move[] {
  if (state.client !== 'idle') return [];
  const failoverMoves = listRedisRecoveryMoves(config, state).filter(({ kind }) => kind !== 'restart');
  return [
    ...listServeMoves(config, state),
    ...listFaults(config, state),
    ...listSentinelFaults(config, state),
    ...failoverMoves,
  ];
}

/** Lists the outage moves, plus a write in the seconds before a replaced master notices that its replicas are gone. */
export function listAllTwoMasterMoves(config: Config, state: State): readonly Move[] {
  if (state.client !== 'idle') return [];
  const writableMasters = config.failsOverEarly
    ? findMastersWithReplicas(config, state, countAwaitedReplicas(config))
    : [];
  const replacedMasters = writableMasters.filter((node) => node !== findMaster(state, state.epoch));
  return [...listRedisOutageMoves(config, state), ...createMoves('serveEarly', replacedMasters)];
}

/**
 * The only faults kept are network partitions between servers, because no other fault leaves a replaced master running.
 */
export const listPrunedTwoMasterMoves = (config: Config, state: State): readonly Move[] =>
  listAllTwoMasterMoves(config, state).filter((move) =>
    'nodes' in move ? move.nodes.every((node) => node < config.serverCount) : !isFault(move),
  );

/** Lists the moves for the search for a loss of all data, including the data that existed before the write. */
export const listDataLossMoves = (config: Config, state: State): readonly Move[] =>
  state.client === 'idle'
    ? [...listServeMoves(config, state), ...listFaults(config, state), ...listFollowUpMoves(config, state)]
    : [];

export const redisFaultKinds: readonly FaultKind[] = ['crash', 'powerLoss', 'lostDisk', 'cut', 'lostZone'];

const isFault = ({ kind }: Move): boolean => redisFaultKinds.some((fault) => fault === kind);

/** Lists the ways in which the servers, the operator and the network can react to a write or a fault. */
const listFollowUpMoves = (config: Config, state: State): readonly Move[] => [
  ...listRedisRecoveryMoves(config, state),
  ...listCopyMoves(config, state),
  ...listHealMoves(state),
];

/** Returns how many replicas must have the write before the client treats it as successful. */
const countAwaitedReplicas = ({ ignoresCount, waitCount }: Config): number => (ignoresCount ? 0 : waitCount);

const listServeMoves = (config: Config, state: State): readonly Move[] =>
  createMoves(
    'serve',
    findMastersWithReplicas(config, state, Math.max(config.minReplicas, countAwaitedReplicas(config))),
  );

const createMoves = (kind: NodeAction | NodeFault, nodes: readonly number[]): Move[] =>
  nodes.map((node) => ({ kind, node }));

/** Returns the indices of the Redis servers that match the predicate, leaving out Sentinel-only machines. */
function findServers(
  { serverCount }: Config,
  { machines }: State,
  predicate: (machine: Machine, node: number) => boolean,
): number[] {
  const matches: number[] = [];
  for (let node = 0; node < serverCount; node++) if (predicate(machines[node] as Machine, node)) matches.push(node);
  return matches;
}

/** Returns the running masters, including replaced ones, that can reach at least `minReplicas` of their replicas. */
const findMastersWithReplicas = (config: Config, state: State, minReplicas: number): readonly number[] =>
  findServers(
    config,
    state,
    ({ isMaster, status }, node) =>
      isMaster && status === 'up' && findLinkedReplicas(config, state, node).length >= minReplicas,
  );

/**
 * Lists the client's next moves: the write, then the return of WAIT, and after the acknowledgement, any stale reads.
 */
function listClientMoves(config: Config, state: State): readonly Move[] {
  // A write in the seconds after a network partition is equivalent to an unreplicated write just before it, so
  // `min-replicas-max-lag` doesn't need a clock.
  if (state.client === 'idle') return createMoves('write', findMastersWithReplicas(config, state, config.minReplicas));
  if (state.client === 'waiting') {
    const master = findMaster(state, state.writtenIn);
    const timesOut = findLinkedReplicas(config, state, master).length < config.waitCount;
    const canConfirm = countWaitAcks(config, state) >= config.waitCount || (timesOut && config.ignoresCount);
    return createMoves('confirm', canConfirm ? [master] : []);
  }
  const isStale = ({ status, isMaster, memory }: Machine): boolean =>
    status === 'up' && memory < WITH_WRITE && (config.readsReplica || isMaster);
  return createMoves('read', findServers(config, state, isStale));
}

function listCopyMoves(config: Config, state: State): readonly Move[] {
  const needsSync = ({ memory, hasOffset }: Machine, master: number): boolean =>
    !hasOffset || memory !== state.machines[master]?.memory;
  return findMastersWithReplicas(config, state, 0).flatMap((master) =>
    createMoves(
      'copy',
      findLinkedReplicas(config, state, master).filter((node) => needsSync(state.machines[node] as Machine, master)),
    ),
  );
}

/** Lists restarts, promotions, and the moves that point the other servers at a newly promoted master. */
export function listRedisRecoveryMoves(config: Config, state: State): readonly Move[] {
  const master = state.machines[findMaster(state, state.epoch)] as Machine;
  const isOneServerLeft = findServers(config, state, ({ status }) => status !== 'gone').length === 1;
  // `master.disk > 0` means that its disk isn't `EMPTY`.
  const canMasterRestart = config.restartsAtOnce && (config.startsEmpty || master.disk > 0);
  const canRestart = (machine: Machine): boolean =>
    machine.status === 'down' && (machine !== master || canMasterRestart || isOneServerLeft);
  const restarts = createMoves('restart', findServers(config, state, canRestart));
  if (!isReachable(master)) {
    return [...createMoves('promote', findPromotionCandidates(config, state, master)), ...restarts];
  }
  const shouldFollowNewMaster = (machine: Machine): boolean => isReachable(machine) && machine.epoch !== state.epoch;
  return [...restarts, ...createMoves('follow', findServers(config, state, shouldFollowNewMaster))];
}

const isReachable = ({ status, side }: Machine): boolean => status === 'up' && side === 'main';
const hasVotingSentinel = ({ isSentinelUp, side }: Machine): boolean => isSentinelUp && side === 'main';

/** Returns the reachable replicas with the highest replication offset, or none if a failover isn't possible. */
function findPromotionCandidates(config: Config, state: State, master: Machine): readonly number[] {
  const canPromote =
    config.failover === 'sentinel'
      ? state.machines.filter(hasVotingSentinel).length >= config.sentinelMajority
      : config.failover === 'manual' && master.status !== 'up';
  if (!canPromote) return [];
  // The data version acts as the offset. It's 0 if a restart lost the offset, and -1 if the machine isn't a candidate.
  const offsets = state.machines.map((machine, node) =>
    node < config.serverCount && isReachable(machine) && !machine.isMaster
      ? Number(machine.hasOffset) * machine.memory
      : -1,
  );
  const highestOffset = Math.max(0, ...offsets);
  return findServers(config, state, (_, node) => offsets[node] === highestOffset);
}

/**
 * Lists the faults of the Redis servers, the lost zones and the network partitions. A crash only kills Redis, whereas
 * the other faults also take out the Sentinel on the same machine. A Sentinel-only machine just adds its zone here (see
 * `listSentinelFaults`).
 */
function listFaults(config: Config, state: State): readonly Move[] {
  const moves: Move[] = [];
  const zones = new Set<number>();
  state.machines.forEach((machine, node) => {
    const { status, side } = machine;
    if (node < config.serverCount ? status === 'gone' : !hasVotingSentinel(machine)) return;
    zones.add(config.machines[node]?.zone ?? 0);
    if (node >= config.serverCount) return;
    if (status === 'up') moves.push({ kind: 'crash', node }, { kind: 'powerLoss', node });
    if (status === 'up' && side === 'main') moves.push({ kind: 'cut', nodes: [node] });
    moves.push({ kind: 'lostDisk', node });
  });
  for (const zone of zones) moves.push({ kind: 'lostZone', zone });
  return [...moves, ...listGroupPartitions(config, state)];
}

/** The failure of a Sentinel-only machine can prevent a failover, but can't lose any data. */
const listSentinelFaults = ({ serverCount }: Config, { machines }: State): readonly Move[] =>
  machines.flatMap((machine, node): Move[] =>
    node >= serverCount && hasVotingSentinel(machine)
      ? [
          ...createMoves('crash', [node]),
          ...createMoves('powerLoss', [node]),
          ...createMoves('lostDisk', [node]),
          { kind: 'cut', nodes: [node] },
        ]
      : [],
  );

/**
 * Lists the network partitions that cut off the master together with one replica, and leave the Sentinels a majority.
 */
function listGroupPartitions(config: Config, state: State): readonly Move[] {
  if (config.serverCount < 3 || state.machines.some(({ side, status }) => side !== 'main' && status !== 'gone')) {
    return [];
  }
  const master = findMaster(state, state.epoch);
  return findLinkedReplicas(config, state, master)
    .map((replica) => [master, replica])
    .filter(
      (nodes) =>
        state.machines.filter((machine, node) => hasVotingSentinel(machine) && !nodes.includes(node)).length >=
        config.sentinelMajority,
    )
    .map((nodes) => ({ kind: 'cut', nodes }));
}

function listHealMoves({ machines }: State): readonly Move[] {
  const findNodesOnSide = (targetSide: Machine['side']): number[] =>
    machines.flatMap(({ side, status }, node) => (side === targetSide && status !== 'gone' ? [node] : []));
  return [...findNodesOnSide('alone').map((node) => [node]), findNodesOnSide('group')]
    .filter((nodes) => nodes.length > 0)
    .map((nodes) => ({ kind: 'heal', nodes }));
}
