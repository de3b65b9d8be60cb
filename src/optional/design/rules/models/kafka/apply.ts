/** Applies a move to a Kafka partition. */
import type { BrokerFailure, KafkaSearchFocus, Move } from './moves.ts';
import type { Config } from './settings.ts';
import {
  brokerAt,
  findBrokers,
  findInSyncBrokers,
  isVisibleToConsumers,
  reachesController,
  updateBrokers,
  type ElectionKind,
  type State,
} from './state.ts';

const failedBroker = { isDown: true, isCut: false, isDeposed: false };

export function applyKafkaMove(config: Config, focus: KafkaSearchFocus, state: State, move: Move): State {
  switch (move.kind) {
    case 'send':
      return applySend(config, state);
    case 'lostRecord':
      return { ...state, producer: 'confirmed' };
    case 'confirm':
      // With acks=all, the high watermark has passed the record by now. Only the stale-read search tracks that.
      return { ...state, producer: 'confirmed', isVisible: focus === 'read' && config.acks === 'all' };
    case 'lostReply':
      return { ...state, producer: 'unsure' };
    case 'fetch':
      return catchUpFollowers(state, move.brokers);
    case 'rejoin':
      return applyRejoin(config, focus, state, move.at);
    case 'read':
      return { ...state, missedAt: move.at };
    case 'fence':
      return fenceBroker(config, state, move.at);
    case 'elect':
      return applyElection(config, state, move.at, move.by);
    case 'restart':
      // The controller only checks whether a broker shut down cleanly if eligible leader replicas are enabled.
      return updateBrokers(state, [move.at], {
        isDown: false,
        ...(config.hasEligibleLeaderReplicas && { standing: 'out' }),
      });
    case 'crash':
    case 'powerLoss':
    case 'lostDisk':
      return applyBrokerFailure(config, state, move.at, move.kind);
    case 'controllerFails':
      return { ...state, downControllers: [...state.downControllers, move.controller] };
    case 'lostZone':
      return applyZoneLoss(config, focus, state, move.brokers);
    case 'cut':
      return updateBrokers(healNetwork(state), move.brokers, { isCut: true });
    case 'heal':
      return healNetwork(state);
  }
}

const countRecordsOnLeader = (state: State): number => brokerAt(state, state.leader ?? 0).copies;

const catchUpFollowers = (state: State, followers: readonly number[]): State =>
  updateBrokers(state, followers, { copies: countRecordsOnLeader(state) });

function applySend(config: Config, state: State): State {
  const copies = config.isIdempotent ? 1 : countRecordsOnLeader(state) + 1;
  const nextState = updateBrokers(state, [state.leader ?? 0], { copies });
  return { ...nextState, producer: config.acks === '0' ? 'confirmed' : 'waiting' };
}

function applyRejoin(config: Config, focus: KafkaSearchFocus, state: State, brokerId: number): State {
  const isVisible = focus === 'read' && isVisibleToConsumers(config, state);
  return { ...addToIsr(config, catchUpFollowers(state, [brokerId]), brokerId), isVisible };
}

function applyBrokerFailure(config: Config, state: State, brokerId: number, failure: BrokerFailure): State {
  const keepsLog = failure === 'crash' || (failure === 'powerLoss' && config.flushesEveryRecord);
  const copies = keepsLog ? brokerAt(state, brokerId).copies : 0;
  return updateBrokers(state, [brokerId], { ...failedBroker, isWiped: failure === 'lostDisk', copies });
}

function applyZoneLoss(config: Config, focus: KafkaSearchFocus, state: State, brokers: readonly number[]): State {
  const nextState = updateBrokers(state, brokers, { ...failedBroker, isWiped: true, copies: 0 });
  // Only the outage search tracks the controllers that run outside the partition's brokers.
  if (focus !== 'outage') return nextState;
  const lostZone = config.zones[brokers[0] ?? 0];
  const downControllers = config.controllers.elsewhere.flatMap((zone, controller) =>
    zone === lostZone || state.downControllers.includes(controller) ? controller : [],
  );
  return { ...nextState, downControllers };
}

const healNetwork = (state: State): State =>
  updateBrokers(
    state,
    findBrokers(state, (broker) => !reachesController(broker)),
    { isCut: false, isDeposed: false },
  );

/**
 * Removes a broker from the in-sync set (ISR). If it was the leader, the partition has no leader until an election.
 *
 * Nothing is committed while the ISR is below `min.insync.replicas`, so a broker that leaves at that point has every
 * committed record and stays eligible. Without eligible leader replicas, only the ISR's last member does.
 */
export function fenceBroker(config: Config, state: State, brokerId: number): State {
  const remainingInSync = findInSyncBrokers(state).length - 1;
  const isEligible = remainingInSync < (config.hasEligibleLeaderReplicas ? config.minInSync : 1);
  const nextState = updateBrokers(state, [brokerId], {
    standing: isEligible ? 'eligible' : 'out',
    isDeposed: brokerId === state.leader && brokerAt(state, brokerId).isCut,
  });
  if (brokerId !== state.leader) return nextState;
  const producer = state.producer === 'waiting' ? 'unsure' : state.producer;
  return {
    ...nextState,
    leader: null,
    lastLeader: remainingInSync === 0 ? brokerId : null,
    producer,
    isVisible: false,
  };
}

/**
 * Once the ISR is back at `min.insync.replicas`, records can be committed again, so brokers outside it stop being
 * eligible.
 */
function addToIsr(config: Config, state: State, brokerId: number): State {
  const nextState = updateBrokers(state, [brokerId], { standing: 'inSync' });
  return findInSyncBrokers(nextState).length < config.minInSync ? nextState : clearEligibleReplicas(nextState);
}

function applyElection(config: Config, state: State, brokerId: number, electionKind: ElectionKind): State {
  const nextState = addToIsr(config, { ...state, leader: brokerId, lastLeader: null }, brokerId);
  return electionKind === 'unclean' ? clearEligibleReplicas(nextState) : nextState;
}

const clearEligibleReplicas = (state: State): State =>
  updateBrokers(
    state,
    findBrokers(state, ({ standing }) => standing === 'eligible'),
    { standing: 'out' },
  );
