/**
 * The settings of a Cassandra keyspace, its table and its driver. The defaults are those of Cassandra 5.0 and the Java
 * driver.
 */
import type { DesignSetting, SettingValues } from '#optional/design/rules/model.ts';
import { fixedSetting } from '#optional/design/rules/model-settings.ts';
import { evenZonesSetting, parseZonePlacement } from '#optional/design/rules/zones.ts';

export interface Cluster {
  /** The zone of each node. The replicas come first. At consistency level `ANY`, one non-replica node follows them. */
  readonly zones: readonly number[];
  /** The indices of all nodes: 0, 1, 2 and so on. */
  readonly nodes: readonly number[];
  /** The indices of the nodes that hold the row. */
  readonly replicas: readonly number[];
  readonly replicasByCentre: readonly (readonly number[])[];
  readonly writeLevel: string;
  readonly readLevel: string;
  /** The consistency level of the Paxos phase, or `null` if the write isn't a lightweight transaction. */
  readonly serialLevel: string | null;
  /** The data centres that the application reads from. */
  readonly readerCentres: readonly number[];
  readonly repairsOnRead: boolean;
  /** Whether a replica syncs its commit log before it acknowledges a write. */
  readonly syncsBeforeAck: boolean;
  /** Whether `SimpleStrategy` has put all the row's replicas in one zone, even though the cluster spans several. */
  readonly ignoresRacks: boolean;
}

export function toCassandraCluster(settings: SettingValues): Cluster {
  const { replicas: localReplicaCount, remote, write = '', read = '', statement } = settings;
  const ignoresRacks = settings.strategy === 'simple';
  const zones = parseZonePlacement(
    ignoresRacks ? `${localReplicaCount}` : (settings.zones ?? `${localReplicaCount}+${remote}`),
  );
  const replicas = zones.map((_, node) => node);
  // The `zones` setting only applies with one data centre. With two, each data centre is a zone.
  const replicasByCentre = settings.zones
    ? [replicas]
    : [0, 1].map((centre) => replicas.filter((node) => zones[node] === centre));
  const serialLevel = statement === 'conditional' ? (settings.serial ?? 'SERIAL') : null;
  const allZones = write === 'ANY' && serialLevel === null ? [...zones, 0] : zones;
  return {
    zones: allZones,
    nodes: allZones.map((_, node) => node),
    replicas,
    replicasByCentre,
    writeLevel: write,
    readLevel: read,
    serialLevel,
    readerCentres: settings.readers === 'both' ? [0, 1] : [0],
    repairsOnRead: settings.readRepair !== 'NONE',
    syncsBeforeAck: settings.commitLog === 'batch',
    ignoresRacks,
  };
}

const hasTwoCentres = ({ remote }: SettingValues): boolean => remote !== '0';
/** With two or three replicas, TWO means the same as QUORUM, so the two levels share one choice. */
const isQuorumSizeTwo = ({ replicas }: SettingValues): boolean => replicas === '2' || replicas === '3';

/** With one data centre, each `LOCAL_` level means the same as its plain counterpart, so the two share one choice. */
function createLevelSetting(
  id: 'write' | 'read',
  label: string,
  getExtraLevels: (settings: SettingValues) => readonly string[],
): DesignSetting {
  const listLevels = (settings: SettingValues): readonly string[] => {
    const standardLevels = hasTwoCentres(settings)
      ? ['ONE', 'LOCAL_ONE', 'LOCAL_QUORUM', 'QUORUM', 'EACH_QUORUM', 'ALL']
      : ['ONE', ...(isQuorumSizeTwo(settings) ? [] : ['TWO']), 'QUORUM', 'ALL'];
    return id === 'write'
      ? [...getExtraLevels(settings), ...standardLevels]
      : [...standardLevels, ...getExtraLevels(settings)];
  };
  return {
    id,
    label,
    choices: (settings) =>
      listLevels(settings).map((value) => {
        const includesLocalLevel = !hasTwoCentres(settings) && ['ONE', 'QUORUM', 'SERIAL'].includes(value);
        const twoSuffix = value === 'QUORUM' && isQuorumSizeTwo(settings) ? ' (TWO)' : '';
        return { value, label: includesLocalLevel ? `${value} or LOCAL_${value}${twoSuffix}` : value };
      }),
    // If the previous level is no longer available, use its closest equivalent, or else the driver's default.
    initial: (settings, previousValue = '') =>
      [previousValue.replace(/^(LOCAL|EACH)_/, '').replace('TWO', 'QUORUM'), 'LOCAL_ONE'].find((level) =>
        listLevels(settings).includes(level),
      ) ?? 'ONE',
  };
}

export const cassandraSettings: readonly DesignSetting[] = [
  fixedSetting(
    { id: 'remote', label: 'Second data centre', help: 'With two data centres, each counts as one zone.' },
    '0',
    [
      ['0', 'none'],
      ['2', 'dc2, with replication factor 2'],
      ['3', 'dc2, with replication factor 3'],
    ],
  ),
  {
    id: 'replicas',
    label: 'Replication factor in dc1',
    help: 'The application writes to this data centre.',
    choices: (settings) =>
      (hasTwoCentres(settings)
        ? ['2', '3'].filter((count) => Number(count) >= Number(settings.remote))
        : ['1', '2', '3', '4', '5']
      ).map((value) => ({ value, label: value })),
    initial: (settings) => (hasTwoCentres(settings) ? '3' : '1'),
  },
  {
    ...evenZonesSetting((settings) => (hasTwoCentres(settings) ? 0 : Number(settings.replicas))),
    help: 'Cassandra only knows about a zone if it’s configured as a rack. With a single rack, choose one zone.',
  },
  fixedSetting(
    {
      id: 'strategy',
      label: 'Replication strategy',
      help: 'SimpleStrategy ignores racks and data centres, so with more nodes than replicas, all of a row’s replicas can end up in one zone.',
      isAdded: true,
    },
    'simple',
    [
      ['simple', 'SimpleStrategy'],
      ['topology', 'NetworkTopologyStrategy'],
    ],
    ({ zones = '' }) => zones.includes('+'),
  ),
  fixedSetting({ id: 'statement', label: 'The write is' }, 'clock', [
    ['clock', 'an UPDATE with a clock timestamp'],
    ['version', 'an UPDATE USING TIMESTAMP with a version number'],
    ['conditional', 'a lightweight transaction (IF …)'],
    ['counter', 'a counter increment'],
  ]),
  fixedSetting(
    { id: 'stamps', label: 'Other writes and deletes on the table', isAdded: true },
    'mixed',
    [
      ['mixed', 'use or have ever used clock timestamps'],
      ['versions', 'have always used version numbers too'],
    ],
    ({ statement }) => statement === 'version',
  ),
  fixedSetting(
    { id: 'serial', label: 'Serial consistency level' },
    'SERIAL',
    [['LOCAL_SERIAL'], ['SERIAL']],
    (settings) => settings.statement === 'conditional' && hasTwoCentres(settings),
  ),
  fixedSetting(
    { id: 'retry', label: 'After a timeout, the application' },
    'no',
    [
      ['no', 'gives up'],
      ['yes', 'retries the increment'],
    ],
    ({ statement }) => statement === 'counter',
  ),
  createLevelSetting('write', 'Write consistency level', () => ['ANY']),
  createLevelSetting('read', 'Read consistency level', ({ statement, serial }) =>
    statement === 'conditional' ? [serial ?? 'SERIAL'] : [],
  ),
  fixedSetting(
    { id: 'readers', label: 'The application reads from' },
    'both',
    [
      ['dc1', 'dc1 only'],
      ['both', 'both data centres'],
    ],
    (settings) => hasTwoCentres(settings) && settings.read?.startsWith('LOCAL') === true,
  ),
  fixedSetting(
    {
      id: 'readRepair',
      label: 'read_repair',
      isCode: true,
      help: 'Whether a read updates stale replicas among those it queried.',
    },
    'BLOCKING',
    [['NONE'], ['BLOCKING']],
    ({ read = '', replicas }) => replicas !== '1' && !/ONE|SERIAL/.test(read),
  ),
  fixedSetting(
    {
      id: 'commitLog',
      label: 'commitlog_sync',
      isCode: true,
      help: 'With periodic, a replica acknowledges a write immediately and syncs its commit log every ten seconds.',
    },
    'periodic',
    [['periodic'], ['batch', 'batch or group']],
  ),
];

export function validateCassandraSettings({ replicas, statement, write, read }: SettingValues): string | null {
  if (statement === 'counter' && write === 'ANY') return 'Cassandra rejects the consistency level ANY for counters.';
  return replicas === '1' && (write === 'TWO' || read === 'TWO')
    ? 'Consistency level TWO needs two replicas, so with only one, every such request fails as unavailable.'
    : null;
}
