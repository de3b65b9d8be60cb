/** The form's settings for PostgreSQL, Patroni and CloudNativePG, and the config that the model's rules read. */
import type { DesignSetting, SettingChoice, SettingValues } from '#optional/design/rules/model.ts';
import { fixedSetting } from '#optional/design/rules/model-settings.ts';
import { parseZonePlacement, zonesSetting } from '#optional/design/rules/zones.ts';

export interface Config {
  /** The zone of each server. The first server, A, starts as the primary. */
  readonly zones: readonly number[];
  /**
   * How a standby is promoted: `hand` (any standby, manually), `compared` (the one furthest ahead, manually),
   * `furthest` (the one furthest ahead, by a tool), `patroni`, `cnpg` (CloudNativePG) or `nobody`.
   */
  readonly failover: string;
  readonly isManualFailover: boolean;
  /** The value of `synchronous_commit`. */
  readonly commit: string;
  /** The initial voters, which are the standbys whose replies count towards a commit. */
  readonly voters: readonly number[];
  /** How many replies a commit initially needs. */
  readonly initialRepliesNeeded: number;
  /** Whether replies from any of the voters count (ANY), rather than only from the first connected ones (FIRST). */
  readonly isQuorum: boolean;
  readonly patroniChoosesVoters: boolean;
  /** The value of Patroni's `synchronous_mode_strict`. */
  readonly isStrict: boolean;
  /** Whether an unavailable standby is removed from the voters. */
  readonly dropsVoters: boolean;
  /** Whether a promotion needs enough reachable voters to be sure that one of them has every commit. */
  readonly checksQuorum: boolean;
  /** Whether Patroni refuses to promote a standby that lags. */
  readonly limitsLag: boolean;
  /**
   * Where the etcd used by Patroni or Kubernetes runs: with its majority in one `zone`, spread `apart` over three
   * zones, or on the database `servers`. It's `none` without etcd.
   */
  readonly dcs: string;
  /** Whether a primary that finds its volume empty creates a new database. */
  readonly startsEmpty: boolean;
  /** Whether an old primary is certain to be stopped before another server is promoted. */
  readonly isFenced: boolean;
  /** Whether the client treats a cancelled COMMIT as successful. */
  readonly trustsCancelled: boolean;
  /** Where reads go: `primary`, `sync` (a synchronous standby) or `standby` (any standby). */
  readonly reads: string;
}

export const postgresServerName = (server: number): string => 'ABCDE'.charAt(server);

const countStandbys = (settings: SettingValues): number => Number(settings['standbys']);
const hasPatroni = ({ failover }: SettingValues): boolean => failover === 'patroni';
const hasCloudNativePg = ({ failover }: SettingValues): boolean => failover === 'cnpg';
const isManaged = ({ mode = 'off' }: SettingValues): boolean => mode !== 'off';
const hasStandbyNames = ({ names = 'none' }: SettingValues): boolean => names !== 'none';
/**
 * Returns how many replies a commit needs from any of the standbys, under CloudNativePG or with a list that Patroni
 * doesn't manage. It's the last digit of a value such as `any-2`, or 0 if neither setting is used.
 */
const getAnyQuorumSize = ({ ownNames, synchronous = ownNames }: SettingValues): number =>
  Number(synchronous?.at(-1)) || 0;
const hasSynchronousStanza = ({ synchronous = '' }: SettingValues): boolean => synchronous.startsWith('any');
const hasVoters = (settings: SettingValues): boolean =>
  isManaged(settings) || hasStandbyNames(settings) || getAnyQuorumSize(settings) > 0;
const offerChoiceIf = (isOffered: boolean, value: string, label = value): readonly SettingChoice[] =>
  isOffered ? [{ value, label }] : [];

/**
 * The choices for `synchronous_standby_names`, indexed by the number of standbys. Each value has the method, the count
 * and the names, so `any-1-BC` means `ANY 1 (B, C)`.
 */
const standbyListsByCount: readonly (readonly string[])[] = [
  [],
  ['first-1-B'],
  ['any-1-BC', 'first-1-BC', 'first-1-B', 'first-1-C', 'first-2-BC'],
  ['any-1-BCD', 'first-1-BCD', 'any-1-BC', 'first-1-B', 'any-2-BCD', 'first-2-BCD', 'first-3-BCD'],
  ['any-1-BCDE', 'any-2-BCDE', 'first-2-BCDE', 'any-3-BCDE'],
];

/** Turns `any-1-BC` into `ANY 1 (B, C)`, and `none` into an empty string. */
export function formatStandbyNames(value: string): string {
  const [method = '', count, names = ''] = value.split('-');
  return value === 'none' ? '' : `${method.toUpperCase()} ${count} (${names.split('').join(', ')})`;
}

const placementSetting = zonesSetting((settings) => countStandbys(settings) + 1, 'The primary');
/** With three or more standbys, the form only offers these placements. */
const commonPlacements = ['4', '2+2', '2+1+1', '5', '3+2', '2+2+1'];

export const postgresqlSettings: readonly DesignSetting[] = [
  fixedSetting({ id: 'standbys', label: 'Standbys', help: 'A is the primary, and B is the first standby.' }, '1', [
    ['0'],
    ['1'],
    ['2'],
    ['3'],
    ['4'],
  ]),
  {
    ...placementSetting,
    choices: (settings) =>
      placementSetting
        .choices(settings)
        .filter(({ value }) => countStandbys(settings) < 3 || commonPlacements.includes(value)),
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
    (settings) => countStandbys(settings) > 0,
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
    choices: (settings) =>
      hasPatroni(settings) || hasCloudNativePg(settings) || countStandbys(settings) === 0
        ? []
        : [
            { value: 'none', label: 'Empty' },
            ...(standbyListsByCount[countStandbys(settings)] ?? []).map((value) => ({
              value,
              label: formatStandbyNames(value),
            })),
          ],
    // When the number of standbys changes, keep the method (ANY or FIRST) if possible, and apply it to all the
    // standbys.
    initial: (settings, previousValue = 'none') => {
      const lists = standbyListsByCount[countStandbys(settings)] ?? [];
      return previousValue === 'none'
        ? previousValue
        : (lists.find((list) => list.startsWith(previousValue.slice(0, 5))) ?? lists[0] ?? 'none');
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
    choices: (settings) =>
      settings['mode'] === 'off'
        ? [
            { value: 'none', label: 'Empty' },
            { value: 'any-1', label: '* or ANY 1 (*)' },
            ...offerChoiceIf(countStandbys(settings) > 1, 'any-2', 'ANY 2 (*)'),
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
    choices: (settings) =>
      (isManaged(settings) && countStandbys(settings) > 1 ? ['1', '2'] : []).map((value) => ({ value, label: value })),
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
    choices: (settings) =>
      hasCloudNativePg(settings)
        ? [
            { value: 'none', label: 'Not set' },
            { value: 'any-1', label: 'number: 1' },
            ...offerChoiceIf(countStandbys(settings) > 1, 'any-2', 'number: 2'),
            { value: 'legacy-1', label: 'Legacy minSyncReplicas: 1' },
          ]
        : [],
    initial: (_, previousValue) => (previousValue === 'any-2' ? 'any-1' : 'none'),
  },
  fixedSetting(
    { id: 'durability', label: 'dataDurability', isCode: true, isAdded: true },
    'required',
    [['required'], ['preferred']],
    hasSynchronousStanza,
  ),
  fixedSetting(
    { id: 'failoverQuorum', label: 'failoverQuorum', isCode: true, isAdded: true },
    'false',
    [['false'], ['true']],
    hasSynchronousStanza,
  ),
  {
    id: 'dcs',
    label: 'Where is etcd?',
    help: 'This means Patroni’s configuration store (DCS) or the Kubernetes control plane. If you only have two zones, one of them holds the majority.',
    choices: (settings) =>
      hasPatroni(settings) || hasCloudNativePg(settings)
        ? [
            { value: 'zone', label: 'Its majority is in one zone' },
            { value: 'apart', label: 'Three servers in three zones' },
            ...offerChoiceIf(hasPatroni(settings), 'servers', 'On each database server'),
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
    (settings) => hasVoters(settings) && waitsForStandbys(settings['commit']),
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
    // Without a synchronous standby, a single lost disk loses a write whichever choice is made.
    (settings) => hasStandbyNames(settings) && waitsForStandbys(settings['commit']),
  ),
  {
    id: 'reads',
    label: 'Reads go to',
    choices: (settings) =>
      countStandbys(settings) === 0
        ? []
        : [
            { value: 'primary', label: 'The primary' },
            ...offerChoiceIf(
              (isManaged(settings) || hasStandbyNames(settings)) && countStandbys(settings) > 1,
              'sync',
              'A synchronous standby',
            ),
            { value: 'standby', label: 'Any standby' },
          ],
    initial: (_, previousValue) => (previousValue === 'sync' ? 'standby' : 'primary'),
  },
];

export const waitsForStandbys = (commit?: string): boolean => commit !== 'off' && commit !== 'local';

export function toPostgresConfig(settings: SettingValues): Config {
  const { zones = '1', failover = 'nobody', commit = 'on', names = 'none', mode, reads = 'primary' } = settings;
  const [method, count = '0', listedNames = ''] = names.split('-');
  const isQuorum = method === 'any' || mode === 'quorum' || getAnyQuorumSize(settings) > 0;
  // The count comes from whichever setting applies: Patroni's node count, an `any-N` value, or the list of names.
  const initialRepliesNeeded = isManaged(settings)
    ? Number(settings['count'] ?? 1)
    : getAnyQuorumSize(settings) || Number(count);
  // Without a list of names, a quorum uses every standby, and otherwise the first `initialRepliesNeeded` standbys
  // are the voters.
  const defaultVoterNames = 'BCDE'.slice(0, isQuorum ? countStandbys(settings) : initialRepliesNeeded);
  return {
    zones: parseZonePlacement(zones),
    failover,
    isManualFailover: failover === 'hand' || failover === 'compared',
    commit,
    voters: (listedNames || defaultVoterNames).split('').map((name) => 'ABCDE'.indexOf(name)),
    initialRepliesNeeded,
    isQuorum,
    patroniChoosesVoters: isManaged(settings),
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
