/** The settings of a Kafka cluster, a topic, its producer and its consumer, with the defaults of Kafka 4.1. */
import type { DesignSetting, SettingValues } from '#optional/design/rules/model.ts';
import { fixedSetting } from '#optional/design/rules/model-settings.ts';
import { evenZonesSetting, parseZonePlacement } from '#optional/design/rules/zones.ts';
import { placeControllers, type ControllerPlacement } from './controller-placement.ts';

export interface Config {
  /**
   * Whether the partition belongs to the learner's topic, or is the `__consumer_offsets` partition that holds a
   * consumer group's offsets.
   */
  readonly topic: 'own' | 'offsets';
  /** The zone of each broker that has a replica. */
  readonly zones: readonly number[];
  readonly controllers: ControllerPlacement;
  /** The producer's `acks`: `0`, `1` or `all`. */
  readonly acks: string;
  /** The effective `min.insync.replicas`, which Kafka caps at the replication factor. */
  readonly minInSync: number;
  readonly isIdempotent: boolean;
  /** Whether an out-of-sync replica can be elected (`unclean.leader.election.enable`). */
  readonly allowsUnclean: boolean;
  /** Whether eligible leader replicas (ELR) are enabled. */
  readonly hasEligibleLeaderReplicas: boolean;
  /** Whether a broker flushes every record to disk (`flush.messages=1`). */
  readonly flushesEveryRecord: boolean;
  /** Whether consumers fetch from the nearest replica, which may be a follower. */
  readonly readsFromFollowers: boolean;
}

export function toKafkaConfig(settings: SettingValues): Config {
  const zones = parseZonePlacement(settings.zones as string);
  return {
    topic: 'own',
    zones,
    controllers: placeControllers(settings, zones),
    acks: settings.acks as string,
    minInSync: Math.min(Number(settings.minInSync), zones.length),
    isIdempotent: settings.idempotence === 'true',
    allowsUnclean: settings.unclean === 'true',
    hasEligibleLeaderReplicas: settings.elr === '1',
    flushesEveryRecord: settings.flush === '1',
    readsFromFollowers: settings.reads === 'nearest',
  };
}

/**
 * A consumer group needs its topic to commit records, and the offsets topic to commit its offsets. Both happen when a
 * write with `acks=all` would be acknowledged. The topic with fewer spare replicas stops first, so this returns that
 * topic's config.
 */
export function toConsumerGroupConfig(settings: SettingValues): Config {
  const topicConfig = toKafkaConfig({ ...settings, acks: 'all' });
  // Spread the offsets topic's three replicas over as many zones as the learner's topic uses.
  const offsetsPlacement = ['3', '2+1', '1+1+1'][new Set(topicConfig.zones).size - 1] as string;
  const offsetsConfig = toKafkaConfig({
    ...settings,
    acks: 'all',
    zones: settings.offsets === '1' ? '1' : offsetsPlacement,
    minInSync: settings.minInSync === '1' ? '1' : '2',
  });
  const countSpareReplicas = ({ zones, minInSync }: Config): number => zones.length - minInSync;
  return countSpareReplicas(topicConfig) <= countSpareReplicas(offsetsConfig)
    ? topicConfig
    : { ...offsetsConfig, topic: 'offsets' };
}

const hasFollowers = ({ replicas }: SettingValues): boolean => replicas !== '1';

const isTopicBelowMinimum = ({ acks, minInSync, replicas }: SettingValues): boolean =>
  acks === 'all' && Number(minInSync) > Number(replicas);

/** A group's offsets are written with `acks=all`, regardless of the producer's setting. */
const areOffsetsBelowMinimum = ({ offsets, minInSync }: SettingValues): boolean => offsets === '1' && minInSync !== '1';

export const kafkaSettings: readonly DesignSetting[] = [
  fixedSetting(
    { id: 'replicas', label: 'Replication factor', help: 'A topic has only one replica unless you ask for more.' },
    '1',
    [['1'], ['2'], ['3'], ['4'], ['5']],
  ),
  {
    ...evenZonesSetting(({ replicas }) => Number(replicas)),
    label: 'Where are a partition’s replicas?',
    help: 'Kafka only spreads replicas across zones if the brokers have broker.rack set. Without it, choose one zone.',
  },
  fixedSetting(
    {
      id: 'acks',
      label: 'acks',
      isCode: true,
      help: 'How many replicas the producer waits for: none, the leader, or all that are in sync.',
    },
    'all',
    [['0'], ['1'], ['all']],
  ),
  fixedSetting(
    {
      id: 'minInSync',
      label: 'min.insync.replicas',
      isCode: true,
      help: 'With fewer in-sync replicas than this, writes with acks=all are rejected and consumers get no new records.',
    },
    '1',
    [['1'], ['2'], ['3']],
  ),
  {
    id: 'idempotence',
    label: 'enable.idempotence',
    isCode: true,
    help: 'It’s enabled by default in the Java producer, but disabled in librdkafka and the clients built on it.',
    choices: ({ acks }) =>
      acks === 'all'
        ? [
            { value: 'false', label: 'false' },
            { value: 'true', label: 'true' },
          ]
        : [
            // Idempotence requires acks=all, so `validateKafkaSettings` rejects `forced`.
            { value: 'off', label: 'false or not set' },
            { value: 'forced', label: 'true' },
          ],
    initial: ({ acks }) => (acks === 'all' ? 'true' : 'off'),
  },
  fixedSetting(
    {
      id: 'unclean',
      label: 'unclean.leader.election.enable',
      isCode: true,
      help: 'Whether an out-of-sync replica is allowed to become the leader as a last resort.',
    },
    'false',
    [['false'], ['true']],
    hasFollowers,
  ),
  fixedSetting(
    {
      id: 'elr',
      label: 'eligible.leader.replicas.version',
      isCode: true,
      help: 'Clusters created with Kafka 4.1 or later use 1. Choose 0 for an older cluster, unless you’ve enabled the feature.',
    },
    '1',
    [['0', '0, or Kafka 3.9 or older'], ['1']],
    hasFollowers,
  ),
  fixedSetting(
    {
      id: 'flush',
      label: 'flush.messages',
      isCode: true,
      help: 'By default, a broker leaves new records in the page cache and relies on the other replicas.',
    },
    'unset',
    [['unset', 'not set'], ['1']],
  ),
  fixedSetting(
    { id: 'reads', label: 'Consumers fetch from' },
    'leader',
    [
      ['leader', 'the leader'],
      ['nearest', 'the nearest replica (client.rack)'],
    ],
    (settings) => hasFollowers(settings) && settings.acks === 'all',
  ),
  {
    id: 'controllers',
    label: 'Controllers (process.roles)',
    help: 'A leader can only be elected while a majority of the controllers are up. Count ZooKeeper servers as controllers.',
    isAdded: true,
    choices: ({ replicas }) => [
      { value: 'few', label: 'One or two' },
      { value: 'combined', label: 'Three or more, some on brokers' },
      { value: 'separate', label: 'Three or more, dedicated' },
      ...(Number(replicas) >= 3 ? [{ value: 'five', label: 'Five dedicated, in three zones' }] : []),
    ],
    initial: (_, previousValue) => (previousValue === 'five' ? 'separate' : 'few'),
  },
  fixedSetting(
    { id: 'controllerZones', label: 'Where are the controllers?', isAdded: true },
    'shared',
    [
      ['shared', 'A majority in one zone'],
      ['spread', 'Evenly across three zones'],
    ],
    ({ controllers, zones = '' }) =>
      controllers === 'separate' ? zones.includes('+') : controllers === 'combined' && zones === '1+1',
  ),
  fixedSetting(
    {
      id: 'offsets',
      label: 'offsets.topic.replication.factor',
      isCode: true,
      help: 'Consumer groups store their offsets in this topic. The configuration file that ships with Kafka sets this to 1.',
      isAdded: true,
    },
    '1',
    [
      ['1', '1 or 2'],
      ['3', '3 or more'],
    ],
  ),
  fixedSetting(
    {
      id: 'version',
      label: 'Broker version',
      help: 'The version determines what happens if min.insync.replicas is higher than the replication factor of your topic or of the offsets topic.',
      isAdded: true,
    },
    '3.7',
    [
      ['3.6', '3.6 or older'],
      ['3.7', '3.7 or newer'],
    ],
    (settings) => isTopicBelowMinimum(settings) || areOffsetsBelowMinimum(settings),
  ),
];

/** Returns an error message if Kafka wouldn't work with these settings, and otherwise `null`. */
export function validateKafkaSettings(settings: SettingValues): string | null {
  if (settings.idempotence === 'forced') {
    return 'The producer wouldn’t start, because enable.idempotence=true requires acks=all. Any other value throws a ConfigException.';
  }
  // The `version` setting only applies if the topic or the offsets topic has fewer replicas than `min.insync.replicas`.
  if (settings.version !== '3.6') return null;
  if (isTopicBelowMinimum(settings)) {
    return 'Before Kafka 3.7, if min.insync.replicas is higher than the replication factor, every write with acks=all is rejected, even when every broker is healthy. The topic needs more replicas.';
  }
  return 'Before Kafka 3.7, consumer groups stop without any fault if the offsets topic has fewer replicas than the brokers’ min.insync.replicas, so that topic needs more replicas. If it can already meet its own minimum, choose 3.7 to see the other answers.';
}
