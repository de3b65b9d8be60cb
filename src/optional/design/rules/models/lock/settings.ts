import type { DesignSetting, SettingValues } from '#optional/design/rules/model.ts';
import { fixedSetting } from '#optional/design/rules/model-settings.ts';

/** The values are in seconds. */
const durationChoices = [
  ['1', '1 second'],
  ['15', '15 seconds'],
  ['60', '1 minute'],
  ['600', '10 minutes'],
  ['3600', '1 hour'],
] as const;

const hasExpiry = ({ lease }: SettingValues): boolean => lease !== 'none';

export const lockSettings: readonly DesignSetting[] = [
  fixedSetting({ id: 'service', label: 'The lock is kept in' }, 'redis', [
    ['redis', 'One Redis server'],
    ['failover', 'Redis with a replica and failover'],
    ['redlock', 'Redlock on five Redis servers'],
    ['consensus', 'etcd or ZooKeeper, three servers'],
  ]),
  fixedSetting(
    { id: 'appendfsync', label: 'appendfsync', isCode: true },
    'everysec',
    [
      ['everysec', 'everysec, or no append-only file'],
      ['always', 'always'],
    ],
    ({ service }) => service === 'redis' || service === 'redlock',
  ),
  fixedSetting(
    { id: 'lease', label: 'The lock expires after', help: 'This is its lease, time to live or session timeout.' },
    '15',
    [...durationChoices, ['none', 'Never']],
  ),
  fixedSetting({ id: 'work', label: 'The work takes at most' }, '1', durationChoices, hasExpiry),
  fixedSetting(
    { id: 'renewal', label: 'The holder renews the lease' },
    'never',
    [
      ['never', 'No'],
      ['background', 'In the background'],
      ['stops', 'Yes, and stops if that fails'],
    ],
    hasExpiry,
  ),
  fixedSetting({ id: 'fencing', label: 'Fencing token' }, 'none', [
    ['none', 'None, or nobody checks it'],
    ['checked', 'The data store rejects older tokens'],
  ]),
  fixedSetting(
    { id: 'outside', label: 'Besides those fenced writes, the work', isAdded: true },
    'acts',
    [
      ['acts', 'Sends emails or calls other services'],
      ['nothing', 'Does nothing that’s unsafe to repeat'],
    ],
    ({ fencing }) => fencing === 'checked',
  ),
];

export function validateLockSettings({ service, fencing, lease }: SettingValues): string | null {
  if (service === 'redlock' && fencing === 'checked') {
    return 'Redlock uses random values rather than a number that increases with each holder, so it has no fencing token.';
  }
  if (service === 'redlock' && lease === 'none') {
    return 'Redlock needs an expiry time to calculate how long the lock is valid.';
  }
  return null;
}
