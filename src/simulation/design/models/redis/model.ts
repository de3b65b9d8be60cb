/** Redis with replicas and Sentinel, in large steps. Its rules and their sources are in the content, in `designs/redis.json`. */
import type { DesignModel, DesignSystem, HarmSearch, SettingValues } from '#simulation/design/model.ts';
import { applyMove } from './apply.ts';
import { boardOf, withAwaitedCopies } from './board.ts';
import { eventsOf } from './events.ts';
import {
  allTwoMasterMoves,
  allWriteMoves,
  faultKinds,
  lastingMoves,
  oldDataMoves,
  recoveryMoves,
  twoMasterMoves,
  writeMoves,
  type Move,
} from './moves.ts';
import { configOf, form, type Config } from './settings.ts';
import { firstState, keyOf, masterOf, WITH_WRITE, WITHOUT_WRITE, type Data, type State } from './state.ts';
import { emptyOutcome, lossOutcome, sentenceOf, staleOutcome, stopOutcome, twoMastersOutcome } from './describe-run.ts';

export const redisModel: DesignModel = {
  id: 'redis',
  settings: form,
  faults: faultKinds,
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
  const config = configOf(settings);
  const oneWrite = systemWith(config, writeMoves, allWriteMoves);
  const twoMasters: HarmSearch<State, Move> = {
    system: systemWith(config, twoMasterMoves, allTwoMasterMoves),
    isHarmed: ({ client, writtenIn, epoch }) => client === 'confirmed' && writtenIn < epoch,
    outcome: (state) => twoMastersOutcome(config, state),
  };
  return {
    lostWrite: {
      system: oneWrite,
      isHarmed: (state) => state.client === 'confirmed' && isGone(config, state, WITH_WRITE),
      outcome: (state) => lossOutcome(config, state),
    },
    lostData: {
      system: systemWith(config, oldDataMoves),
      isHarmed: (state) => isGone(config, state, WITHOUT_WRITE),
      outcome: (state) => emptyOutcome(config, state),
    },
    ...(config.failover === 'sentinel' && { twoMasters }),
    staleRead: {
      system: oneWrite,
      isHarmed: ({ staleAt }) => staleAt !== null,
      outcome: (state) => staleOutcome(config, state),
    },
    writesStop: {
      system: systemWith(config, lastingMoves),
      isHarmed: (state, canReach) => state.client === 'idle' && !canReach(isServedByMaster),
      outcome: (state) => stopOutcome(config, state),
    },
  };
}

/** A master that is cut off does not count, because most clients cannot reach it. */
const isServedByMaster = (state: State): boolean =>
  state.client === 'confirmed' && state.machines[masterOf(state, state.writtenIn)]?.side === 'main';

/** No copy is left. The run goes on until there is a master again, if there can be one, so that the loss shows. */
function isGone(config: Config, state: State, data: Data): boolean {
  if (state.machines.some(({ memory, disk }) => memory >= data || disk >= data)) return false;
  const master = state.machines[masterOf(state, state.epoch)];
  return master?.status === 'up' || recoveryMoves(config, state).length === 0;
}

function systemWith(config: Config, moves: typeof writeMoves, allMoves = moves): DesignSystem<State, Move> {
  const drawn = (state: State): State => (moves === writeMoves ? state : withAwaitedCopies(config, state));
  const inOneZone = { ...config, machines: config.machines.map((machine) => ({ ...machine, zone: 0 })) };
  return {
    ...(config.machines.some(({ zone }) => zone > 0) && { keyWithoutZones: (state: State) => keyOf(inOneZone, state) }),
    init: () => firstState(config),
    moves: (state) => moves(config, state),
    allMoves: (state) => allMoves(config, state),
    apply: (state, move) => applyMove(config, state, move),
    key: (state) => keyOf(config, state),
    faultOf: ({ kind }) => faultKinds.find((fault) => fault === kind) ?? null,
    isRepair: ({ kind }) =>
      kind === 'restart' || kind === 'heal' || (kind === 'promote' && config.failover === 'manual'),
    hasSucceeded: ({ client }) => client === 'confirmed',
    sentence: (move, state) => sentenceOf(config, move, state),
    board: (state) => boardOf(config, drawn(state)),
    events: (step) => eventsOf(config, { ...step, after: drawn(step.after) }),
  };
}
