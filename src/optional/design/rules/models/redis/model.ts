/**
 * A coarse-grained model of Redis with replicas and Sentinel. Its rules and their sources are in the course's
 * `designs/redis.json`.
 */
import type { DesignModel, DesignSystem, HarmSearch, SettingValues } from '#optional/design/rules/model.ts';
import { applyRedisMove } from './apply.ts';
import { buildRedisBoard, replicateToAwaitedReplicas } from './board.ts';
import { buildRedisEvents } from './events.ts';
import {
  listAllTwoMasterMoves,
  listAllRedisWriteMoves,
  redisFaultKinds,
  listRedisOutageMoves,
  listDataLossMoves,
  listRedisRecoveryMoves,
  listPrunedTwoMasterMoves,
  listPrunedRedisWriteMoves,
  type Move,
} from './moves.ts';
import { toRedisConfig, redisSettings, type Config } from './settings.ts';
import {
  initialRedisState,
  redisStateKey,
  findMaster,
  WITH_WRITE,
  WITHOUT_WRITE,
  type DataVersion,
  type State,
} from './state.ts';
import {
  describeRedisDataLoss,
  describeRedisWriteLoss,
  describeRedisMove,
  describeRedisStaleRead,
  describeRedisOutage,
  describeTwoMasters,
} from './describe-run.ts';

export const redisModel: DesignModel = {
  id: 'redis',
  settings: redisSettings,
  faults: redisFaultKinds,
  questions: [
    {
      id: 'lostData',
      harm: 'lostWrite',
      severity: 'loss',
      title: 'All data is lost',
      text: 'Can the whole data set be lost?',
      effect: 'lose the whole data set',
      implies: ['lostWrite'],
    },
    {
      id: 'lostWrite',
      harm: 'lostWrite',
      severity: 'loss',
      title: 'An acknowledged write is lost',
      text: 'Can an acknowledged write be lost?',
      effect: 'lose an acknowledged write',
    },
    {
      id: 'twoMasters',
      harm: 'lostWrite',
      severity: 'loss',
      title: 'Two masters acknowledge writes',
      text: 'Can a replaced master keep acknowledging writes?',
      effect: 'let a replaced master keep acknowledging writes',
      implies: ['lostWrite'],
    },
    {
      id: 'writesStop',
      harm: 'writesStop',
      severity: 'outage',
      title: 'Writes stop',
      text: 'Can writes stop?',
      effect: 'stop all writes',
    },
    {
      id: 'staleRead',
      harm: 'staleRead',
      severity: 'passing',
      title: 'A read is stale',
      text: 'Can a read be stale?',
      effect: 'cause a stale read',
    },
  ],
  searches: createSearches,
};

function createSearches(settings: SettingValues): Readonly<Record<string, HarmSearch<State, Move>>> {
  const config = toRedisConfig(settings);
  const singleWriteSystem = createSystem(config, listPrunedRedisWriteMoves, listAllRedisWriteMoves);
  const twoMastersSearch: HarmSearch<State, Move> = {
    system: createSystem(config, listPrunedTwoMasterMoves, listAllTwoMasterMoves),
    isHarmed: ({ client, writtenIn, epoch }) => client === 'confirmed' && writtenIn < epoch,
    outcome: (state) => describeTwoMasters(config, state),
  };
  return {
    lostWrite: {
      system: singleWriteSystem,
      isHarmed: (state) => state.client === 'confirmed' && isVersionLost(config, state, WITH_WRITE),
      outcome: (state) => describeRedisWriteLoss(config, state),
    },
    lostData: {
      system: createSystem(config, listDataLossMoves),
      isHarmed: (state) => isVersionLost(config, state, WITHOUT_WRITE),
      outcome: (state) => describeRedisDataLoss(config, state),
    },
    ...(config.failover === 'sentinel' && { twoMasters: twoMastersSearch }),
    staleRead: {
      system: singleWriteSystem,
      isHarmed: ({ staleAt }) => staleAt !== null,
      outcome: (state) => describeRedisStaleRead(config, state),
    },
    writesStop: {
      system: createSystem(config, listRedisOutageMoves),
      isHarmed: (state, canReach) => state.client === 'idle' && !canReach(isServedByMaster),
      outcome: (state) => describeRedisOutage(config, state),
    },
  };
}

/** A master that's cut off doesn't count, because most clients can't reach it. */
const isServedByMaster = (state: State): boolean =>
  state.client === 'confirmed' && state.machines[findMaster(state, state.writtenIn)]?.side === 'main';

/**
 * Whether no machine has this version of the data, or a newer one. If a master can still come up, the run continues
 * until one does, so that the loss is visible.
 */
function isVersionLost(config: Config, state: State, version: DataVersion): boolean {
  if (state.machines.some(({ memory, disk }) => memory >= version || disk >= version)) return false;
  const master = state.machines[findMaster(state, state.epoch)];
  return master?.status === 'up' || listRedisRecoveryMoves(config, state).length === 0;
}

function createSystem(
  config: Config,
  listMoves: typeof listPrunedRedisWriteMoves,
  listAllMoves = listMoves,
): DesignSystem<State, Move> {
  // Only the single-write system has explicit `copy` moves before the acknowledgement. The others use `serve`.
  const toDisplayState = (state: State): State =>
    listMoves === listPrunedRedisWriteMoves ? state : replicateToAwaitedReplicas(config, state);
  const singleZoneConfig = { ...config, machines: config.machines.map((machine) => ({ ...machine, zone: 0 })) };
  return {
    ...(config.machines.some(({ zone }) => zone > 0) && {
      keyWithoutZones: (state: State) => redisStateKey(singleZoneConfig, state),
    }),
    init: () => initialRedisState(config),
    moves: (state) => listMoves(config, state),
    allMoves: (state) => listAllMoves(config, state),
    apply: (state, move) => applyRedisMove(config, state, move),
    key: (state) => redisStateKey(config, state),
    faultOf: ({ kind }) => redisFaultKinds.find((fault) => fault === kind) ?? null,
    isRepair: ({ kind }) =>
      kind === 'restart' || kind === 'heal' || (kind === 'promote' && config.failover === 'manual'),
    hasSucceeded: ({ client }) => client === 'confirmed',
    sentence: (move, state) => describeRedisMove(config, move, state),
    board: (state) => buildRedisBoard(config, toDisplayState(state)),
    events: (step) => buildRedisEvents(config, { ...step, after: toDisplayState(step.after) }),
  };
}
