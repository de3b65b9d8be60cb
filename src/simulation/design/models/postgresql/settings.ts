/** The settings of PostgreSQL, Patroni and CloudNativePG that the form offers, and the config that the rules read from them. */
import type { DesignSetting, SettingChoice, SettingValues } from '#simulation/design/model.ts';
import { fixedSetting } from '#simulation/design/model-settings.ts';
import { parseZonePlacement, zonesSetting } from '#simulation/design/zones.ts';

export interface Config {
  /** The zone of each server. The first server, A, starts as the primary. */
  readonly zones: readonly number[];
  readonly failover: string;
  readonly isByHand: boolean;
  /** The value of `synchronous_commit`. */
  readonly commit: string;
  /** The standbys whose replies count at the start, and how many replies a commit needs. */
  readonly voters: readonly number[];
  readonly needed: number;
  /** Whether any of the voters will do, and not only the first ones that are connected. */
  readonly isQuorum: boolean;
  /** Whether Patroni chooses the voters. */
  readonly isManaged: boolean;
  readonly isStrict: boolean;
  /** Whether a standby that has gone is struck from the voters. */
  readonly dropsVoters: boolean;
  /** Whether a promotion needs so many voters that one of them has replied to every commit. */
  readonly checksQuorum: boolean;
  /** Whether Patroni refuses to promote a standby that lags. */
  readonly limitsLag: boolean;
  /** Where the etcd of Patroni or Kubernetes runs, or `none`. */
  readonly dcs: string;
  /** Whether a primary that finds its volume empty creates a new database. */
  readonly startsEmpty: boolean;
  /** Whether an old primary is certain to be stopped before another server is promoted. */
  readonly isFenced: boolean;
  readonly trustsCancelled: boolean;
  readonly reads: string;
}

export const postgresServerName = (server: number): string => 'ABCDE'.charAt(server);

const standbys = (settings: SettingValues): number => Number(settings['standbys']);
const hasPatroni = ({ failover }: SettingValues): boolean => failover === 'patroni';
const hasOperator = ({ failover }: SettingValues): boolean => failover === 'cnpg';
const isManaged = ({ mode = 'off' }: SettingValues): boolean => mode !== 'off';
const hasNames = ({ names = 'none' }: SettingValues): boolean => names !== 'none';
/** How many of all standbys a commit waits for, under CloudNativePG or with a list that Patroni leaves alone. */
const anyCount = ({ ownNames, synchronous = ownNames }: SettingValues): number => Number(synchronous?.at(-1)) || 0;
const hasStanza = ({ synchronous = '' }: SettingValues): boolean => synchronous.startsWith('any');
const hasVoters = (settings: SettingValues): boolean =>
  isManaged(settings) || hasNames(settings) || anyCount(settings) > 0;
const choicesIf = (isOffered: boolean, value: string, label = value): readonly SettingChoice[] =>
  isOffered ? [{ value, label }] : [];

/** A value is the method, the number and the names: `any-1-BC` stands for `ANY 1 (B, C)`. */
const standbyLists: readonly (readonly string[])[] = [
  [],
  ['first-1-B'],
  ['any-1-BC', 'first-1-BC', 'first-1-B', 'first-1-C', 'first-2-BC'],
  ['any-1-BCD', 'first-1-BCD', 'any-1-BC', 'first-1-B', 'any-2-BCD', 'first-2-BCD', 'first-3-BCD'],
  ['any-1-BCDE', 'any-2-BCDE', 'first-2-BCDE', 'any-3-BCDE'],
];

export function formatStandbyNames(value: string): string {
  const [method = '', count, names = ''] = value.split('-');
  return value === 'none' ? '' : `${method.toUpperCase()} ${count} (${names.split('').join(', ')})`;
}

const placements = zonesSetting((earlier) => standbys(earlier) + 1, 'The primary');
const usualPlacements = ['4', '2+2', '2+1+1', '5', '3+2', '2+2+1'];

export const postgresqlSettings: readonly DesignSetting[] = [
  fixedSetting({ id: 'standbys', label: 'Standbys', help: 'A is the primary, and B is the first standby.' }, '1', [
    ['0'],
    ['1'],
    ['2'],
    ['3'],
    ['4'],
  ]),
  {
    ...placements,
    choices: (earlier) =>
      placements.choices(earlier).filter(({ value }) => standbys(earlier) < 3 || usualPlacements.includes(value)),
  },
  fixedSetting(
    { id: 'failover', label: 'Which standby is promoted', operating: { unarranged: 'hand' } },
    'hand',
    [
      ['hand', 'Any standby, manually'],
      ['compared', 'The standby furthest ahead, manually'],
      ['furthest', 'The standby furthest ahead, by a tool'],
      ['patroni', 'Patroni decides'],
      ['cnpg', 'CloudNativePG decides'],
      ['nobody', 'None'],
    ],
    (earlier) => standbys(earlier) > 0,
  ),
  fixedSetting(
    {
      id: 'fencing',
      label: 'The old primary',
      help: 'PostgreSQL doesn’t tell a primary that it’s been replaced. Fencing forces it to stop, even if it’s unresponsive.',
      operating: { unarranged: 'none' },
    },
    'none',
    [
      ['none', 'Isn’t fenced'],
      ['fenced', 'Is shut down first'],
    ],
    ({ failover }) => failover === 'hand' || failover === 'compared' || failover === 'furthest',
  ),
  {
    id: 'names',
    label: 'synchronous_standby_names',
    isCode: true,
    help: 'The standbys that a commit waits for. A plain list, or *, means FIRST 1.',
    choices: (earlier) =>
      hasPatroni(earlier) || hasOperator(earlier) || standbys(earlier) === 0
        ? []
        : [
            { value: 'none', label: 'Empty' },
            ...(standbyLists[standbys(earlier)] ?? []).map((value) => ({ value, label: formatStandbyNames(value) })),
          ],
    // With another number of standbys, the same rule applies to all of them.
    initial: (earlier, lost = 'none') => {
      const lists = standbyLists[standbys(earlier)] ?? [];
      return lost === 'none' ? lost : (lists.find((list) => list.startsWith(lost.slice(0, 5))) ?? lists[0] ?? 'none');
    },
  },
  fixedSetting(
    {
      id: 'mode',
      label: 'synchronous_mode',
      isCode: true,
      help: 'Unless this is off, Patroni chooses the synchronous standbys.',
    },
    'off',
    [['off'], ['on'], ['quorum']],
    hasPatroni,
  ),
  {
    id: 'ownNames',
    label: 'synchronous_standby_names',
    isCode: true,
    isAdded: true,
    help: 'The value you’ve set yourself in Patroni’s PostgreSQL parameters.',
    choices: (earlier) =>
      earlier['mode'] === 'off'
        ? [
            { value: 'none', label: 'Empty' },
            { value: 'any-1', label: '* or ANY 1 (*)' },
            ...choicesIf(standbys(earlier) > 1, 'any-2', 'ANY 2 (*)'),
          ]
        : [],
    initial: () => 'none',
  },
  fixedSetting(
    { id: 'strict', label: 'synchronous_mode_strict', isCode: true },
    'false',
    [['false'], ['true']],
    isManaged,
  ),
  {
    id: 'count',
    label: 'synchronous_node_count',
    isCode: true,
    choices: (earlier) =>
      (isManaged(earlier) && standbys(earlier) > 1 ? ['1', '2'] : []).map((value) => ({ value, label: value })),
    initial: () => '1',
  },
  fixedSetting(
    {
      id: 'maxLag',
      label: 'maximum_lag_on_failover',
      isCode: true,
      isAdded: true,
      help: 'Patroni won’t promote a standby that’s further behind than this.',
    },
    'limited',
    [
      ['limited', '1 MB, or a similar limit'],
      ['raised', 'Higher than any lag'],
    ],
    hasPatroni,
  ),
  {
    id: 'synchronous',
    label: 'postgresql.synchronous',
    isCode: true,
    isAdded: true,
    help: 'The model treats “method: first” the same as “method: any”.',
    choices: (earlier) =>
      hasOperator(earlier)
        ? [
            { value: 'none', label: 'Not set' },
            { value: 'any-1', label: 'number: 1' },
            ...choicesIf(standbys(earlier) > 1, 'any-2', 'number: 2'),
            { value: 'legacy-1', label: 'Legacy minSyncReplicas: 1' },
          ]
        : [],
    initial: (_, lost) => (lost === 'any-2' ? 'any-1' : 'none'),
  },
  fixedSetting(
    { id: 'durability', label: 'dataDurability', isCode: true, isAdded: true },
    'required',
    [['required'], ['preferred']],
    hasStanza,
  ),
  fixedSetting(
    { id: 'failoverQuorum', label: 'failoverQuorum', isCode: true, isAdded: true },
    'false',
    [['false'], ['true']],
    hasStanza,
  ),
  {
    id: 'dcs',
    label: 'Where is etcd?',
    help: 'This means Patroni’s configuration store (DCS) or the Kubernetes control plane. If you only have two zones, one of them holds the majority.',
    choices: (earlier) =>
      hasPatroni(earlier) || hasOperator(earlier)
        ? [
            { value: 'zone', label: 'Its majority is in one zone' },
            { value: 'apart', label: 'Three servers in three zones' },
            ...choicesIf(hasPatroni(earlier), 'servers', 'On each database server'),
          ]
        : [],
    initial: () => 'zone',
  },
  fixedSetting(
    {
      id: 'watchdog',
      label: 'Watchdog',
      help: 'A watchdog resets the primary’s machine if Patroni stops working there.',
    },
    'none',
    [
      ['none', 'No device'],
      ['active', 'Active'],
    ],
    hasPatroni,
  ),
  fixedSetting({ id: 'commit', label: 'synchronous_commit', isCode: true }, 'on', [
    ['off'],
    ['local'],
    ['remote_write'],
    ['on'],
    ['remote_apply'],
  ]),
  fixedSetting(
    {
      id: 'cancelled',
      label: 'A cancelled COMMIT counts as',
      help: 'If a driver’s timeout cancels the wait for a standby, PostgreSQL reports success with a warning.',
    },
    'saved',
    [
      ['saved', 'Successful'],
      ['unknown', 'Unknown'],
    ],
    (earlier) => hasVoters(earlier) && waitsForStandbys(earlier['commit']),
  ),
  fixedSetting(
    {
      id: 'emptyVolume',
      label: 'On an empty volume, the primary',
      isAdded: true,
      help: 'PostgreSQL itself refuses to start, but its Docker image runs initdb first.',
      operating: { unarranged: 'initdb' },
    },
    'initdb',
    [
      ['initdb', 'Creates a new database'],
      ['refuses', 'Refuses to start'],
    ],
    // Without a synchronous standby, one lost disk loses a write either way.
    (earlier) => hasNames(earlier) && waitsForStandbys(earlier['commit']),
  ),
  {
    id: 'reads',
    label: 'Reads go to',
    choices: (earlier) =>
      standbys(earlier) === 0
        ? []
        : [
            { value: 'primary', label: 'The primary' },
            ...choicesIf(
              (isManaged(earlier) || hasNames(earlier)) && standbys(earlier) > 1,
              'sync',
              'A synchronous standby',
            ),
            { value: 'standby', label: 'Any standby' },
          ],
    initial: (_, lost) => (lost === 'sync' ? 'standby' : 'primary'),
  },
];

export const waitsForStandbys = (commit?: string): boolean => commit !== 'off' && commit !== 'local';

export function toPostgresConfig(settings: SettingValues): Config {
  const { zones = '1', failover = 'nobody', commit = 'on', names = 'none', mode, reads = 'primary' } = settings;
  const [method, count = '0', listed = ''] = names.split('-');
  const isQuorum = method === 'any' || mode === 'quorum' || anyCount(settings) > 0;
  const needed = isManaged(settings) ? Number(settings['count'] ?? 1) : anyCount(settings) || Number(count);
  const chosen = 'BCDE'.slice(0, isQuorum ? standbys(settings) : needed);
  return {
    zones: parseZonePlacement(zones),
    failover,
    isByHand: failover === 'hand' || failover === 'compared',
    commit,
    voters: (listed || chosen).split('').map((name) => 'ABCDE'.indexOf(name)),
    needed,
    isQuorum,
    isManaged: isManaged(settings),
    isStrict: settings['strict'] === 'true',
    dropsVoters:
      isManaged(settings) || settings['durability'] === 'preferred' || settings['synchronous'] === 'legacy-1',
    checksQuorum: isManaged(settings) || settings['failoverQuorum'] === 'true',
    limitsLag: settings['maxLag'] === 'limited',
    dcs: settings['dcs'] ?? 'none',
    startsEmpty: settings['emptyVolume'] === 'initdb',
    isFenced: settings['fencing'] === 'fenced' || settings['watchdog'] === 'active',
    trustsCancelled: settings['cancelled'] === 'saved',
    reads,
  };
}
