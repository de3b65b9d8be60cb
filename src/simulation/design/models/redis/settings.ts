/** What can be set in the Redis model. The names and defaults are those of redis.conf. */
import type { DesignSetting, SettingChoice, SettingValues } from '#simulation/design/model.ts';
import { fixedSetting } from '#simulation/design/model-settings.ts';
import { parseZonePlacement, zonesSetting } from '#simulation/design/zones.ts';

const replicasOf = (settings: SettingValues): number => Number(settings['replicas']);
const hasReplicas = (settings: SettingValues): boolean => replicasOf(settings) > 0;
const hasSentinel = ({ failover }: SettingValues): boolean => failover === 'sentinel';
const upTo = (most: number): readonly number[] => Array.from({ length: most }, (_, index) => index + 1);

function waitChoices(earlier: SettingValues): readonly SettingChoice[] {
  const counts = upTo(replicasOf(earlier));
  // With appendfsync no, Redis never reports an fsync, so WAITAOF could only time out.
  const flushedCounts = ['everysec', 'always'].includes(earlier['persistence'] ?? '') ? [0, ...counts] : [];
  const waits = [
    ...counts.map((count) => ({ value: `wait-${count}`, label: `WAIT ${count}` })),
    ...flushedCounts.map((count) => ({ value: `waitaof-${count}`, label: `WAITAOF 1 ${count}` })),
  ];
  return waits.length === 0 ? [] : [{ value: 'none', label: 'Nothing' }, ...waits];
}

function sentinelChoices(earlier: SettingValues): readonly SettingChoice[] {
  if (!hasSentinel(earlier)) return [];
  const witness = { value: 'witness', label: 'One on each server, and a third in another zone' };
  return [
    { value: 'beside', label: 'One on each server' },
    ...(replicasOf(earlier) === 1 ? [witness] : []),
    { value: 'apart', label: 'Three on other machines in the same zones' },
  ];
}

export const redisSettings: readonly DesignSetting[] = [
  fixedSetting({ id: 'replicas', label: 'Replicas' }, '2', [['0'], ['1'], ['2']]),
  zonesSetting((earlier) => replicasOf(earlier) + 1, 'The master'),
  fixedSetting(
    { id: 'persistence', label: 'Persistence', help: 'The model uses the same setting on every server.' },
    'rdb',
    [
      ['none', 'None, or a volume that a restart erases'],
      ['rdb', 'RDB snapshots'],
      ['no', 'AOF, appendfsync no'],
      ['everysec', 'AOF, appendfsync everysec'],
      ['always', 'AOF, appendfsync always'],
    ],
  ),
  { id: 'wait', label: 'After each write, the client sends', choices: waitChoices, initial: () => 'none' },
  fixedSetting(
    {
      id: 'count',
      label: 'If WAIT reports too few replicas',
      help: 'When WAIT times out, it returns a replica count rather than an error.',
    },
    'ignored',
    [
      ['ignored', 'The client carries on'],
      ['checked', 'The client reports a failure'],
    ],
    ({ wait = '' }) => wait.startsWith('wait-'),
  ),
  {
    id: 'min-replicas',
    label: 'min-replicas-to-write',
    isCode: true,
    help: 'The master rejects writes unless this many replicas have responded within min-replicas-max-lag.',
    choices: (earlier) =>
      (hasReplicas(earlier) ? [0, ...upTo(replicasOf(earlier))] : []).map((count) => ({
        value: `${count}`,
        label: `${count}`,
      })),
    initial: () => '0',
  },
  fixedSetting(
    { id: 'failover', label: 'Failover', operating: { unarranged: 'none' } },
    'sentinel',
    [
      ['none', 'None: the master is restarted'],
      ['manual', 'An operator promotes a replica'],
      ['sentinel', 'Sentinel'],
    ],
    hasReplicas,
  ),
  {
    id: 'sentinels',
    label: 'Sentinels',
    help: 'The model sets the quorum to a majority of the Sentinels.',
    choices: sentinelChoices,
    initial: () => 'beside',
  },
  fixedSetting(
    {
      id: 'down-after',
      label: 'Sentinel’s down-after-milliseconds is',
      help: 'It defaults to 30 seconds but is often set to 5, while min-replicas-max-lag defaults to 10 seconds.',
      isAdded: true,
    },
    'longer',
    [
      ['longer', 'At least 5 s above min-replicas-max-lag'],
      ['shorter', 'Less than that'],
    ],
    (earlier) => hasSentinel(earlier) && earlier['min-replicas'] !== '0',
  ),
  fixedSetting(
    {
      id: 'restart',
      label: 'A crashed master restarts',
      help: 'systemd and Kubernetes restart it immediately, often before Sentinel has noticed.',
      operating: { unarranged: 'automatic' },
    },
    'automatic',
    [
      ['automatic', 'Automatically'],
      ['held', 'Only after the failover'],
    ],
    hasSentinel,
  ),
  fixedSetting(
    {
      id: 'empty-start',
      label: 'A master without its data',
      help: 'systemd and Kubernetes restart a master even if its volume is empty.',
      isAdded: true,
      operating: { unarranged: 'automatic' },
    },
    'automatic',
    [
      ['automatic', 'Starts anyway'],
      ['refused', 'Stays down'],
    ],
    (earlier) => hasReplicas(earlier) && !hasSentinel(earlier),
  ),
  fixedSetting(
    { id: 'reads', label: 'Reads go to' },
    'master',
    [
      ['master', 'The master'],
      ['replica', 'A replica'],
    ],
    hasReplicas,
  ),
];

export interface Config {
  readonly persistence: string;
  readonly hasAof: boolean;
  /** What the client sends after its write, such as "WAIT 1". */
  readonly waitCommand: string | null;
  readonly waitsForFsync: boolean;
  readonly waitCount: number;
  readonly ignoresCount: boolean;
  readonly minReplicas: number;
  readonly failover: string;
  /** Whether a crashed master may come back before a replica has taken its place. */
  readonly restartsAtOnce: boolean;
  /** Whether it may do so without its data. */
  readonly startsEmpty: boolean;
  /** Whether Sentinel can replace a master before `min-replicas-to-write` has stopped it. */
  readonly failsOverEarly: boolean;
  readonly readsReplica: boolean;
  /** The Redis servers, and after them the machines that run only a Sentinel. */
  readonly machines: readonly { readonly name: string; readonly zone: number; readonly hasSentinel: boolean }[];
  readonly servers: number;
  readonly sentinelMajority: number;
}

export function toRedisConfig(settings: SettingValues): Config {
  const { persistence = '', wait = 'none', failover = 'none', sentinels, zones = '1' } = settings;
  const [command, count = '0'] = wait.split('-');
  const serverZones = parseZonePlacement(zones);
  const zoneCount = zones.split('+').length;
  const hasSentinel = sentinels === 'beside' || sentinels === 'witness';
  const otherZones = sentinels === 'apart' ? [0, 1, 2].map((n) => n % zoneCount) : [];
  if (sentinels === 'witness') otherZones.push(zoneCount);
  const machines = [
    ...serverZones.map((zone, index) => ({ name: 'ABCDE'.charAt(index), zone, hasSentinel })),
    ...otherZones.map((zone, index) => ({ name: `S${index + 1}`, zone, hasSentinel: true })),
  ];
  return {
    persistence,
    hasAof: persistence !== 'none' && persistence !== 'rdb',
    waitCommand: command === 'none' ? null : `${command === 'wait' ? 'WAIT' : 'WAITAOF 1'} ${count}`,
    waitsForFsync: command === 'waitaof',
    waitCount: Number(count),
    ignoresCount: settings['count'] === 'ignored',
    minReplicas: Number(settings['min-replicas'] ?? 0),
    failover,
    restartsAtOnce: settings['restart'] !== 'held',
    startsEmpty: settings['empty-start'] !== 'refused',
    failsOverEarly: settings['down-after'] === 'shorter',
    readsReplica: settings['reads'] === 'replica',
    machines,
    servers: serverZones.length,
    sentinelMajority: Math.floor(machines.filter((one) => one.hasSentinel).length / 2) + 1,
  };
}
