/** Redis with replicas and Sentinel, in large steps. Its rules and their sources are in the content, in `designs/redis.json`. */
import type { DesignModel, DesignSystem, HarmSearch, SettingValues } from '#simulation/design/model.ts';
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
  searches,
};

function searches(settings: SettingValues): Readonly<Record<string, HarmSearch<State, Move>>> {
  const config = toRedisConfig(settings);
  const oneWrite = systemWith(config, listPrunedRedisWriteMoves, listAllRedisWriteMoves);
  const twoMasters: HarmSearch<State, Move> = {
    system: systemWith(config, listPrunedTwoMasterMoves, listAllTwoMasterMoves),
    isHarmed: ({ client, writtenIn, epoch }) => client === 'confirmed' && writtenIn < epoch,
    outcome: (state) => describeTwoMasters(config, state),
  };
  return {
    lostWrite: {
      system: oneWrite,
      isHarmed: (state) => state.client === 'confirmed' && isGone(config, state, WITH_WRITE),
      outcome: (state) => describeRedisWriteLoss(config, state),
    },
    lostData: {
      system: systemWith(config, listDataLossMoves),
      isHarmed: (state) => isGone(config, state, WITHOUT_WRITE),
      outcome: (state) => describeRedisDataLoss(config, state),
    },
    ...(config.failover === 'sentinel' && { twoMasters }),
    staleRead: {
      system: oneWrite,
      isHarmed: ({ staleAt }) => staleAt !== null,
      outcome: (state) => describeRedisStaleRead(config, state),
    },
    writesStop: {
      system: systemWith(config, listRedisOutageMoves),
      isHarmed: (state, canReach) => state.client === 'idle' && !canReach(isServedByMaster),
      outcome: (state) => describeRedisOutage(config, state),
    },
  };
}

/** A master that is cut off does not count, because most clients cannot reach it. */
const isServedByMaster = (state: State): boolean =>
  state.client === 'confirmed' && state.machines[findMaster(state, state.writtenIn)]?.side === 'main';

/** No copy is left. The run goes on until there is a master again, if there can be one, so that the loss shows. */
function isGone(config: Config, state: State, data: DataVersion): boolean {
  if (state.machines.some(({ memory, disk }) => memory >= data || disk >= data)) return false;
  const master = state.machines[findMaster(state, state.epoch)];
  return master?.status === 'up' || listRedisRecoveryMoves(config, state).length === 0;
}

function systemWith(
  config: Config,
  moves: typeof listPrunedRedisWriteMoves,
  allMoves = moves,
): DesignSystem<State, Move> {
  const drawn = (state: State): State =>
    moves === listPrunedRedisWriteMoves ? state : replicateToAwaitedReplicas(config, state);
  const inOneZone = { ...config, machines: config.machines.map((machine) => ({ ...machine, zone: 0 })) };
  return {
    ...(config.machines.some(({ zone }) => zone > 0) && {
      keyWithoutZones: (state: State) => redisStateKey(inOneZone, state),
    }),
    init: () => initialRedisState(config),
    moves: (state) => moves(config, state),
    allMoves: (state) => allMoves(config, state),
    apply: (state, move) => applyRedisMove(config, state, move),
    key: (state) => redisStateKey(config, state),
    faultOf: ({ kind }) => redisFaultKinds.find((fault) => fault === kind) ?? null,
    isRepair: ({ kind }) =>
      kind === 'restart' || kind === 'heal' || (kind === 'promote' && config.failover === 'manual'),
    hasSucceeded: ({ client }) => client === 'confirmed',
    sentence: (move, state) => describeRedisMove(config, move, state),
    board: (state) => buildRedisBoard(config, drawn(state)),
    events: (step) => buildRedisEvents(config, { ...step, after: drawn(step.after) }),
  };
}
