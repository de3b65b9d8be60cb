/** The etcd model's settings, and the config that its rules read. */
import type { DesignSetting, SettingValues } from '#optional/design/rules/model.ts';
import { fixedSetting } from '#optional/design/rules/model-settings.ts';
import { parseZonePlacement, zonesSetting } from '#optional/design/rules/zones.ts';

export const etcdSettings: readonly DesignSetting[] = [
  fixedSetting({ id: 'members', label: 'Voting members' }, '3', [['1'], ['2'], ['3'], ['4'], ['5'], ['6'], ['7']]),
  zonesSetting(({ members }) => Number(members)),
  fixedSetting(
    {
      id: 'learners',
      label: 'Learners',
      help: 'A learner replicates the log but can’t vote. The model puts it in the last zone.',
    },
    '0',
    [['0'], ['1']],
  ),
  fixedSetting({ id: 'consistency', label: 'Reads' }, 'linearizable', [
    ['linearizable', 'Linearizable'],
    ['serializable', 'Serializable'],
  ]),
  {
    id: 'reads',
    label: 'Reads go to',
    // With no choices, the setting doesn't apply.
    choices: ({ consistency, learners }) =>
      consistency === 'linearizable' && learners === '0'
        ? []
        : [
            ...(consistency === 'serializable' ? [{ value: 'leader', label: 'The last known leader' }] : []),
            { value: 'any', label: 'Any voting member' },
            ...(learners === '1' ? [{ value: 'learner', label: 'The learner' }] : []),
          ],
    initial: () => 'any',
  },
  fixedSetting({ id: 'no-fsync', label: '--unsafe-no-fsync', isCode: true }, 'false', [['false'], ['true']]),
  fixedSetting(
    {
      id: 'repair',
      label: 'When disks are lost, the operator',
      help: 'The first two choices apply once the majority is lost. Until then, a member that loses its disk is removed and added back.',
      // This is an operating procedure, so comparisons never change it. `unarranged` is the value for a team with no
      // plan.
      operating: { unarranged: 'snapshot' },
    },
    'snapshot',
    [
      ['snapshot', 'Restores the last snapshot'],
      ['force', 'Uses --force-new-cluster on a survivor'],
      ['rejoin', 'Restarts the same member, empty'],
    ],
  ),
  fixedSetting({ id: 'retry', label: 'After a timeout, the application' }, 'none', [
    ['none', 'Reports an error'],
    ['plain', 'Rereads the key and retries the change'],
    ['guarded', 'Retries a Txn that checks the original revision'],
  ]),
];

export const validateEtcdSettings = ({ consistency, reads }: SettingValues): string | null =>
  consistency === 'linearizable' && reads === 'learner'
    ? 'A learner rejects linearizable reads. It serves only serializable reads and its own status.'
    : null;

export interface Config {
  /** The zone of each voting member, followed by the learner's zone if there is one. Zone 0 has the most members. */
  readonly zones: readonly number[];
  readonly voterCount: number;
  readonly majority: number;
  readonly isLinearizable: boolean;
  /** Where reads go: `leader`, `any` or `learner`. */
  readonly reads: string;
  readonly hasFsync: boolean;
  /** What the operator does when disks are lost: `snapshot`, `force` or `rejoin`. */
  readonly repair: string;
  /** How the application retries after a timeout: `none`, `plain` or `guarded`. */
  readonly retry: string;
}

export function toEtcdConfig(settings: SettingValues): Config {
  const { zones = '1', learners, consistency, reads = 'any', repair = '', retry = '' } = settings;
  const voterZones = parseZonePlacement(zones);
  return {
    zones: learners === '1' ? [...voterZones, Math.max(...voterZones)] : voterZones,
    voterCount: voterZones.length,
    majority: Math.floor(voterZones.length / 2) + 1,
    isLinearizable: consistency === 'linearizable',
    reads,
    hasFsync: settings['no-fsync'] === 'false',
    repair,
    retry,
  };
}
