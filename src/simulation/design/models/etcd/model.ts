/** etcd in large steps. Its rules and their sources are in the content, in `designs/etcd.json`. */
import type { FaultKind } from '#simulation/design/faults.ts';
import type { DesignModel, DesignSystem, HarmSearch, SettingValues } from '#simulation/design/model.ts';
import { applyMove } from './apply.ts';
import { boardOf } from './board.ts';
import { eventsOf } from './events.ts';
import { allRetryMoves, allWriteMoves, lastingMoves, worthTrying, type Move } from './moves.ts';
import { configOf, form, refusal, type Config } from './settings.ts';
import { firstState, keyOf, workingLeader, type State } from './state.ts';
import { lossOutcome, sentenceOf, staleOutcome, stopOutcome } from './describe-run.ts';

const faults: readonly FaultKind[] = ['crash', 'powerLoss', 'lostDisk', 'pause', 'cut', 'lostMessage', 'lostZone'];

export const etcdModel: DesignModel = {
  id: 'etcd',
  settings: form,
  faults,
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
  refusal,
  searches,
};

const isConfirmed = ({ client }: State): boolean => client === 'confirmed';

function searches(settings: SettingValues): Readonly<Record<string, HarmSearch<State, Move>>> {
  const config = configOf(settings);
  const oneWrite = prunedSystemWith(config, allWriteMoves);
  const doneTwice: HarmSearch<State, Move> = {
    system: prunedSystemWith(config, allRetryMoves),
    isHarmed: ({ isDoneTwice }) => isDoneTwice,
    outcome: () =>
      'The client meant to add 1, but x went from 1 to 3. The first attempt was committed even though it timed out, and etcd can’t tell a retry from a new request.',
  };
  return {
    lostWrite: {
      system: oneWrite,
      isHarmed: (state) => isConfirmed(state) && state.members[workingLeader(config, state)]?.write === 'missing',
      outcome: lossOutcome,
    },
    staleRead: {
      system: oneWrite,
      isHarmed: ({ staleAt }) => staleAt !== null,
      outcome: (state) => staleOutcome(config, state),
    },
    ...(config.retry !== 'none' && { doneTwice }),
    writesStop: {
      system: systemWith(config, lastingMoves),
      isHarmed: (_, canReach) => !canReach(isConfirmed),
      outcome: (state) => stopOutcome(config, state),
    },
  };
}

const prunedSystemWith = (config: Config, moves: typeof lastingMoves): DesignSystem<State, Move> => ({
  ...systemWith(config, (_, state) => worthTrying(config, state, moves(config, state))),
  allMoves: (state) => moves(config, state),
});

function systemWith(config: Config, moves: typeof lastingMoves): DesignSystem<State, Move> {
  return {
    init: () => firstState(config),
    moves: (state) => moves(config, state),
    apply: (state, move) => applyMove(config, state, move),
    key: (state) => keyOf(config, state),
    faultOf: ({ kind }) => (kind === 'blackout' ? 'powerLoss' : (faults.find((fault) => fault === kind) ?? null)),
    isRepair: ({ kind }) => ['return', 'abandon', 'restore', 'force'].includes(kind),
    hasSucceeded: isConfirmed,
    sentence: (move, state) => sentenceOf(config, move, state),
    board: (state) => boardOf(config, state),
    events: (step) => eventsOf(config, step),
  };
}
