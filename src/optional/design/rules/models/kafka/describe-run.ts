/** Describes the moves and outcomes of a Kafka run in sentences. */
import { formatList } from '#base/format-list.ts';
import { zoneName } from '#optional/design/rules/zones.ts';
import { fenceBroker } from './apply.ts';
import { countControllers, countControllersDown } from './controllers.ts';
import type { BrokerFailure, Move } from './moves.ts';
import { brokerAt, findBrokers, findInSyncBrokers, findSilentBrokers, type ElectionKind, type State } from './state.ts';
import type { Config } from './settings.ts';

export const brokerName = (brokerId: number | null): string => 'ABCDE'.charAt(brokerId ?? 0);
export const formatBrokerNames = (brokers: readonly number[]): string => formatList(brokers.map(brokerName));

export function describeKafkaMove(config: Config, move: Move, state: State): string {
  const leader = brokerName(state.leader);
  switch (move.kind) {
    case 'send':
      return describeSend(config, state);
    case 'lostRecord':
      return 'The producer sends a record and counts it as written, but the connection breaks before it arrives';
    case 'confirm':
      return describeAck(config, state);
    case 'lostReply':
      return `${leader} acknowledges the record, but the connection breaks before the response arrives`;
    case 'fetch':
      return describeFetch(state, move.brokers);
    case 'rejoin':
      return `${brokerName(move.at)} reconciles its log with ${leader}’s and rejoins the in-sync set`;
    case 'read':
      return `A consumer fetches from ${brokerName(move.at)} and doesn’t get the record`;
    case 'fence':
      return `The controller misses ${brokerName(move.at)}’s heartbeats and ${describeFencing(config, state, move.at)}`;
    case 'elect':
      return `The controller makes ${brokerName(move.at)} the leader, ${describeElectionReason(config, move.by)}`;
    case 'controllerFails':
      return `${state.downControllers.length > 0 ? 'Another' : 'A'} controller ${failurePhrases[move.by]}`;
    case 'restart':
      return describeRestart(config, state, move.at);
    case 'crash':
    case 'powerLoss':
    case 'lostDisk':
      return describeFailure(config, state, move.at, move.kind);
    case 'lostZone':
      return describeZoneLoss(config, move.brokers);
    case 'cut':
      return describeNetworkPartition(state, move.brokers);
    case 'heal':
      return 'The network heals';
  }
}

const leaderHasRecord = (state: State): boolean => brokerAt(state, state.leader ?? 0).copies > 0;

function describeSend(config: Config, state: State): string {
  const leader = brokerName(state.leader);
  if (config.acks === '0') return `The producer sends a record to the leader, ${leader}, and counts it as written`;
  if (state.producer === 'idle') return `The producer sends a record, and the leader, ${leader}, appends it`;
  const retryClause = `The producer retries after getting no response, and ${leader}`;
  if (!leaderHasRecord(state)) return `${retryClause} appends the record`;
  if (config.isIdempotent) return `${retryClause} recognises the duplicate by its sequence number`;
  return `${retryClause} appends the record a second time`;
}

function describeAck(config: Config, state: State): string {
  const ackClause = `${brokerName(state.leader)} acknowledges the record`;
  if (config.acks === '1') return `${ackClause} without waiting for any follower`;
  if (findInSyncBrokers(state).length === 1) return `${ackClause}, because it’s the only in-sync replica`;
  return `${ackClause}, because every in-sync replica has it`;
}

function describeFetch(state: State, followers: readonly number[]): string {
  if (!leaderHasRecord(state)) {
    return `The record is truncated on ${formatBrokerNames(followers)}, because the leader doesn’t have it`;
  }
  return `${formatBrokerNames(followers)} ${followers.length === 1 ? 'fetches' : 'fetch'} the record from ${brokerName(state.leader)}`;
}

function describeElectionReason({ hasEligibleLeaderReplicas }: Config, election: ElectionKind): string {
  switch (election) {
    case 'inSync':
      return 'because it’s in the in-sync set';
    case 'eligible':
      return hasEligibleLeaderReplicas
        ? 'because it’s an eligible leader replica'
        : 'because it was the last in-sync replica';
    case 'lastLeader':
      return 'because no replica is eligible and it was the last leader';
    case 'unclean':
      return 'even though it’s out of sync (an unclean election)';
  }
}

function describeRestart(config: Config, state: State, brokerId: number): string {
  const { isWiped, copies, standing } = brokerAt(state, brokerId);
  let sentence = `${brokerName(brokerId)} restarts`;
  if (isWiped) sentence += ' with an empty volume';
  else if (state.producer === 'confirmed' && copies === 0) sentence += ' without the record';
  if (config.hasEligibleLeaderReplicas && standing === 'eligible') {
    sentence += ', and its unclean shutdown makes it ineligible';
  }
  return sentence;
}

const failurePhrases: Readonly<Record<BrokerFailure, string>> = {
  crash: 'crashes',
  powerLoss: 'loses power',
  lostDisk: 'fails and loses its disk',
};

function describeFailure(config: Config, state: State, brokerId: number, failure: BrokerFailure): string {
  const sentence = `${brokerName(brokerId)} ${failurePhrases[failure]}`;
  if (failure === 'lostDisk' || brokerAt(state, brokerId).copies === 0) return sentence;
  if (failure === 'crash') return `${sentence}, but its machine keeps the record`;
  if (config.flushesEveryRecord) return `${sentence} with the record on its disk`;
  return `${sentence} while the record is only in its page cache`;
}

const describeZoneLoss = ({ zones }: Config, brokers: readonly number[]): string =>
  `${zoneName(zones[brokers[0] ?? 0] ?? 0)} is lost, along with ${formatBrokerNames(brokers)}`;

function describeNetworkPartition(state: State, cutOffBrokers: readonly number[]): string {
  const otherBrokers = findBrokers(state, ({ isDown }, brokerId) => !isDown && !cutOffBrokers.includes(brokerId));
  const subject = state.brokers.some(({ isCut }) => isCut)
    ? 'That network partition heals, but a new one'
    : 'A network partition';
  return `${subject} separates ${formatBrokerNames(cutOffBrokers)} from ${formatList([...otherBrokers.map(brokerName), 'the controller'])}`;
}

function describeFencing(config: Config, state: State, brokerId: number): string {
  const nextState = fenceBroker(config, state, brokerId);
  const remainingInSync = findInSyncBrokers(nextState);
  if (remainingInSync.length === 0) return 'takes the topic partition offline, because no other replica is in sync';
  const isEligible = brokerAt(nextState, brokerId).standing === 'eligible';
  return `shrinks the in-sync set to ${formatBrokerNames(remainingInSync)}${isEligible ? `, but keeps ${brokerName(brokerId)} as an eligible leader` : ''}`;
}

export function describeKafkaLoss(state: State): string {
  const brokersWithRecord = findBrokers(state, ({ copies }) => copies > 0);
  if (brokersWithRecord.length === 0) return 'The producer counts the record as written, but no broker has it.';
  return `The record was acknowledged, but the leader, ${brokerName(state.leader)}, doesn’t have it. Followers truncate their logs to match the leader’s, so it will be deleted from ${formatBrokerNames(brokersWithRecord)} too.`;
}

export function describeKafkaStaleRead(state: State): string {
  const brokerId = state.missedAt ?? 0;
  if (brokerAt(state, brokerId).isCut) {
    return `The record was acknowledged, but ${brokerName(brokerId)} doesn’t know that it’s no longer the leader. The consumer will get the record once it finds the new leader.`;
  }
  const delayReason =
    brokerId === state.leader
      ? 'only moves past a record once the leader has seen every in-sync replica fetch it'
      : 'advances later on a follower than on the leader';
  return `The record was acknowledged, but ${brokerName(brokerId)} only serves records below its high watermark, which ${delayReason}. Unless the record is lost, a later fetch will return it.`;
}

/** If `isForConsumers` is true, this describes the outage's effect on a consumer group rather than on a producer. */
export function describeKafkaOutage(config: Config, state: State, isForConsumers: boolean): string {
  const effect = isForConsumers ? describeEffectOnConsumers(config) : 'no records are acknowledged';
  const partition = config.topic === 'own' ? 'the topic partition' : 'the group’s partition of __consumer_offsets';
  if (state.brokers.every(({ isDown }) => isDown)) {
    return `${config.zones.length === 1 ? 'The only' : 'Every'} replica of ${partition} is down, so ${effect} until a broker returns.`;
  }
  if (findSilentBrokers(state).length > 0 || (state.leader === null && findInSyncBrokers(state).length > 0)) {
    return `${describeLostMajority(config, state)} The cluster can’t elect a leader for ${partition} or shrink its in-sync set, so ${effect} until a server returns.`;
  }
  if (state.leader === null) {
    return `None of the remaining brokers is allowed to lead ${partition}, so ${effect} until a broker that can lead it returns.`;
  }
  return `The in-sync set of ${partition} has shrunk to ${formatBrokerNames(findInSyncBrokers(state))}, but min.insync.replicas requires ${config.minInSync}, so ${effect} until another replica has caught up.`;
}

const describeEffectOnConsumers = ({ topic }: Config): string =>
  topic === 'own' ? 'consumers get no new records' : 'the group can’t commit its offsets';

function describeLostMajority({ controllers }: Config, state: State): string {
  const count = countControllers(controllers);
  const downBrokerControllers = controllers.onBrokers.filter((brokerId) => brokerAt(state, brokerId).isDown);
  if (count === 1) {
    return `${formatBrokerNames(downBrokerControllers)} was also a controller, and a cluster with only one or two controllers can’t afford to lose any.`;
  }
  return `Of the ${count} controllers, ${countControllersDown(controllers, state)} are down${downBrokerControllers.length > 0 ? `, including ${formatBrokerNames(downBrokerControllers)}` : ''}.`;
}
