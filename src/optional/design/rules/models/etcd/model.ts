/** A coarse-grained model of etcd. Its rules and their sources are in the course's `designs/etcd.json`. */
import type { FaultKind } from '#optional/design/rules/faults.ts';
import type { DesignModel, DesignSystem, HarmSearch, SettingValues } from '#optional/design/rules/model.ts';
import { applyEtcdMove } from './apply.ts';
import { buildEtcdBoard } from './board.ts';
import { buildEtcdEvents } from './events.ts';
import { listEtcdRetryMoves, listEtcdWriteMoves, listEtcdOutageMoves, pruneEtcdMoves, type Move } from './moves.ts';
import { toEtcdConfig, etcdSettings, validateEtcdSettings, type Config } from './settings.ts';
import { initialEtcdState, etcdStateKey, findWorkingLeader, type State } from './state.ts';
import { describeEtcdLoss, describeEtcdMove, describeEtcdStaleRead, describeEtcdOutage } from './describe-run.ts';

const etcdFaultKinds: readonly FaultKind[] = [
  'crash',
  'powerLoss',
  'lostDisk',
  'pause',
  'cut',
  'lostMessage',
  'lostZone',
];

export const etcdModel: DesignModel = {
  id: 'etcd',
  settings: etcdSettings,
  faults: etcdFaultKinds,
  questions: [
    {
      id: 'lostWrite',
      harm: 'lostWrite',
      severity: 'loss',
      title: 'An acknowledged write is lost',
      text: 'Can an acknowledged write be lost?',
      effect: 'lose an acknowledged write',
      implies: ['staleRead'],
    },
    {
      id: 'doneTwice',
      harm: 'doneTwice',
      severity: 'loss',
      title: 'A change is applied twice',
      text: 'Can a change be applied twice?',
      effect: 'cause a change to be applied twice',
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
  refusal: validateEtcdSettings,
  searches: createSearches,
};

const isAcknowledged = ({ client }: State): boolean => client === 'confirmed';

function createSearches(settings: SettingValues): Readonly<Record<string, HarmSearch<State, Move>>> {
  const config = toEtcdConfig(settings);
  const singleWriteSystem = createPrunedSystem(config, listEtcdWriteMoves);
  const doneTwiceSearch: HarmSearch<State, Move> = {
    system: createPrunedSystem(config, listEtcdRetryMoves),
    isHarmed: ({ isDoneTwice }) => isDoneTwice,
    outcome: () =>
      'The client meant to add 1, but x went from 1 to 3. The first attempt was committed even though it timed out, and etcd can’t tell a retry from a new request.',
  };
  return {
    lostWrite: {
      system: singleWriteSystem,
      isHarmed: (state) =>
        isAcknowledged(state) && state.members[findWorkingLeader(config, state)]?.write === 'missing',
      outcome: describeEtcdLoss,
    },
    staleRead: {
      system: singleWriteSystem,
      isHarmed: ({ staleAt }) => staleAt !== null,
      outcome: (state) => describeEtcdStaleRead(config, state),
    },
    ...(config.retry !== 'none' && { doneTwice: doneTwiceSearch }),
    writesStop: {
      system: createSystem(config, listEtcdOutageMoves),
      isHarmed: (_, canReach) => !canReach(isAcknowledged),
      outcome: (state) => describeEtcdOutage(config, state),
    },
  };
}

/** Creates a system that searches the pruned moves, and keeps the full list as `allMoves` for the property tests. */
const createPrunedSystem = (config: Config, listMoves: typeof listEtcdOutageMoves): DesignSystem<State, Move> => ({
  ...createSystem(config, (_, state) => pruneEtcdMoves(config, state, listMoves(config, state))),
  allMoves: (state) => listMoves(config, state),
});

function createSystem(config: Config, listMoves: typeof listEtcdOutageMoves): DesignSystem<State, Move> {
  return {
    init: () => initialEtcdState(config),
    moves: (state) => listMoves(config, state),
    apply: (state, move) => applyEtcdMove(config, state, move),
    key: (state) => etcdStateKey(config, state),
    faultOf: ({ kind }) =>
      kind === 'blackout' ? 'powerLoss' : (etcdFaultKinds.find((fault) => fault === kind) ?? null),
    isRepair: ({ kind }) => ['return', 'abandon', 'restore', 'force'].includes(kind),
    hasSucceeded: isAcknowledged,
    sentence: (move, state) => describeEtcdMove(config, move, state),
    board: (state) => buildEtcdBoard(config, state),
    events: (step) => buildEtcdEvents(config, step),
  };
}
