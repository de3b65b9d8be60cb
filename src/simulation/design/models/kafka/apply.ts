/** What each move does to a Kafka partition. */
import type { BrokerFailure, KafkaSearchFocus, Move } from './moves.ts';
import type { Config } from './settings.ts';
import {
  brokerAt,
  findBrokers,
  inSyncSet,
  isVisibleToConsumers,
  reachesController,
  withBrokers,
  type ElectionKind,
  type State,
} from './state.ts';

const failed = { isDown: true, isCut: false, isDeposed: false };

export function applyKafkaMove(config: Config, focus: KafkaSearchFocus, state: State, move: Move): State {
  switch (move.kind) {
    case 'send':
      return afterSending(config, state);
    case 'lostRecord':
      return { ...state, producer: 'confirmed' };
    case 'confirm':
      return { ...state, producer: 'confirmed', isVisible: focus === 'read' && config.acks === 'all' };
    case 'lostReply':
      return { ...state, producer: 'unsure' };
    case 'fetch':
      return caughtUp(state, move.brokers);
    case 'rejoin':
      return afterRejoining(config, focus, state, move.at);
    case 'read':
      return { ...state, missedAt: move.at };
    case 'fence':
      return fenceBroker(config, state, move.at);
    case 'elect':
      return afterElection(config, state, move.at, move.by);
    case 'restart':
      // Only with eligible leader replicas does the controller ask whether a broker has shut down cleanly.
      return withBrokers(state, [move.at], { isDown: false, ...(config.tracksEligible && { standing: 'out' }) });
    case 'crash':
    case 'powerLoss':
    case 'lostDisk':
      return afterFailure(config, state, move.at, move.kind);
    case 'controllerFails':
      return { ...state, downControllers: [...state.downControllers, move.controller] };
    case 'lostZone':
      return afterLostZone(config, focus, state, move.brokers);
    case 'cut':
      return withBrokers(healed(state), move.brokers, { isCut: true });
    case 'heal':
      return healed(state);
  }
}

const copiesOnLeader = (state: State): number => brokerAt(state, state.leader ?? 0).copies;

const caughtUp = (state: State, followers: readonly number[]): State =>
  withBrokers(state, followers, { copies: copiesOnLeader(state) });

function afterSending(config: Config, state: State): State {
  const copies = config.isIdempotent ? 1 : copiesOnLeader(state) + 1;
  const next = withBrokers(state, [state.leader ?? 0], { copies });
  return { ...next, producer: config.acks === '0' ? 'confirmed' : 'waiting' };
}

function afterRejoining(config: Config, focus: KafkaSearchFocus, state: State, at: number): State {
  const isVisible = focus === 'read' && isVisibleToConsumers(config, state);
  return { ...afterJoining(config, caughtUp(state, [at]), at), isVisible };
}

function afterFailure(config: Config, state: State, at: number, failure: BrokerFailure): State {
  const keepsLog = failure === 'crash' || (failure === 'powerLoss' && config.flushes);
  const copies = keepsLog ? brokerAt(state, at).copies : 0;
  return withBrokers(state, [at], { ...failed, isWiped: failure === 'lostDisk', copies });
}

function afterLostZone(config: Config, focus: KafkaSearchFocus, state: State, brokers: readonly number[]): State {
  const next = withBrokers(state, brokers, { ...failed, isWiped: true, copies: 0 });
  if (focus !== 'outage') return next;
  const lostZone = config.zones[brokers[0] ?? 0];
  const downControllers = config.controllers.elsewhere.flatMap((zone, at) =>
    zone === lostZone || state.downControllers.includes(at) ? at : [],
  );
  return { ...next, downControllers };
}

const healed = (state: State): State =>
  withBrokers(
    state,
    findBrokers(state, (broker) => !reachesController(broker)),
    { isCut: false, isDeposed: false },
  );

/** Below `min.insync.replicas` nothing more is committed, so a broker that leaves then has every committed record. */
export function fenceBroker(config: Config, state: State, at: number): State {
  const left = inSyncSet(state).length - 1;
  const isEligible = left < (config.tracksEligible ? config.minInSync : 1);
  const next = withBrokers(state, [at], {
    standing: isEligible ? 'eligible' : 'out',
    isDeposed: at === state.leader && brokerAt(state, at).isCut,
  });
  if (at !== state.leader) return next;
  const producer = state.producer === 'waiting' ? 'unsure' : state.producer;
  return { ...next, leader: null, lastLeader: left === 0 ? at : null, producer, isVisible: false };
}

function afterJoining(config: Config, state: State, at: number): State {
  const next = withBrokers(state, [at], { standing: 'inSync' });
  return inSyncSet(next).length < config.minInSync ? next : withoutEligible(next);
}

function afterElection(config: Config, state: State, at: number, by: ElectionKind): State {
  const next = afterJoining(config, { ...state, leader: at, lastLeader: null }, at);
  return by === 'unclean' ? withoutEligible(next) : next;
}

const withoutEligible = (state: State): State =>
  withBrokers(
    state,
    findBrokers(state, ({ standing }) => standing === 'eligible'),
    { standing: 'out' },
  );
