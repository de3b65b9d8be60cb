/** Builds the timeline events for each step of a Kafka run. */
import {
  ACKNOWLEDGED,
  alert,
  failureLabels,
  lostMessage,
  mark,
  message,
  NETWORK_CHANGE,
  partition,
  when,
  type StepEvent,
  type Transition,
} from '#optional/design/rules/step-events.ts';
import { zoneLossEvents } from '#optional/design/rules/zones.ts';
import { getClientNodeIndex, formatIsrStatus } from './board.ts';
import type { KafkaSearchFocus, Move } from './moves.ts';
import type { Config } from './settings.ts';
import { brokerAt, findBrokers, type State } from './state.ts';
import { formatBrokerNames } from './describe-run.ts';

type Step = Transition<State, Move>;

export function buildKafkaEvents(config: Config, focus: KafkaSearchFocus, step: Step): readonly StepEvent[] {
  const brokersLosingRecord = findBrokers(
    step.after,
    ({ copies }, brokerId) => copies === 0 && brokerAt(step.before, brokerId).copies > 0,
  );
  return [
    ...buildMoveEvents(config, getClientNodeIndex(config, focus), step),
    mark('harm', brokersLosingRecord, 'loses the record'),
  ];
}

function buildMoveEvents(config: Config, client: number, step: Step): readonly StepEvent[] {
  const { before, move, after } = step;
  const leader = before.leader ?? 0;
  const assumedSuccessEvents = when(config.acks === '0', mark('fact', client, 'assumes success'));
  switch (move.kind) {
    case 'send':
      return [
        message(client, leader, before.producer === 'idle' ? 'record' : 'retry'),
        buildAppendEvent(config, step),
        ...assumedSuccessEvents,
      ];
    case 'lostRecord':
      return [lostMessage(client, leader, 'record'), ...assumedSuccessEvents];
    case 'confirm':
      return [message(leader, client, ACKNOWLEDGED)];
    case 'lostReply':
      return [lostMessage(leader, client, 'response')];
    case 'fetch':
      return buildFetchEvents(config, after, move.brokers);
    case 'rejoin':
      return [...buildFetchEvents(config, after, [move.at]), mark('fact', move.at, 'in sync')];
    case 'read': {
      const consumer = client + 1;
      return [
        message(consumer, move.at, 'fetch'),
        message(move.at, consumer, 'no record'),
        mark('harm', consumer, 'stale read'),
      ];
    }
    case 'fence':
      return [mark('fact', move.at, `fenced, ${formatIsrStatus(config, brokerAt(after, move.at))}`)];
    case 'elect': {
      const isMissingRecord = after.producer === 'confirmed' && brokerAt(after, move.at).copies === 0;
      return [
        mark('crown', move.at, move.by === 'unclean' ? 'unclean leader' : 'elected leader'),
        ...when(isMissingRecord, mark('harm', move.at, 'lacks the record')),
      ];
    }
    case 'restart':
      // A broker always restarts on the controller's side of a network partition.
      return [mark('recovery', move.at, 'restarts'), NETWORK_CHANGE];
    case 'controllerFails':
      return [alert(`a controller ${failureLabels[move.by]}`)];
    case 'lostZone':
      return zoneLossEvents(config.zones, config.zones[move.brokers[0] ?? 0] ?? 0);
    case 'cut':
      return [partition(formatBrokerNames(move.brokers))];
    case 'heal':
      return [
        NETWORK_CHANGE,
        mark(
          'fact',
          findBrokers(before, ({ isCut }) => isCut),
          'reaches controller',
        ),
      ];
    default:
      return [mark('stop', move.at, failureLabels[move.kind])];
  }
}

function buildStoredRecordEvent({ flushesEveryRecord }: Config, brokers: readonly number[], copies: number): StepEvent {
  if (copies > 1) return mark('harm', brokers, `${copies} copies`);
  return mark('fact', brokers, `record ${flushesEveryRecord ? 'on disk' : 'in memory'}`);
}

function buildAppendEvent(config: Config, { before, after }: Step): StepEvent {
  const leader = before.leader ?? 0;
  const { copies } = brokerAt(after, leader);
  return copies > brokerAt(before, leader).copies
    ? buildStoredRecordEvent(config, [leader], copies)
    : mark('action', leader, 'ignores the duplicate');
}

function buildFetchEvents(config: Config, state: State, followers: readonly number[]): readonly StepEvent[] {
  const leader = state.leader ?? 0;
  const { copies } = brokerAt(state, leader);
  return [
    message(leader, followers, copies > 0 ? 'record' : 'no record'),
    ...when(copies > 0, buildStoredRecordEvent(config, followers, copies)),
  ];
}
