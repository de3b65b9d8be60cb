/** One record in one partition of a Kafka topic, with the controllers and the offsets topic that it depends on. */
import type { DesignModel, DesignSystem, HarmSearch } from '#simulation/design/model.ts';
import { keyByZone } from '#simulation/design/zones.ts';
import { applyKafkaMove } from './apply.ts';
import { buildKafkaBoard } from './board.ts';
import { buildKafkaEvents } from './events.ts';
import type { ControllerPlacement } from './controller-placement.ts';
import {
  listAllKafkaMoves,
  getKafkaFaultKind,
  listPrunedKafkaMoves,
  type KafkaSearchFocus,
  type Move,
} from './moves.ts';
import { toKafkaConfig, toConsumerGroupConfig, kafkaSettings, validateKafkaSettings, type Config } from './settings.ts';
import { brokerAt, reachesController, type State } from './state.ts';
import { describeKafkaLoss, describeKafkaStaleRead, describeKafkaMove, describeKafkaOutage } from './describe-run.ts';

type Search = HarmSearch<State, Move>;

export const kafkaModel: DesignModel = {
  id: 'kafka',
  settings: kafkaSettings,
  faults: ['crash', 'powerLoss', 'lostDisk', 'cut', 'lostMessage', 'lostZone'],
  questions: [
    {
      id: 'lostWrite',
      harm: 'lostWrite',
      severity: 'loss',
      title: 'An acknowledged record is lost',
      text: 'Can an acknowledged record be lost?',
      effect: 'lose an acknowledged record',
      implies: ['staleRead'],
    },
    {
      id: 'staleRead',
      harm: 'staleRead',
      severity: 'passing',
      title: 'A fetch misses a record',
      text: 'Can a fetch miss a record that’s already been acknowledged?',
      effect: 'make a fetch miss an acknowledged record',
    },
    {
      id: 'doneTwice',
      harm: 'doneTwice',
      severity: 'loss',
      title: 'A record is written twice',
      text: 'Can the producer’s own retries write a record twice?',
      effect: 'make the producer’s retries write a record twice',
    },
    // One cut stops almost every durable set-up, which would hide how many failed brokers it tolerates.
    {
      id: 'writesStop',
      harm: 'writesStop',
      severity: 'outage',
      title: 'Writes stop',
      text: 'Can server failures stop writes?',
      effect: 'stop writes',
      implies: ['consumersStop'],
    },
    {
      id: 'consumersStop',
      harm: 'writesStop',
      severity: 'outage',
      title: 'Consumers stop',
      text: 'Can server failures stop a consumer group?',
      effect: 'stop a consumer group',
    },
    {
      id: 'splitStops',
      harm: 'writesStop',
      severity: 'outage',
      title: 'A network partition stops writes',
      text: 'Can a network partition stop writes?',
      effect: 'stop writes while every broker is up',
      isTradeOff: true,
    },
  ],
  refusal: validateKafkaSettings,
  searches: (settings) => {
    const config = toKafkaConfig(settings);
    return {
      lostWrite: { system: systemFor(config, 'loss'), isHarmed: isLost, outcome: describeKafkaLoss },
      // With acks=0, no broker confirms anything.
      ...(config.acks !== '0' && {
        staleRead: {
          system: systemFor(config, 'read'),
          isHarmed: ({ missedAt }) => missedAt !== null,
          outcome: describeKafkaStaleRead,
        } satisfies Search,
      }),
      doneTwice: {
        system: systemFor(config, 'duplicate'),
        isHarmed: (state) => state.producer === 'confirmed' && brokerAt(state, state.leader ?? 0).copies > 1,
        outcome: () =>
          'The log contains the record twice, so consumers will get it twice. Without idempotence, the leader can’t tell a retry from a new record.',
      } satisfies Search,
      writesStop: stopSearch(config, 'outage', 'Producer'),
      consumersStop: stopSearch(toConsumerGroupConfig(settings), 'outage', 'Consumer'),
      splitStops: stopSearch(config, 'split', 'Producer'),
    };
  },
};

function isLost(state: State): boolean {
  if (state.producer !== 'confirmed') return false;
  const leader = state.leader === null ? null : brokerAt(state, state.leader);
  return (leader?.copies === 0 && reachesController(leader)) || state.brokers.every(({ copies }) => copies === 0);
}

function stopSearch(config: Config, focus: KafkaSearchFocus, client: 'Producer' | 'Consumer'): Search {
  // Duplicates make no difference to an outage.
  const system = systemFor({ ...config, isIdempotent: true }, focus, client);
  return {
    system,
    // The run goes on until the controller has reacted, so that the board shows why the work has stopped.
    isHarmed: (state, canReach) =>
      !canReach(system.hasSucceeded) && system.moves(state).every(({ kind }) => kind !== 'fence' && kind !== 'elect'),
    outcome: (state) => describeKafkaOutage(config, state, client === 'Consumer'),
  };
}

function systemFor(config: Config, focus: KafkaSearchFocus, client = 'Producer'): DesignSystem<State, Move> {
  const { onBrokers, elsewhere }: ControllerPlacement =
    focus === 'outage' ? config.controllers : { onBrokers: [], elsewhere: [] };
  const allZones = [...config.zones, ...elsewhere];
  const leaderLetter = (state: State, at: number, isDeposed: boolean): string => {
    if (at === state.leader) return 'L';
    if (at === state.lastLeader) return 'l';
    return isDeposed && focus === 'read' ? 'z' : '';
  };
  const keyOf = (state: State, zones?: readonly number[]): string => {
    const brokers = state.brokers.map(({ copies, isDown, isCut, isDeposed, standing }, at) => {
      const part = leaderLetter(state, at, isDeposed);
      return `${copies}${statusLetter(isDown, isCut)}${standing[0]}${part}${onBrokers.includes(at) ? '+' : ''}`;
    });
    const controllers = elsewhere.map((_, at) => (state.downControllers.includes(at) ? '-' : '+'));
    return `${state.producer}${state.isVisible}${state.missedAt}${keyByZone([...brokers, ...controllers], zones)}`;
  };
  return {
    init: () => ({
      brokers: config.zones.map(() => ({
        copies: 0,
        isDown: false,
        isCut: false,
        isDeposed: false,
        isWiped: false,
        standing: 'inSync',
      })),
      downControllers: [],
      leader: 0,
      lastLeader: null,
      producer: 'idle',
      isVisible: false,
      missedAt: null,
    }),
    moves: (state) => listPrunedKafkaMoves(config, focus, state),
    allMoves: (state) => listAllKafkaMoves(config, focus, state),
    apply: (state, move) => applyKafkaMove(config, focus, state, move),
    key: (state) => keyOf(state, allZones),
    keyWithoutZones: (state) => keyOf(state),
    faultOf: getKafkaFaultKind,
    isRepair: ({ kind }) => kind === 'restart' || kind === 'heal',
    hasSucceeded: ({ producer }) => producer === 'confirmed',
    sentence: (move, state) => describeKafkaMove(config, move, state),
    board: (state) => buildKafkaBoard(config, focus, client, state),
    events: (step) => buildKafkaEvents(config, focus, step),
  };
}

function statusLetter(isDown: boolean, isCut: boolean): string {
  if (isDown) return 'd';
  return isCut ? 'c' : 'u';
}
