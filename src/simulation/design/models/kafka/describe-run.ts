/** How the runs of the Kafka model are told. */
import { formatList } from '#base/format-list.ts';
import { zoneName } from '#simulation/design/zones.ts';
import { fenceBroker } from './apply.ts';
import { controllerCount, countControllersDown } from './controllers.ts';
import type { BrokerFailure, Move } from './moves.ts';
import { brokerAt, findBrokers, inSyncSet, findSilentBrokers, type ElectionKind, type State } from './state.ts';
import type { Config } from './settings.ts';

export const brokerName = (at: number | null): string => 'ABCDE'.charAt(at ?? 0);
export const formatBrokerNames = (brokers: readonly number[]): string => formatList(brokers.map(brokerName));

export function describeKafkaMove(config: Config, move: Move, state: State): string {
  const leader = brokerName(state.leader);
  switch (move.kind) {
    case 'send':
      return sendSentence(config, state);
    case 'lostRecord':
      return 'The producer sends a record and counts it as written, but the connection breaks before it arrives';
    case 'confirm':
      return confirmSentence(config, state);
    case 'lostReply':
      return `${leader} acknowledges the record, but the connection breaks before the response arrives`;
    case 'fetch':
      return fetchSentence(state, move.brokers);
    case 'rejoin':
      return `${brokerName(move.at)} reconciles its log with ${leader}’s and rejoins the in-sync set`;
    case 'read':
      return `A consumer fetches from ${brokerName(move.at)} and doesn’t get the record`;
    case 'fence':
      return `The controller misses ${brokerName(move.at)}’s heartbeats and ${fencing(config, state, move.at)}`;
    case 'elect':
      return `The controller makes ${brokerName(move.at)} the leader, ${electionReason(config, move.by)}`;
    case 'controllerFails':
      return `${state.downControllers.length > 0 ? 'Another' : 'A'} controller ${failureWords[move.by]}`;
    case 'restart':
      return restartSentence(config, state, move.at);
    case 'crash':
    case 'powerLoss':
    case 'lostDisk':
      return failureSentence(config, state, move.at, move.kind);
    case 'lostZone':
      return lostZoneSentence(config, move.brokers);
    case 'cut':
      return cutSentence(state, move.brokers);
    case 'heal':
      return 'The network heals';
  }
}

const leaderHasRecord = (state: State): boolean => brokerAt(state, state.leader ?? 0).copies > 0;

function sendSentence(config: Config, state: State): string {
  const leader = brokerName(state.leader);
  if (config.acks === '0') return `The producer sends a record to the leader, ${leader}, and counts it as written`;
  if (state.producer === 'idle') return `The producer sends a record, and the leader, ${leader}, appends it`;
  const retry = `The producer retries after getting no response, and ${leader}`;
  if (!leaderHasRecord(state)) return `${retry} appends the record`;
  if (config.isIdempotent) return `${retry} recognises the duplicate by its sequence number`;
  return `${retry} appends the record a second time`;
}

function confirmSentence(config: Config, state: State): string {
  const confirmation = `${brokerName(state.leader)} acknowledges the record`;
  if (config.acks === '1') return `${confirmation} without waiting for any follower`;
  if (inSyncSet(state).length === 1) return `${confirmation}, because it’s the only in-sync replica`;
  return `${confirmation}, because every in-sync replica has it`;
}

function fetchSentence(state: State, followers: readonly number[]): string {
  if (!leaderHasRecord(state)) {
    return `The record is truncated on ${formatBrokerNames(followers)}, because the leader doesn’t have it`;
  }
  return `${formatBrokerNames(followers)} ${followers.length === 1 ? 'fetches' : 'fetch'} the record from ${brokerName(state.leader)}`;
}

function electionReason({ tracksEligible }: Config, election: ElectionKind): string {
  switch (election) {
    case 'inSync':
      return 'because it’s in the in-sync set';
    case 'eligible':
      return tracksEligible ? 'because it’s an eligible leader replica' : 'because it was the last in-sync replica';
    case 'lastLeader':
      return 'because no replica is eligible and it was the last leader';
    case 'unclean':
      return 'even though it’s out of sync (an unclean election)';
  }
}

function restartSentence(config: Config, state: State, at: number): string {
  const { isWiped, copies, standing } = brokerAt(state, at);
  let words = `${brokerName(at)} restarts`;
  if (isWiped) words += ' with an empty volume';
  else if (state.producer === 'confirmed' && copies === 0) words += ' without the record';
  if (config.tracksEligible && standing === 'eligible') words += ', and its unclean shutdown makes it ineligible';
  return words;
}

const failureWords: Readonly<Record<BrokerFailure, string>> = {
  crash: 'crashes',
  powerLoss: 'loses power',
  lostDisk: 'fails and loses its disk',
};

function failureSentence(config: Config, state: State, at: number, failure: BrokerFailure): string {
  const words = `${brokerName(at)} ${failureWords[failure]}`;
  if (failure === 'lostDisk' || brokerAt(state, at).copies === 0) return words;
  if (failure === 'crash') return `${words}, but its machine keeps the record`;
  if (config.flushes) return `${words} with the record on its disk`;
  return `${words} while the record is only in its page cache`;
}

const lostZoneSentence = ({ zones }: Config, brokers: readonly number[]): string =>
  `${zoneName(zones[brokers[0] ?? 0] ?? 0)} is lost, along with ${formatBrokerNames(brokers)}`;

function cutSentence(state: State, cutOff: readonly number[]): string {
  const others = findBrokers(state, ({ isDown }, at) => !isDown && !cutOff.includes(at));
  const subject = state.brokers.some(({ isCut }) => isCut)
    ? 'That network partition heals, but a new one'
    : 'A network partition';
  return `${subject} separates ${formatBrokerNames(cutOff)} from ${formatList([...others.map(brokerName), 'the controller'])}`;
}

function fencing(config: Config, state: State, at: number): string {
  const next = fenceBroker(config, state, at);
  const left = inSyncSet(next);
  if (left.length === 0) return 'takes the topic partition offline, because no other replica is in sync';
  const isEligible = brokerAt(next, at).standing === 'eligible';
  return `shrinks the in-sync set to ${formatBrokerNames(left)}${isEligible ? `, but keeps ${brokerName(at)} as an eligible leader` : ''}`;
}

export function describeKafkaLoss(state: State): string {
  const holders = findBrokers(state, ({ copies }) => copies > 0);
  if (holders.length === 0) return 'The producer counts the record as written, but no broker has it.';
  return `The record was acknowledged, but the leader, ${brokerName(state.leader)}, doesn’t have it. Followers truncate their logs to match the leader’s, so it will be deleted from ${formatBrokerNames(holders)} too.`;
}

export function describeKafkaStaleRead(state: State): string {
  const at = state.missedAt ?? 0;
  if (brokerAt(state, at).isCut) {
    return `The record was acknowledged, but ${brokerName(at)} doesn’t know that it’s no longer the leader. The consumer will get the record once it finds the new leader.`;
  }
  const delay =
    at === state.leader
      ? 'only moves past a record once the leader has seen every in-sync replica fetch it'
      : 'advances later on a follower than on the leader';
  return `The record was acknowledged, but ${brokerName(at)} only serves records below its high watermark, which ${delay}. Unless the record is lost, a later fetch will return it.`;
}

/** `isForConsumers` says what the stop means for a consumer group instead of a producer. */
export function describeKafkaOutage(config: Config, state: State, isForConsumers: boolean): string {
  const effect = isForConsumers ? effectOnConsumers(config) : 'no records are acknowledged';
  const partition = config.topic === 'own' ? 'the topic partition' : 'the group’s partition of __consumer_offsets';
  if (state.brokers.every(({ isDown }) => isDown)) {
    return `${config.zones.length === 1 ? 'The only' : 'Every'} replica of ${partition} is down, so ${effect} until a broker returns.`;
  }
  if (findSilentBrokers(state).length > 0 || (state.leader === null && inSyncSet(state).length > 0)) {
    return `${lostMajority(config, state)} The cluster can’t elect a leader for ${partition} or shrink its in-sync set, so ${effect} until a server returns.`;
  }
  if (state.leader === null) {
    return `None of the remaining brokers is allowed to lead ${partition}, so ${effect} until a broker that can lead it returns.`;
  }
  return `The in-sync set of ${partition} has shrunk to ${formatBrokerNames(inSyncSet(state))}, but min.insync.replicas requires ${config.minInSync}, so ${effect} until another replica has caught up.`;
}

const effectOnConsumers = ({ topic }: Config): string =>
  topic === 'own' ? 'consumers get no new records' : 'the group can’t commit its offsets';

function lostMajority({ controllers }: Config, state: State): string {
  const count = controllerCount(controllers);
  const combined = controllers.onBrokers.filter((at) => brokerAt(state, at).isDown);
  if (count === 1) {
    return `${formatBrokerNames(combined)} was also a controller, and a cluster with only one or two controllers can’t afford to lose any.`;
  }
  return `Of the ${count} controllers, ${countControllersDown(controllers, state)} are down${combined.length > 0 ? `, including ${formatBrokerNames(combined)}` : ''}.`;
}
