/** Which steps are possible in a Redis set-up. */
import type { FaultKind } from '#simulation/design/faults.ts';
import type { Config } from './settings.ts';
import { findLinkedReplicas, findMaster, countWaitAcks, WITH_WRITE, type Machine, type State } from './state.ts';

type NodeStep = 'write' | 'serve' | 'serveEarly' | 'confirm' | 'read' | 'copy' | 'promote' | 'follow' | 'restart';
type NodeFault = 'crash' | 'powerLoss' | 'lostDisk';

/**
 * `serve` is a whole write long after the last fault, and `serveEarly` is one before `min-replicas-max-lag` has passed,
 * whereas `write` only begins one.
 */
export type Move =
  | { readonly kind: NodeStep | NodeFault; readonly node: number }
  | { readonly kind: 'cut' | 'heal'; readonly nodes: readonly number[] }
  | { readonly kind: 'lostZone'; readonly zone: number };

/** Follows one write. */
export const listAllRedisWriteMoves = (config: Config, state: State): readonly Move[] =>
  state.client === 'failed' || state.staleAt !== null
    ? []
    : [...clientMoves(config, state), ...faults(config, state), ...sequels(config, state)];

/** Leaves out the steps that can only help, and faults that would do the same harm later. */
export function listPrunedRedisWriteMoves(config: Config, state: State): readonly Move[] {
  const moves = listAllRedisWriteMoves(config, state);
  if (state.client === 'confirmed') return moves.filter((move) => !spreadsWrite(state, move));
  if (state.client === 'waiting' && config.ignoresCount) return moves;
  // Before the confirmation, a fault matters only if it makes a second master or lets WAIT time out.
  return moves.filter((move) => !isFault(move) || (move.kind === 'cut' && move.nodes[0] === 0 && state.epoch === 0));
}

function spreadsWrite(state: State, move: Move): boolean {
  if (move.kind !== 'copy' && move.kind !== 'follow') return false;
  const epoch = move.kind === 'copy' ? (state.machines[move.node] as Machine).epoch : state.epoch;
  return state.machines[findMaster(state, epoch)]?.memory === WITH_WRITE;
}

/** Lets faults strike and last, and then tries a write. By then, `min-replicas-max-lag` has passed. */
export function listRedisOutageMoves(config: Config, state: State): readonly Move[] {
  if (state.client !== 'idle') return [];
  const failover = listRedisRecoveryMoves(config, state).filter(({ kind }) => kind !== 'restart');
  return [...serves(config, state), ...faults(config, state), ...sentinelFaults(config, state), ...failover];
}

/** The same, and a write in the seconds before a replaced master misses its replicas. */
export function listAllTwoMasterMoves(config: Config, state: State): readonly Move[] {
  if (state.client !== 'idle') return [];
  const early = config.failsOverEarly ? mastersWith(config, state, awaitedReplicas(config)) : [];
  const replaced = early.filter((node) => node !== findMaster(state, state.epoch));
  return [...listRedisOutageMoves(config, state), ...at('serveEarly', replaced)];
}

/** Keeps only the cuts between servers, because no other fault leaves a replaced master running. */
export const listPrunedTwoMasterMoves = (config: Config, state: State): readonly Move[] =>
  listAllTwoMasterMoves(config, state).filter((move) =>
    'nodes' in move ? move.nodes.every((node) => node < config.servers) : !isFault(move),
  );

/** Follows the data that was there all along. */
export const listDataLossMoves = (config: Config, state: State): readonly Move[] =>
  state.client === 'idle' ? [...serves(config, state), ...faults(config, state), ...sequels(config, state)] : [];

export const redisFaultKinds: readonly FaultKind[] = ['crash', 'powerLoss', 'lostDisk', 'cut', 'lostZone'];

const isFault = ({ kind }: Move): boolean => redisFaultKinds.some((fault) => fault === kind);

/** What the servers, the operator and the network do after a write or a fault. */
const sequels = (config: Config, state: State): readonly Move[] => [
  ...listRedisRecoveryMoves(config, state),
  ...copies(config, state),
  ...heals(state),
];

const awaitedReplicas = ({ ignoresCount, waitCount }: Config): number => (ignoresCount ? 0 : waitCount);

const serves = (config: Config, state: State): readonly Move[] =>
  at('serve', mastersWith(config, state, Math.max(config.minReplicas, awaitedReplicas(config))));

const at = (kind: NodeStep | NodeFault, nodes: readonly number[]): Move[] => nodes.map((node) => ({ kind, node }));

function serversThat(
  { servers }: Config,
  { machines }: State,
  test: (machine: Machine, node: number) => boolean,
): number[] {
  const found: number[] = [];
  for (let node = 0; node < servers; node++) if (test(machines[node] as Machine, node)) found.push(node);
  return found;
}

const mastersWith = (config: Config, state: State, replicas: number): readonly number[] =>
  serversThat(
    config,
    state,
    ({ isMaster, status }, node) =>
      isMaster && status === 'up' && findLinkedReplicas(config, state, node).length >= replicas,
  );

function clientMoves(config: Config, state: State): readonly Move[] {
  // A write in the seconds after a cut is the same as one before it that is not copied, so the lag needs no clock.
  if (state.client === 'idle') return at('write', mastersWith(config, state, config.minReplicas));
  if (state.client === 'waiting') {
    const master = findMaster(state, state.writtenIn);
    const timesOut = findLinkedReplicas(config, state, master).length < config.waitCount;
    const isDone = countWaitAcks(config, state) >= config.waitCount || (timesOut && config.ignoresCount);
    return at('confirm', isDone ? [master] : []);
  }
  const isStale = ({ status, isMaster, memory }: Machine): boolean =>
    status === 'up' && memory < WITH_WRITE && (config.readsReplica || isMaster);
  return at('read', serversThat(config, state, isStale));
}

function copies(config: Config, state: State): readonly Move[] {
  const differs = ({ memory, hasOffset }: Machine, master: number): boolean =>
    !hasOffset || memory !== state.machines[master]?.memory;
  return mastersWith(config, state, 0).flatMap((master) =>
    at(
      'copy',
      findLinkedReplicas(config, state, master).filter((node) => differs(state.machines[node] as Machine, master)),
    ),
  );
}

/** Restarts, promotions, and the redirection of the other servers after a promotion. */
export function listRedisRecoveryMoves(config: Config, state: State): readonly Move[] {
  const master = state.machines[findMaster(state, state.epoch)] as Machine;
  const isLast = serversThat(config, state, ({ status }) => status !== 'gone').length === 1;
  const startsAsMaster = config.restartsAtOnce && (config.startsEmpty || master.disk > 0);
  const mayRestart = (one: Machine): boolean => one.status === 'down' && (one !== master || startsAsMaster || isLast);
  const restarts = at('restart', serversThat(config, state, mayRestart));
  if (!isReachable(master)) return [...at('promote', successors(config, state, master)), ...restarts];
  const followsOther = (one: Machine): boolean => isReachable(one) && one.epoch !== state.epoch;
  return [...restarts, ...at('follow', serversThat(config, state, followsOther))];
}

const isReachable = ({ status, side }: Machine): boolean => status === 'up' && side === 'main';
const isVoting = ({ isSentinelUp, side }: Machine): boolean => isSentinelUp && side === 'main';

/** Of the replicas that can be reached, those with the highest replication offset. */
function successors(config: Config, state: State, master: Machine): readonly number[] {
  const mayPromote =
    config.failover === 'sentinel'
      ? state.machines.filter(isVoting).length >= config.sentinelMajority
      : config.failover === 'manual' && master.status !== 'up';
  if (!mayPromote) return [];
  const offsets = state.machines.map((one, node) =>
    node < config.servers && isReachable(one) && !one.isMaster ? Number(one.hasOffset) * one.memory : -1,
  );
  const highest = Math.max(0, ...offsets);
  return serversThat(config, state, (_, node) => offsets[node] === highest);
}

/** A crash ends only Redis, while the other faults take the Sentinel on its machine too. */
function faults(config: Config, state: State): readonly Move[] {
  const moves: Move[] = [];
  const zones = new Set<number>();
  state.machines.forEach((machine, node) => {
    const { status, side } = machine;
    if (node < config.servers ? status === 'gone' : !isVoting(machine)) return;
    zones.add(config.machines[node]?.zone ?? 0);
    if (node >= config.servers) return;
    if (status === 'up') moves.push({ kind: 'crash', node }, { kind: 'powerLoss', node });
    if (status === 'up' && side === 'main') moves.push({ kind: 'cut', nodes: [node] });
    moves.push({ kind: 'lostDisk', node });
  });
  for (const zone of zones) moves.push({ kind: 'lostZone', zone });
  return [...moves, ...groupCuts(config, state)];
}

/** A machine that runs only a Sentinel can prevent a failover by failing, which loses nothing. */
const sentinelFaults = ({ servers }: Config, { machines }: State): readonly Move[] =>
  machines.flatMap((machine, node): Move[] =>
    node >= servers && isVoting(machine)
      ? [...at('crash', [node]), ...at('powerLoss', [node]), ...at('lostDisk', [node]), { kind: 'cut', nodes: [node] }]
      : [],
  );

/** One partition can take the master away together with a replica, and leave the Sentinels their majority. */
function groupCuts(config: Config, state: State): readonly Move[] {
  if (config.servers < 3 || state.machines.some(({ side, status }) => side !== 'main' && status !== 'gone')) return [];
  const master = findMaster(state, state.epoch);
  return findLinkedReplicas(config, state, master)
    .map((replica) => [master, replica])
    .filter(
      (nodes) =>
        state.machines.filter((one, node) => isVoting(one) && !nodes.includes(node)).length >= config.sentinelMajority,
    )
    .map((nodes) => ({ kind: 'cut', nodes }));
}

function heals({ machines }: State): readonly Move[] {
  const on = (wanted: Machine['side']): number[] =>
    machines.flatMap(({ side, status }, node) => (side === wanted && status !== 'gone' ? [node] : []));
  return [...on('alone').map((node) => [node]), on('group')]
    .filter((nodes) => nodes.length > 0)
    .map((nodes) => ({ kind: 'heal', nodes }));
}
