import type { DesignSetting, SettingValues } from '#optional/design/rules/model.ts';
import { fixedSetting } from '#optional/design/rules/model-settings.ts';

const reusesKey = ({ key }: SettingValues): boolean => key === 'same';

/** The values are in seconds. */
const durationChoices = [
  ['10', '10 seconds'],
  ['600', '10 minutes'],
  ['3600', '1 hour'],
  ['86400', '24 hours'],
  ['259200', '3 days'],
  ['604800', '7 days'],
] as const;

const nonAtomicChoices = [
  { value: 'before', label: 'As done, before the work' },
  { value: 'after', label: 'After the work' },
  { value: 'started', label: 'As started, and as done afterwards' },
  { value: 'memory', label: 'In memory or in a cache' },
];

export const retrySettings: readonly DesignSetting[] = [
  // The simulation doesn't read this setting, but it changes the label of the `atomic` choice below.
  fixedSetting({ id: 'work', label: 'The work is' }, 'own', [
    ['own', 'A change in your own database'],
    ['outside', 'A call to another service'],
  ]),
  fixedSetting(
    { id: 'retries', label: 'Retries', help: 'Include retries by libraries, proxies and people.' },
    '3',
    ['0', '1', '2', '3'].map((count) => [count, count === '3' ? '3 or more' : count]),
  ),
  fixedSetting({ id: 'key', label: 'Idempotency key' }, 'none', [
    ['none', 'None'],
    ['each', 'A new one for each attempt'],
    ['same', 'The same for all attempts'],
  ]),
  {
    id: 'saved',
    label: 'The key is saved',
    help: 'If you also forward a key to the service that does the work, what matters is how that service saves it.',
    choices: (settings) => {
      if (!reusesKey(settings)) return [];
      const label =
        settings['work'] === 'own' ? 'In one transaction with the work' : 'By the other service, with its work';
      return [{ value: 'atomic', label }, ...nonAtomicChoices];
    },
    initial: () => 'atomic',
  },
  fixedSetting({ id: 'lifetime', label: 'Keys are kept for' }, '86400', durationChoices, reusesKey),
  fixedSetting(
    {
      id: 'lastRetry',
      label: 'The last retry comes within',
      help: 'Consider webhooks, phones that were offline, and messages that someone replays manually.',
    },
    '600',
    durationChoices,
    reusesKey,
  ),
];
