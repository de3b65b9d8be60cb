/**
 * The state of one Kafka partition with one record, and the controller's rules for its leader and in-sync set (ISR).
 */
import type { Config } from './settings.ts';

export interface Broker {
  /** How many times the broker's log contains the record. */
  readonly copies: number;
  readonly isDown: boolean;
  /**
   * Whether a network partition separates the broker from the controller, and from the brokers that can still reach the
   * controller.
   */
  readonly isCut: boolean;
  /** Whether the broker was replaced as leader while it was cut off, and hasn't found out yet. */
  readonly isDeposed: boolean;
  /**
   * Whether the broker has lost its disk. Only the narration uses this, because an empty volume behaves like a log that
   * has lost the record.
   */
  readonly isWiped: boolean;
  /**
   * The broker's ISR status. An `eligible` broker has left the ISR but can still be elected. Without eligible leader
   * replicas, that only applies to the ISR's last member, which real Kafka keeps in the set.
   */
  readonly standing: 'inSync' | 'eligible' | 'out';
}

export interface State {
  readonly brokers: readonly Broker[];
  /** The controllers outside the partition's brokers that are down, as indices into `ControllerPlacement.elsewhere`. */
  readonly downControllers: readonly number[];
  readonly leader: number | null;
  /** The broker that was the leader when the ISR became empty. Only set while there's no leader. */
  readonly lastLeader: number | null;
  /** `unsure` means that the producer got no response, and `confirmed` that it counts the record as written. */
  readonly producer: 'idle' | 'waiting' | 'unsure' | 'confirmed';
  /** Whether the leader's high watermark has passed the record, so that consumers get it. */
  readonly isVisible: boolean;
  /** The broker where a consumer's fetch missed the acknowledged record, if any. */
  readonly missedAt: number | null;
}

/** Why a broker can be elected, from the controller's first choice to its last resort. */
export type ElectionKind = 'inSync' | 'eligible' | 'lastLeader' | 'unclean';

export const brokerAt = (state: State, brokerId: number): Broker => state.brokers[brokerId] as Broker;

/** Returns the indices of the brokers that match the predicate. */
export function findBrokers(state: State, predicate: (broker: Broker, brokerId: number) => boolean): number[] {
  const matches: number[] = [];
  for (let brokerId = 0; brokerId < state.brokers.length; brokerId++) {
    if (predicate(brokerAt(state, brokerId), brokerId)) matches.push(brokerId);
  }
  return matches;
}

export const findInSyncBrokers = (state: State): number[] =>
  findBrokers(state, ({ standing }) => standing === 'inSync');

export const reachesController = ({ isDown, isCut }: Broker): boolean => !isDown && !isCut;

/** Returns the ISR members whose heartbeats have stopped, but which the controller hasn't fenced yet. */
export const findSilentBrokers = (state: State): number[] =>
  findBrokers(state, (broker) => broker.standing === 'inSync' && !reachesController(broker));

export function updateBrokers(state: State, brokerIds: readonly number[], change: Partial<Broker>): State {
  // Unlike `map`, `slice` returns the same kind of array once V8 has optimised it, so callers aren't compiled again.
  const brokers = state.brokers.slice();
  for (const brokerId of brokerIds) brokers[brokerId] = updateBroker(brokerAt(state, brokerId), change);
  return { ...state, brokers };
}

/** Copying the fields explicitly is faster than spreading, because the changes have so many different object shapes. */
const updateBroker = (broker: Broker, change: Partial<Broker>): Broker => ({
  copies: change.copies ?? broker.copies,
  isDown: change.isDown ?? broker.isDown,
  isCut: change.isCut ?? broker.isCut,
  isDeposed: change.isDeposed ?? broker.isDeposed,
  isWiped: change.isWiped ?? broker.isWiped,
  standing: change.standing ?? broker.standing,
});

/**
 * Whether a consumer that fetches from the leader gets the record. A leader that's the only in-sync replica advances
 * its high watermark immediately, if `min.insync.replicas` allows it.
 */
export const isVisibleToConsumers = (config: Config, state: State): boolean =>
  state.isVisible ||
  (findInSyncBrokers(state).length === 1 && config.minInSync === 1 && brokerAt(state, state.leader ?? 0).copies > 0);

/**
 * Returns the kind of election and the brokers that could win it, of which there may be none. Any of them can win,
 * because the controller never compares logs and the replica order differs between partitions.
 */
export function findLeaderCandidates(config: Config, state: State): readonly [ElectionKind, number[]] {
  const inSync = findInSyncBrokers(state);
  if (inSync.length > 0) return ['inSync', inSync];
  const reachableBrokers = findBrokers(state, reachesController);
  const eligibleBrokers = findBrokers(state, ({ standing }) => standing === 'eligible');
  const reachableEligible = eligibleBrokers.filter((brokerId) => reachableBrokers.includes(brokerId));
  if (reachableEligible.length > 0) return ['eligible', reachableEligible];
  const reachableLastLeader = reachableBrokers.filter((brokerId) => brokerId === state.lastLeader);
  if (eligibleBrokers.length === 0 && reachableLastLeader.length > 0) return ['lastLeader', reachableLastLeader];
  return ['unclean', config.allowsUnclean ? reachableBrokers : []];
}
