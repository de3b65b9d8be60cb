/** One Kafka partition with one record, and what the controller decides about its leader and in-sync set (ISR). */
import type { Config } from './settings.ts';

export interface Broker {
  /** How often its log holds the record. */
  readonly copies: number;
  readonly isDown: boolean;
  /** Whether a cut separates it from the controller and from the brokers that still reach the controller. */
  readonly isCut: boolean;
  /** Whether it was replaced as the leader while it was cut off, and has not heard of that yet. */
  readonly isDeposed: boolean;
  /** Only the sentences use this, because an empty volume acts like a log that has lost the record. */
  readonly isWiped: boolean;
  /**
   * An eligible broker has left the ISR but may still be elected. Without eligible leader replicas, that is only the
   * last member of the ISR, which Kafka keeps in the set.
   */
  readonly standing: 'inSync' | 'eligible' | 'out';
}

export interface State {
  readonly brokers: readonly Broker[];
  /** Which of the controllers that are no brokers of the partition are down. */
  readonly downControllers: readonly number[];
  readonly leader: number | null;
  /** Who led when the ISR became empty. Only set while there is no leader. */
  readonly lastLeader: number | null;
  readonly producer: 'idle' | 'waiting' | 'unsure' | 'confirmed';
  /** Whether the leader's high watermark has passed the record, so that consumers get it. */
  readonly isVisible: boolean;
  /** The broker at which a consumer has missed the confirmed record. */
  readonly missedAt: number | null;
}

export type ElectionKind = 'inSync' | 'eligible' | 'lastLeader' | 'unclean';

export const brokerAt = (state: State, at: number): Broker => state.brokers[at] as Broker;

export function findBrokers(state: State, test: (broker: Broker, at: number) => boolean): number[] {
  const found: number[] = [];
  state.brokers.forEach((broker, at) => test(broker, at) && found.push(at));
  return found;
}

export const inSyncSet = (state: State): number[] => findBrokers(state, ({ standing }) => standing === 'inSync');

export const reachesController = ({ isDown, isCut }: Broker): boolean => !isDown && !isCut;

/** The members of the ISR whose heartbeats have stopped, and which the controller has yet to fence. */
export const findSilentBrokers = (state: State): number[] =>
  findBrokers(state, (broker) => broker.standing === 'inSync' && !reachesController(broker));

export const withBrokers = (state: State, which: readonly number[], change: Partial<Broker>): State => ({
  ...state,
  brokers: state.brokers.map((broker, at) => (which.includes(at) ? { ...broker, ...change } : broker)),
});

/** A leader that is in sync all by itself moves its high watermark at once, if the minimum allows that. */
export const isVisibleToConsumers = (config: Config, state: State): boolean =>
  state.isVisible ||
  (inSyncSet(state).length === 1 && config.minInSync === 1 && brokerAt(state, state.leader ?? 0).copies > 0);

/** Whom the controller may elect. It never compares logs, and the order of the replicas differs between partitions. */
export function findLeaderCandidates(config: Config, state: State): readonly [ElectionKind, number[]] {
  const inSync = inSyncSet(state);
  if (inSync.length > 0) return ['inSync', inSync];
  const present = findBrokers(state, reachesController);
  const eligible = findBrokers(state, ({ standing }) => standing === 'eligible');
  const ready = eligible.filter((at) => present.includes(at));
  if (ready.length > 0) return ['eligible', ready];
  const last = present.filter((at) => at === state.lastLeader);
  if (eligible.length === 0 && last.length > 0) return ['lastLeader', last];
  return ['unclean', config.allowsUnclean ? present : []];
}
