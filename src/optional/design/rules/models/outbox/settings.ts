import type { DesignSetting } from '#optional/design/rules/model.ts';
import { fixedSetting } from '#optional/design/rules/model-settings.ts';

export const outboxSettings: readonly DesignSetting[] = [
  fixedSetting({ id: 'publish', label: 'The event is published' }, 'afterCommit', [
    ['beforeCommit', 'Before the commit (dual write)'],
    ['afterCommit', 'After the commit (dual write)'],
    ['outbox', 'From an outbox table'],
  ]),
  fixedSetting(
    {
      id: 'acknowledge',
      label: 'The consumer acknowledges',
      help: 'Automatic acknowledgement counts as “Before its work”, and so does committing an offset first.',
    },
    'after',
    [
      ['before', 'Before its work'],
      ['after', 'After its work'],
    ],
  ),
  // The simulation doesn't read this setting, but it changes the label of the `atomic` choice below.
  fixedSetting({ id: 'work', label: 'The consumer’s work is' }, 'own', [
    ['own', 'A change in its own database'],
    ['outside', 'A call to another service'],
  ]),
  {
    id: 'ids',
    label: 'The consumer saves the event ID',
    choices: ({ work }) => [
      { value: 'never', label: 'Not at all' },
      { value: 'after', label: 'After the work' },
      {
        value: 'atomic',
        label: work === 'own' ? 'In one transaction with the work' : 'At the other service, as a key',
      },
    ],
    initial: () => 'never',
  },
];
