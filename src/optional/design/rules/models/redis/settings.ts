/** The Redis model's settings, and the config that its rules read. The names and defaults come from redis.conf. */
import type { DesignSetting, SettingChoice, SettingValues } from '#optional/design/rules/model.ts';
import { fixedSetting } from '#optional/design/rules/model-settings.ts';
import { parseZonePlacement, zonesSetting } from '#optional/design/rules/zones.ts';

const countReplicas = (settings: SettingValues): number => Number(settings['replicas']);
const hasReplicas = (settings: SettingValues): boolean => countReplicas(settings) > 0;
const hasSentinel = ({ failover }: SettingValues): boolean => failover === 'sentinel';
const rangeFromOne = (max: number): readonly number[] => Array.from({ length: max }, (_, index) => index + 1);

function listWaitChoices(settings: SettingValues): readonly SettingChoice[] {
  const counts = rangeFromOne(countReplicas(settings));
  // With appendfsync no, Redis never reports an fsync, so WAITAOF could only time out.
  const waitAofCounts = ['everysec', 'always'].includes(settings['persistence'] ?? '') ? [0, ...counts] : [];
  const commandChoices = [
    ...counts.map((count) => ({ value: `wait-${count}`, label: `WAIT ${count}` })),
    ...waitAofCounts.map((count) => ({ value: `waitaof-${count}`, label: `WAITAOF 1 ${count}` })),
  ];
  return commandChoices.length === 0 ? [] : [{ value: 'none', label: 'Nothing' }, ...commandChoices];
}

function listSentinelChoices(settings: SettingValues): readonly SettingChoice[] {
  if (!hasSentinel(settings)) return [];
  const witnessChoice = { value: 'witness', label: 'One on each server, and a third in another zone' };
  return [
    { value: 'beside', label: 'One on each server' },
    ...(countReplicas(settings) === 1 ? [witnessChoice] : []),
    { value: 'apart', label: 'Three on other machines in the same zones' },
  ];
}

export const redisSettings: readonly DesignSetting[] = [
  fixedSetting({ id: 'replicas', label: 'Replicas' }, '2', [['0'], ['1'], ['2']]),
  zonesSetting((settings) => countReplicas(settings) + 1, 'The master'),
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
  { id: 'wait', label: 'After each write, the client sends', choices: listWaitChoices, initial: () => 'none' },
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
    choices: (settings) =>
      (hasReplicas(settings) ? [0, ...rangeFromOne(countReplicas(settings))] : []).map((count) => ({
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
    choices: listSentinelChoices,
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
    (settings) => hasSentinel(settings) && settings['min-replicas'] !== '0',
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
    (settings) => hasReplicas(settings) && !hasSentinel(settings),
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
  /**
   * `none`, `rdb` (snapshots), or the `appendfsync` value of an append-only file (AOF): `no`, `everysec` or `always`.
   */
  readonly persistence: string;
  readonly hasAof: boolean;
  /** What the client sends after its write, such as "WAIT 1", or `null` if it sends nothing. */
  readonly waitCommand: string | null;
  /** Whether the client sends WAITAOF. */
  readonly waitsForFsync: boolean;
  /** The number of replicas that WAIT or WAITAOF waits for. */
  readonly waitCount: number;
  /** Whether the client treats the write as successful even if WAIT reports too few replicas. */
  readonly ignoresCount: boolean;
  /** The value of `min-replicas-to-write`. */
  readonly minReplicas: number;
  /** `none`, `manual` or `sentinel`. */
  readonly failover: string;
  /** Whether a crashed master may come back before a replica has taken its place. */
  readonly restartsAtOnce: boolean;
  /** Whether a master may restart without its data. */
  readonly startsEmpty: boolean;
  /** Whether Sentinel can replace a master before `min-replicas-to-write` has stopped it. */
  readonly failsOverEarly: boolean;
  /** Whether reads may go to a replica. */
  readonly readsReplica: boolean;
  /** The Redis servers, followed by the machines that only run a Sentinel. */
  readonly machines: readonly { readonly name: string; readonly zone: number; readonly hasSentinel: boolean }[];
  /** The number of Redis servers. */
  readonly serverCount: number;
  readonly sentinelMajority: number;
}

export function toRedisConfig(settings: SettingValues): Config {
  const { persistence = '', wait = 'none', failover = 'none', sentinels, zones = '1' } = settings;
  const [command, count = '0'] = wait.split('-');
  const serverZones = parseZonePlacement(zones);
  const zoneCount = zones.split('+').length;
  // Sentinels run `beside` the servers, or `apart` on three machines of their own. `witness` is like `beside`, plus a
  // Sentinel-only machine in a new zone.
  const serversRunSentinel = sentinels === 'beside' || sentinels === 'witness';
  const sentinelOnlyZones = sentinels === 'apart' ? [0, 1, 2].map((index) => index % zoneCount) : [];
  if (sentinels === 'witness') sentinelOnlyZones.push(zoneCount);
  const machines = [
    ...serverZones.map((zone, index) => ({ name: 'ABCDE'.charAt(index), zone, hasSentinel: serversRunSentinel })),
    ...sentinelOnlyZones.map((zone, index) => ({ name: `S${index + 1}`, zone, hasSentinel: true })),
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
    serverCount: serverZones.length,
    sentinelMajority: Math.floor(machines.filter((machine) => machine.hasSentinel).length / 2) + 1,
  };
}
