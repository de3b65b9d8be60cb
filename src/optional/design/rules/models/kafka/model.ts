/**
 * Models one record in one partition of a Kafka topic, along with the controllers and the offsets topic that it depends
 * on.
 */
import type { DesignModel, DesignSystem, HarmSearch } from '#optional/design/rules/model.ts';
import { keyByZone } from '#optional/design/rules/zones.ts';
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
    // Network partitions get their own question (`splitStops`). A single one stops almost every durable configuration,
    // which would hide how many failed brokers the configuration tolerates.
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
      lostWrite: { system: createSystem(config, 'loss'), isHarmed: isRecordLost, outcome: describeKafkaLoss },
      // With acks=0, the broker never acknowledges a record, so this question doesn't apply.
      ...(config.acks !== '0' && {
        staleRead: {
          system: createSystem(config, 'read'),
          isHarmed: ({ missedAt }) => missedAt !== null,
          outcome: describeKafkaStaleRead,
        } satisfies Search,
      }),
      doneTwice: {
        system: createSystem(config, 'duplicate'),
        isHarmed: (state) => state.producer === 'confirmed' && brokerAt(state, state.leader ?? 0).copies > 1,
        outcome: () =>
          'The log contains the record twice, so consumers will get it twice. Without idempotence, the leader can’t tell a retry from a new record.',
      } satisfies Search,
      writesStop: createOutageSearch(config, 'outage', 'Producer'),
      consumersStop: createOutageSearch(toConsumerGroupConfig(settings), 'outage', 'Consumer'),
      splitStops: createOutageSearch(config, 'split', 'Producer'),
    };
  },
};

/**
 * Whether the producer counts the record as written, but either no broker has it, or a leader that can reach the
 * controller lacks it. In the second case, the followers will truncate their logs to match.
 */
function isRecordLost(state: State): boolean {
  if (state.producer !== 'confirmed') return false;
  const leader = state.leader === null ? null : brokerAt(state, state.leader);
  return (leader?.copies === 0 && reachesController(leader)) || state.brokers.every(({ copies }) => copies === 0);
}

function createOutageSearch(config: Config, focus: KafkaSearchFocus, clientName: 'Producer' | 'Consumer'): Search {
  // Duplicates make no difference to an outage.
  const system = createSystem({ ...config, isIdempotent: true }, focus, clientName);
  return {
    system,
    // Continue the run until the controller has reacted, so that the board shows why the work has stopped.
    isHarmed: (state, canReach) =>
      !canReach(system.hasSucceeded) && system.moves(state).every(({ kind }) => kind !== 'fence' && kind !== 'elect'),
    outcome: (state) => describeKafkaOutage(config, state, clientName === 'Consumer'),
  };
}

function createSystem(config: Config, focus: KafkaSearchFocus, clientName = 'Producer'): DesignSystem<State, Move> {
  // Controllers only fail in the outage search, so the other searches leave them out of the state key.
  const { onBrokers, elsewhere }: ControllerPlacement =
    focus === 'outage' ? config.controllers : { onBrokers: [], elsewhere: [] };
  const allZones = [...config.zones, ...elsewhere];
  /** The leader, the last leader and a deposed (zombie) leader each get their own code. Other brokers get 0. */
  const getRoleCode = (state: State, brokerId: number, isDeposed: boolean): number => {
    if (brokerId === state.leader) return 1;
    if (brokerId === state.lastLeader) return 2;
    return isDeposed && focus === 'read' ? 3 : 0;
  };
  /** Packs each broker's fields into a mixed-radix number, above the 0 and 1 of a controller that runs elsewhere. */
  const getStateKey = (state: State, zones?: readonly number[]): string => {
    const codes = state.brokers.map(({ copies, isDown, isCut, isDeposed, standing }, brokerId) => {
      const stateCode = (copies * 3 + (isDown ? 2 : Number(isCut))) * 3 + standingCodes[standing];
      return 2 + (stateCode * 4 + getRoleCode(state, brokerId, isDeposed)) * 2 + Number(onBrokers.includes(brokerId));
    });
    elsewhere.forEach((_, controller) => codes.push(Number(state.downControllers.includes(controller))));
    const recordCode = (((state.missedAt ?? -1) + 1) * 2 + Number(state.isVisible)) * 4 + producerCodes[state.producer];
    return String.fromCharCode(recordCode) + keyByZone(codes, zones);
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
    key: (state) => getStateKey(state, allZones),
    keyWithoutZones: (state) => getStateKey(state),
    faultOf: getKafkaFaultKind,
    isRepair: ({ kind }) => kind === 'restart' || kind === 'heal',
    hasSucceeded: ({ producer }) => producer === 'confirmed',
    sentence: (move, state) => describeKafkaMove(config, move, state),
    board: (state) => buildKafkaBoard(config, focus, clientName, state),
    events: (step) => buildKafkaEvents(config, focus, step),
  };
}

const producerCodes = { idle: 0, waiting: 1, unsure: 2, confirmed: 3 };
const standingCodes = { inSync: 0, eligible: 1, out: 2 };
